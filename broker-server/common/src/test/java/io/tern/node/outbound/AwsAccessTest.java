package io.tern.node.outbound;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.recording.RecordingServer;
import io.tern.state.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Credentials are renewed without a restart, and only a confirmed upload counts. */
class AwsAccessTest {
  @TempDir private Path folder = Path.of("");
  private final List<String> tokens = new CopyOnWriteArrayList<>();

  @Test
  void eachCallOfAFunctionReadsTheFileAgain() throws IOException {
    Path file = keyFile("first");
    CredentialsSource source =
        new AwsAccess("--delivery", "r", file, null, Map.of())
            .credentials(WallClock.system())
            .orElseThrow();
    FunctionRequests requests =
        new FunctionRequests(
            new DeliveryConfig.Functions("http://127.0.0.1", source), WallClock.system());
    assertThat(call(requests)).contains("Credential=first/", "/eu-west-1/lambda/");
    Files.delete(file);
    assertThat(call(requests)).contains("NOT_SENT", "--delivery-credentials-file");
    keyFile("second");
    assertThat(call(requests)).contains("Credential=second/");
  }

  private Path keyFile(String key) throws IOException {
    return Files.writeString(
        folder.resolve("key"), "AWS_ACCESS_KEY_ID=" + key + "\nAWS_SECRET_ACCESS_KEY=s\n");
  }

  /** Sends nothing, and answers with the headers of the request. */
  private static String call(FunctionRequests requests) {
    String arn = "arn:aws:lambda:eu-west-1:000000000000:function:f";
    return requests
        .send(
            arn,
            requests.request(arn, Map.of(), Bytes.EMPTY),
            signed ->
                CompletableFuture.completedFuture(
                    new WebExchange.Answered(
                        200, signed.headers().toString(), Map.of(), Bytes.EMPTY)))
        .join()
        .toString();
  }

  @Test
  void aSessionIsRenewedEarlyAndUsedToItsEndWhileStsFails() throws IOException {
    RecordingServer sts = RecordingServer.start();
    sts.handle("/", this::assumeRole);
    try {
      AwsAccess access =
          new AwsAccess("--tier", "r", null, null, Map.of("AWS_ENDPOINT_URL_STS", sts.url()));
      Path token = Files.writeString(folder.resolve("token"), "first\n");
      AtomicLong minutes = new AtomicLong();
      TemporaryCredentials session =
          new TemporaryCredentials(
              new WebIdentity(access, "role", token),
              "r",
              () -> TimeUnit.MINUTES.toNanos(minutes.get()));
      assertThat(session.current().accessKey()).isEqualTo("first");
      Files.writeString(token, "denied");
      for (int minute : new int[] {5, 25, 25}) {
        minutes.set(minute);
        assertThat(session.current().accessKey()).isEqualTo("first");
      }
      minutes.set(45);
      assertThatThrownBy(session::current)
          .hasMessageContaining("answers 403 for the role role (AccessDenied)");
      Files.writeString(token, "second");
      minutes.set(46);
      assertThat(session.current().accessKey()).isEqualTo("second");
      assertThat(tokens).containsExactly("first", "denied", "denied", "second");
    } finally {
      sts.close();
    }
  }

  /** The key is named after the token, and lasts 40 minutes. */
  private void assumeRole(HttpExchange exchange) throws IOException {
    try (exchange) {
      String token = bodyOf(exchange).replaceFirst(".*Token=", "");
      tokens.add(token);
      String key =
          ("<AccessKeyId>%s</AccessKeyId><SecretAccessKey>s</SecretAccessKey>"
                  + "<SessionToken>t</SessionToken><Expiration>%s</Expiration>")
              .formatted(token, Instant.now().plus(Duration.ofMinutes(40)));
      boolean isDenied = token.equals("denied");
      respond(exchange, isDenied ? 403 : 200, isDenied ? "<Code>AccessDenied</Code>" : key);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, tag, '', Delivered",
    "200, '', '', Delivered",
    "200, tag, <Error><Code>InternalError</Code></Error>, Retry",
    "200, tag, <!DOCTYPE html>, Retry",
    "200, '', OK, Retry",
    "202, '', '', Retry",
    "400, '', ExpiredToken, Retry",
    "403, '', AccessDenied, Refused"
  })
  void anUploadCountsOnlyIfItIsConfirmed(int status, String etag, String body, String outcome) {
    WebExchange.Answer answer =
        new WebExchange.Answered(status, body, Map.of("etag", List.of(etag)), Bytes.EMPTY);
    assertThat(WebExchange.outcomeOfUpload(answer).toString()).startsWith(outcome);
  }
}
