package io.tern.node.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.WallClock;
import io.tern.protocols.signature.CanonicalRequest;
import io.tern.protocols.signature.HeaderNames;
import io.tern.protocols.signature.Sha256;
import io.tern.protocols.signature.SignatureScope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Calls to one node as an SDK makes them, for {@link Exercises}. An error is an exception. */
record SignedCalls(String address, String region, String secret, WallClock clock) {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** The members of the request have single quotes for double ones. */
  String json(String operation, String members) throws IOException {
    return post(
        "sqs",
        "{" + members.replace('\'', '"') + "}",
        Map.of(
            "content-type",
            "application/x-amz-json-1.0",
            "x-amz-target",
            "AmazonSQS." + operation));
  }

  String form(String service, String operation, String parameters) throws IOException {
    String version = service.equals("sns") ? "2010-03-31" : "2012-11-05";
    return post(
        service,
        "Action=" + operation + "&Version=" + version + "&" + parameters.replace(":", "%3A"),
        Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8"));
  }

  private String post(String service, String text, Map<String, String> headers) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    HttpURLConnection connection =
        (HttpURLConnection)
            URI.create("http://" + address + "/").toURL().openConnection(Proxy.NO_PROXY);
    connection.setDoOutput(true);
    signed(service, headers, body).forEach(connection::setRequestProperty);
    try (OutputStream request = connection.getOutputStream()) {
      request.write(body);
    }
    try (InputStream answer = connection.getInputStream()) {
      return new String(answer.readAllBytes(), UTF_8);
    }
  }

  private Map<String, String> signed(String service, Map<String, String> given, byte[] body) {
    String moment = MOMENT.format(Instant.ofEpochMilli(clock.wallMillis()));
    SortedMap<String, String> headers = new TreeMap<>(given);
    headers.put("host", address);
    headers.put("x-amz-date", moment);
    String names = String.join(";", headers.keySet());
    String canonical =
        CanonicalRequest.of(
            "POST",
            "/",
            "",
            HeaderNames.of(names),
            name -> headers.getOrDefault(name, ""),
            Sha256.digest(body));
    SignatureScope scope =
        new SignatureScope(moment.substring(0, moment.indexOf('T')), region, service);
    headers.put(
        "Authorization",
        "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                SignatureScope.ALGORITHM,
                TrainingLoad.ACCESS_KEY,
                scope.text(),
                names,
                scope.sign(scope.key(secret), moment, canonical)));
    return headers;
  }
}
