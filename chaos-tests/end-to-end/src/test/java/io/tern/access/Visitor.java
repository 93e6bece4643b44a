package io.tern.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.tern.chaos.NodeAddress;
import io.tern.client.CallSigner;
import io.tern.node.access.AccountChoice;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/**
 * Somebody who calls a {@link ClosedNode}.
 *
 * @param key empty for who does not sign
 * @param token of a session; else empty
 * @param account that its calls ask to act in; empty for its own
 */
record Visitor(ClosedNode node, String key, String secret, String token, String account) {
  Visitor(ClosedNode node, String key, String secret, String token) {
    this(node, key, secret, token, "");
  }

  Visitor actingIn(String other) {
    return new Visitor(node, key, secret, token, other);
  }

  /** Calls an operation as "sqs SendMessage", with parameters of AWS Query as "Name=value". */
  Told call(String operation, String... parameters) {
    return Told.of(post(operation, parameters));
  }

  HttpResponse<String> post(String operation, String... parameters) {
    return send(
        operation.substring(0, 3),
        form(operation, parameters),
        Map.of("Content-Type", "application/x-www-form-urlencoded"));
  }

  /** Calls an operation of DynamoDB, which has no AWS Query. */
  Told callTable(String operation, String json) {
    Map<String, String> headers =
        Map.of(
            "Content-Type",
            "application/x-amz-json-1.0",
            "X-Amz-Target",
            "DynamoDB_20120810." + operation);
    return Told.ofJson(send("dynamodb", json, headers));
  }

  private HttpResponse<String> send(String service, String body, Map<String, String> headers) {
    URI uri = node.address().endpoint().resolve("/");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body));
    SdkHttpRequest.Builder signed = SdkHttpRequest.builder().uri(uri).method(SdkHttpMethod.POST);
    headers.forEach(signed::putHeader);
    headers.forEach(request::header);
    if (!account.isEmpty()) {
      request.header(AccountChoice.HEADER, account);
    }
    if (!key.isEmpty()) {
      AwsV4HttpSigner.create()
          .sign(signing ->
              signing
                  .identity(credentials())
                  .request(signed.build())
                  .payload(() -> new ByteArrayInputStream(body.getBytes(UTF_8)))
                  .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                  .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"))
          .request()
          .forEachHeader((name, values) -> {
            if (!name.equals("Host")) {
              request.setHeader(name, values.getFirst());
            }
          });
    }
    return node.send(request);
  }

  AwsCredentials credentials() {
    return token.isEmpty()
        ? AwsBasicCredentials.create(key, secret)
        : AwsSessionCredentials.create(key, secret, token);
  }

  static String form(String operation, String... parameters) {
    String version =
        switch (operation.substring(0, 3)) {
          case "sqs" -> "2012-11-05";
          case "sns" -> "2010-03-31";
          case "iam" -> "2010-05-08";
          default -> "2011-06-15";
        };
    return "Version="
        + version
        + "&Action="
        + operation.substring(4)
        + Stream.of(parameters)
            .map(each -> "&" + URLEncoder.encode(each, UTF_8).replaceFirst("%3D", "="))
            .collect(Collectors.joining());
  }

  /** A page of the admin port. */
  HttpResponse<String> page(String path) {
    return page(node.address(), path);
  }

  HttpResponse<String> page(NodeAddress of, String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(of.admin(path));
    if (!key.isEmpty()) {
      request.header(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString((key + ":" + secret).getBytes(UTF_8)));
    }
    return node.send(request);
  }

  /** The first answer of a method of gRPC, to requests in Protobuf's text format. */
  Told grpc(MethodDescriptor<?, ?> method, String... requests) {
    try (Talk<?, ?> talk = talk(method)) {
      return talk.say(requests);
    }
  }

  <Q, A> Talk<Q, A> talk(MethodDescriptor<Q, A> method) {
    CallSigner signer = new CallSigner(key, secret, token);
    return new Talk<>(
        key.isEmpty()
            ? node.channel()
            : ClientInterceptors.intercept(
                node.channel(), account.isEmpty() ? signer : signer.inAccount(account)),
        method);
  }

  /** The one to whom STS gave these credentials. */
  Visitor in(Told session) {
    return new Visitor(
        node,
        session.get("AccessKeyId"),
        session.get("SecretAccessKey"),
        session.get("SessionToken"));
  }
}
