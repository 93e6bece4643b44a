package io.tern.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.MethodDescriptor;
import io.tern.node.access.AccountChoice;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Calls a {@link ClosedNode} as the console's page does. */
final class ConsoleCalls {
  private ConsoleCalls() {}

  /** Whether the console has an operation of that name. */
  static boolean has(ClosedNode node, String name) {
    return post(node, name, "{}", "", "").statusCode() != 404;
  }

  /** Signs in if he has a key, and calls with a request in Protobuf's text format. */
  static Told call(Visitor who, MethodDescriptor<?, ?> method, String text) {
    return call(who, method, text, who.key().isEmpty() ? "" : cookie(who));
  }

  static Told call(Visitor who, MethodDescriptor<?, ?> method, String text, String cookie) {
    Message.Builder request =
        ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
    try {
      TextFormat.merge(text, request);
    } catch (TextFormat.ParseException mistake) {
      throw new IllegalArgumentException(text, mistake);
    }
    String name = String.valueOf(method.getBareMethodName());
    return Told.ofJson(post(who.node(), name, json(request.build()), cookie, who.account()));
  }

  static Told call(ClosedNode node, String name, String json, String cookie) {
    return Told.ofJson(post(node, name, json, cookie, ""));
  }

  static HttpResponse<String> signIn(Visitor who) {
    String key = "{\"accessKey\":%s,\"secret\":%s}".formatted(json(who.key()), json(who.secret()));
    return post(who.node(), "SignIn", key, "", "");
  }

  static String cookie(Visitor who) {
    return signIn(who).headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
  }

  private static HttpResponse<String> post(
      ClosedNode node, String name, String body, String cookie, String account) {
    return node.send(
        HttpRequest.newBuilder(node.address().admin("/console/api/" + name))
            .header("Origin", node.address().admin("").toString())
            .header("Content-Type", "application/json")
            .header("Cookie", cookie)
            .header(AccountChoice.HEADER, account)
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private static String json(Object value) {
    return switch (value) {
      case MapEntry<?, ?> entry -> json(entry.getKey()) + ":" + json(entry.getValue());
      case Message message ->
          message.getAllFields().entrySet().stream()
              .map(field -> json(field.getKey().getJsonName()) + ":" + json(field.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list -> {
        String items = list.stream().map(ConsoleCalls::json).collect(Collectors.joining(","));
        yield list.getFirst() instanceof MapEntry ? "{" + items + "}" : "[" + items + "]";
      }
      case String text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case ByteString bytes -> json(Base64.getEncoder().encodeToString(bytes.toByteArray()));
      default -> value.toString();
    };
  }
}
