package io.tern.node.training;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsSignature;
import io.tern.state.Bytes;
import io.tern.support.Backoff;
import io.tern.support.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Calls to one node as an SDK makes and retries them, for {@link Exercises}. An error is an
 * exception.
 */
record SignedCalls(String url, Credentials key, WallClock clock) {
  private static final int ATTEMPTS = 12;
  private static final Backoff BACKOFF = new Backoff(50, 2_000);
  private static final Pattern THROTTLED = Pattern.compile("Throttl|Exceeded");
  private static final Pattern EXISTS = Pattern.compile("EntityAlreadyExists|ResourceInUse");

  /** The status is 0 if no answer came. */
  private record Answer(int status, Bytes body) {
    String text() {
      return new String(body.array(), UTF_8);
    }

    boolean has(Pattern error) {
      return error.matcher(text()).find();
    }
  }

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
    for (int retries = 0; ; retries++) {
      Answer answer = attempt(service, body, headers);
      // A call whose outcome was unknown may have created the resource.
      if (answer.status() == HttpURLConnection.HTTP_OK || (retries > 0 && answer.has(EXISTS))) {
        return answer.body().array();
      }
      boolean mayRetry =
          answer.status() == 0
              || answer.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR
              || answer.has(THROTTLED);
      if (!mayRetry || retries + 1 == ATTEMPTS) {
        throw new IOException(url + " answered " + answer.status() + ": " + answer.text());
      }
      Pause.forMillis(BACKOFF.millis(retries + 1));
    }
  }

  private Answer attempt(String service, byte[] body, Map<String, String> headers)
      throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setDoOutput(true);
    AwsSignature.ofPost(url, headers, Bytes.of(body), key, service, clock.wallMillis())
        .forEach(connection::setRequestProperty);
    try (OutputStream request = connection.getOutputStream()) {
      request.write(body);
      int status = connection.getResponseCode();
      try (InputStream answer =
          status == HttpURLConnection.HTTP_OK
              ? connection.getInputStream()
              : connection.getErrorStream()) {
        return new Answer(status, answer == null ? Bytes.EMPTY : Bytes.of(answer.readAllBytes()));
      }
    } catch (IOException failure) {
      return new Answer(0, Bytes.of(failure.toString().getBytes(UTF_8)));
    }
  }
}
