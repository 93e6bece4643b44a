package io.tern.node.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsSignature;
import io.tern.state.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;

/** Calls to one node as an SDK makes them, for {@link Exercises}. An error is an exception. */
record SignedCalls(String url, Credentials key, WallClock clock) {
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
    String version =
        Map.of("sns", "2010-03-31", "iam", "2010-05-08").getOrDefault(service, "2012-11-05");
    return post(
        service,
        "Action=" + operation + "&Version=" + version + "&" + parameters.replace(":", "%3A"),
        Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8"));
  }

  private String post(String service, String text, Map<String, String> headers) throws IOException {
    return new String(post(service, text.getBytes(UTF_8), headers), UTF_8);
  }

  byte[] post(String service, byte[] body, Map<String, String> headers) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setDoOutput(true);
    AwsSignature.ofPost(url, headers, Bytes.of(body), key, service, clock.wallMillis())
        .forEach(connection::setRequestProperty);
    try (OutputStream request = connection.getOutputStream()) {
      request.write(body);
    }
    try (InputStream answer = connection.getInputStream()) {
      return answer.readAllBytes();
    }
  }
}
