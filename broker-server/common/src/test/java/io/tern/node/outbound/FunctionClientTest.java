package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.FunctionMetrics;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.outbound.FunctionResult.Cause;
import io.tern.node.outbound.FunctionResult.Failed;
import io.tern.node.outbound.FunctionResult.Returned;
import io.tern.state.Bytes;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Synchronous calls against a real HTTP server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FunctionClientTest {
  private static final String ARN = "arn:aws:lambda:eu-west-1:123456789012:function:f";
  private static final long PATIENT_MILLIS = 120_000;

  private final Vertx vertx = Vertx.vertx();
  private volatile Handler<HttpServerRequest> function = _ -> {};
  private String url = "";

  @BeforeAll
  void listen() {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> function.handle(request))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    url = "http://127.0.0.1:" + port;
  }

  @AfterAll
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | null                                                    | returned
          200 | ''                                                      | returned
          200 | not json                                                | returned
          200 | {"errorMessage":"an ordinary field"}                    | returned
          200 | {"errorType":null,"errorMessage":null}                  | returned
          200 | {"a":{"errorType":"E","errorMessage":"m"}}              | returned
          200 | {"errorMessage":"m","errorType":"E"}                    | FUNCTION_ERROR
          200 | {"errorType":"java.lang.Error","stackTrace":[]}         | FUNCTION_ERROR
          200 | {"errorMessage":"id Task timed out after 3.00 seconds"} | FUNCTION_ERROR
          200 | {"errorMessage":"cut of                                 | FUNCTION_ERROR
          200 | Task timed out after 3.00 seconds                       | TIMEOUT
          202 | ''                                                      | UNAVAILABLE
          400 | ''                                                      | UNAVAILABLE
          404 | ''                                                      | UNAVAILABLE
          429 | ''                                                      | THROTTLED
          502 | ''                                                      | FUNCTION_ERROR
          """)
  void theInvokeApi(int status, String body, String expected) throws IOException {
    function = request -> request.response().setStatusCode(status).end(body);

    FunctionResult result = invoke(ARN, PATIENT_MILLIS);

    assertThat(result instanceof Failed failed ? failed.cause().name() : "returned")
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "500, ServiceException, UNAVAILABLE",
    "502, EC2ThrottledException, UNAVAILABLE",
    "409, ResourceConflictException, UNAVAILABLE",
    "408, EFSMountTimeoutException, UNAVAILABLE",
    "429, TooManyRequestsException, THROTTLED",
    "413, RequestTooLargeException, FUNCTION_ERROR"
  })
  void errorsOfLambdaItselfAreNotTheFunctions(int status, String type, Cause expected)
      throws IOException {
    function =
        request ->
            request.response().setStatusCode(status).putHeader("x-amzn-ErrorType", type).end();

    Failed failed = (Failed) invoke(ARN, PATIENT_MILLIS);

    assertThat(failed.cause()).isEqualTo(expected);
    assertThat(failed.reason()).endsWith(status + " with " + type);
  }

  @Test
  void withoutItsQuoteAReasonHasOnlyStatusAndErrorType() throws IOException {
    function =
        request ->
            request
                .response()
                .setStatusCode(500)
                .end("{\"errorMessage\":\"card 4711\",\"errorType\":\"ValueError\"}");

    String reason = ((Failed) invoke(ARN, PATIENT_MILLIS)).reason();

    assertThat(reason).contains("card 4711");
    assertThat(Quotes.removed(reason)).isEqualTo("the endpoint answered 500 with ValueError");
  }

  @Test
  void aCallIsSynchronousAndReturnsTheWholeResponse() throws IOException {
    String filler = "x".repeat(100_000);
    function =
        request ->
            request
                .response()
                .end(request.uri() + " " + request.getHeader("X-Amz-Invocation-Type") + filler);

    assertThat(invoke(ARN + ":live", PATIENT_MILLIS))
        .isEqualTo(
            new Returned(
                bytes(
                    "/2015-03-31/functions/f/invocations?Qualifier=live RequestResponse"
                        + filler)));
  }

  @Test
  void lambdaReportsAnErrorInAHeader() throws IOException {
    function = request -> request.response().putHeader("X-Amz-Function-Error", "Handled").end("no");

    assertThat(invoke(ARN, PATIENT_MILLIS))
        .isEqualTo(
            new Failed(Cause.FUNCTION_ERROR, 200, "Handled", "the function failed; details: no"));
  }

  @Test
  void aResponseThatIsTooLargeOrBreaksOffIsAFailure() throws IOException {
    function =
        request ->
            request.response().end(Buffer.buffer(new byte[FunctionClient.PAYLOAD_BYTES + 1]));
    assertThat(invoke(ARN, PATIENT_MILLIS))
        .isEqualTo(
            new Failed(
                Cause.RESPONSE_TOO_LARGE,
                0,
                "Unhandled",
                "the response is larger than 6291456 bytes"));

    function =
        request ->
            request
                .response()
                .putHeader("Content-Length", "100")
                .write("{}")
                .onComplete(_ -> request.connection().close());
    assertThat(invoke(ARN, PATIENT_MILLIS)).isInstanceOf(Failed.class);

    function = request -> request.response().setChunked(true).write("{}");
    assertThat(invoke(ARN, 100))
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.reason()).contains("within 100 ms"));
  }

  @Test
  void aResponseReturnsItsMemoryToLaterCalls() throws IOException {
    Buffer largest = Buffer.buffer(new byte[FunctionClient.PAYLOAD_BYTES]);
    function = request -> request.response().end(largest);

    try (FunctionClient client = client(url)) {
      for (int i = 0; i <= DeliveryLimits.EGRESS_HELD_ANSWER_BYTES / largest.length(); i++) {
        assertThat(client.invoke(ARN, Bytes.EMPTY, "id", PATIENT_MILLIS).join())
            .isInstanceOf(Returned.class);
      }
    }
  }

  @Test
  void cancellingClosesTheConnection() throws IOException {
    CompletableFuture<Void> arrived = new CompletableFuture<>();
    CompletableFuture<Void> closed = new CompletableFuture<>();
    function =
        request -> {
          request.connection().closeHandler(closed::complete);
          arrived.complete(null);
        };
    try (FunctionClient client = client(url)) {
      CompletableFuture<FunctionResult> call =
          client.invoke(ARN, Bytes.EMPTY, "id", PATIENT_MILLIS);
      arrived.join();

      call.cancel(false);

      assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void aUrlThatACallerNamesPassesTheEgressCheck() throws IOException {
    function = request -> request.response().end();

    assertThat(invoke(url + "/f", PATIENT_MILLIS))
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.cause()).isEqualTo(Cause.FORBIDDEN));
  }

  @Test
  void aPlainServiceSucceedsWithAnyStatusOf2xx() throws IOException {
    function = request -> request.response().setStatusCode(202).end();

    try (FunctionClient client = client(url + "/function/{function}")) {
      assertThat(client.invoke(ARN, Bytes.EMPTY, "id", PATIENT_MILLIS).join())
          .isEqualTo(new Returned(Bytes.EMPTY));
    }
  }

  @Test
  void whatCanNeverBeCalledIsKnownAtOnce() throws IOException {
    try (FunctionClient client = client(url + "/async-function/{function}")) {
      assertThat(client.problem(ARN).orElseThrow()).contains("does not wait");
      assertThat(client.problem("http://user:secret@127.0.0.1/").orElseThrow())
          .contains("password")
          .doesNotContain("secret");
      assertThat(client.problem(url + "/function/f")).isEmpty();
    }
  }

  private FunctionResult invoke(String name, long timeoutMillis) throws IOException {
    try (FunctionClient client = client(url)) {
      return client.invoke(name, bytes("{}"), "id", timeoutMillis).join();
    }
  }

  private FunctionClient client(String lambdaUrl) throws IOException {
    DeliveryConfig.Functions functions = new DeliveryConfig.Functions(lambdaUrl, null);
    return new FunctionClient(
        vertx,
        new DeliveryConfig(List.of(), null, null, functions, null, null),
        WallClock.system(),
        new FunctionMetrics(new ResourceSamples()));
  }

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }
}
