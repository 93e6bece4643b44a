package io.tern.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.DeliveryConfig.Functions;
import io.tern.node.config.DeliveryConfig.Gateway;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.Egress;
import io.tern.node.outbound.Outcome;
import io.tern.state.Bytes;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Functions and gateways, against a real receiver. */
class SendersTest {
  private static final String STREAM = "arn:aws:firehose:us-east-1:000000000000:deliverystream/st";
  private static final String FUNCTION = "arn:aws:lambda:eu-west-1:123456789012:function:fun";
  private static final long LIMIT_MILLIS = 60_000;

  private final Vertx vertx = Vertx.vertx();
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<AutoCloseable> open = new ArrayList<>();
  private volatile int status = 200;
  private volatile String errorType = "";
  private Receiver receiver = Receiver.answering(vertx, 200, "");

  @BeforeEach
  void start() {
    receiver.close();
    receiver =
        Receiver.start(
            vertx,
            request -> {
              request.response().putHeader("x-amzn-RequestId", "id-1").putHeader("ETag", "1");
              request.response().putHeader("x-amzn-ErrorType", errorType);
              var _ = request.response().setStatusCode(status).end("{\"ok\":1}");
            });
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
    receiver.close();
    timer.shutdownNow();
    var _ = vertx.close().toCompletionStage().toCompletableFuture().get();
  }

  @Test
  void whatIsNotConfiguredIsRefusedWithAReason() throws IOException {
    Senders senders = senders(null, null, null);
    List<RenderedDelivery> all =
        List.of(
            new RenderedDelivery.FunctionCall(FUNCTION, "{}", ""),
            new RenderedDelivery.Mail("a@b.example", "", "s", "t", ""),
            new RenderedDelivery.TextMessage("+491", "t", "", "", "Promotional", "m"),
            new RenderedDelivery.PushMessage(
                "arn", "GCM", "app", "tok", "{}", 60, "m", PushOptions.NONE),
            new RenderedDelivery.StreamRecord(STREAM, "", "{}\n"),
            new RenderedDelivery.WebPost("ftp://x", Map.of(), Bytes.EMPTY));

    assertThat(all)
        .allSatisfy(each ->
            assertThat(senders.send(each).join())
                .isInstanceOf(
                    each instanceof RenderedDelivery.WebPost
                        ? Outcome.Refused.class
                        : Outcome.Blocked.class)
                .asString()
                .containsAnyOf(
                    "is configured (--", "does not exist", "not a valid HTTP or HTTPS URL"));
  }

  @Test
  void aFunctionIsInvoked() throws IOException {
    status = 202;
    Senders senders = senders(new Functions(receiver.url("/"), null), null, null);

    Outcome outcome =
        senders
            .send(
                new RenderedDelivery.FunctionCall(
                    FUNCTION + ":live", "{\"Records\":[]}", "Root=1-2-3"))
            .join();

    assertThat(outcome).isEqualTo(new Outcome.Delivered(202, "{\"lambdaRequestId\":\"id-1\"}"));
    Receiver.Seen seen = receiver.seen().getFirst();
    assertThat(seen.uri()).isEqualTo("/2015-03-31/functions/fun/invocations?Qualifier=live");
    assertThat(seen.headers())
        .containsEntry("x-amz-invocation-type", "Event")
        .containsEntry("x-amzn-trace-id", "Root=1-2-3")
        .containsEntry("content-type", "application/json")
        .doesNotContainKey("authorization");
    assertThat(seen.body()).isEqualTo("{\"Records\":[]}");
  }

  @Test
  void aFunctionMayHaveAUrlOfItsOwn() throws IOException {
    Senders senders =
        senders(
            new Functions(
                receiver.url("/async-function/{function}?a={account}"),
                new Credentials("AKID", "s", "us-east-1", "temporary")),
            null,
            null);

    assertThat(senders.send(new RenderedDelivery.FunctionCall(FUNCTION, "{}", "Root=1")).join())
        .isInstanceOf(Outcome.Delivered.class);
    assertThat(receiver.seen().getFirst().headers())
        .containsEntry("x-amzn-trace-id", "Root=1")
        .hasEntrySatisfying(
            "authorization",
            signature -> assertThat(signature).as("a proxy may change it").doesNotContain("trace"));
    assertThat(receiver.seen().getFirst().uri()).isEqualTo("/async-function/fun?a=123456789012");
    assertThat(receiver.seen().getFirst().headers().get("authorization"))
        .startsWith("AWS4-HMAC-SHA256 Credential=AKID/")
        .contains("/eu-west-1/lambda/aws4_request")
        .contains("x-amz-security-token");
    assertThat(receiver.seen().getFirst().headers())
        .containsEntry("x-amz-security-token", "temporary");
  }

  @ParameterizedTest
  @CsvSource({
    "308, '', Blocked",
    "400, '', Refused",
    "403, '', Refused",
    "404, '', Blocked",
    "404, ResourceNotFoundException, Refused",
    "405, '', Blocked",
    "408, '', Retry",
    "409, '', Retry",
    "429, '', Retry",
    "500, '', Retry"
  })
  void aFunctionThatFails(int answered, String error, String kind) throws IOException {
    status = answered;
    errorType = error;
    Senders senders = senders(new Functions(receiver.url(""), null), null, null);

    assertThat(
            senders
                .send(new RenderedDelivery.FunctionCall(FUNCTION, "{}", ""))
                .join()
                .getClass()
                .getSimpleName())
        .isEqualTo(kind);
  }

  @Test
  void aTextMessageIsAFormForThoseWhoWantOne() throws IOException {
    Gateway gateway =
        new Gateway(
            "http://ac:to@127.0.0.1:" + receiver.port() + "/Accounts/ac/{type}",
            "post",
            List.of("Content-Type: application/x-www-form-urlencoded", "X-Id: {messageId}"),
            "To={to}&From={senderId}&Body={text}");
    Senders senders = senders(null, gateway, null);

    Outcome outcome =
        senders
            .send(
                new RenderedDelivery.TextMessage(
                    "+4917", "a&b ü", "Tern", "", "Transactional", "m-1"))
            .join();

    assertThat(outcome).isInstanceOf(Outcome.Delivered.class);
    Receiver.Seen seen = receiver.seen().getFirst();
    assertThat(seen.uri()).isEqualTo("/Accounts/ac/Transactional");
    assertThat(seen.body()).isEqualTo("To=%2B4917&From=Tern&Body=a%26b+%C3%BC");
    assertThat(seen.headers())
        .containsEntry("x-id", "m-1")
        .containsEntry("authorization", "Basic YWM6dG8=");
  }

  @Test
  void aPushMessageIsJson() throws IOException {
    Gateway gateway =
        new Gateway(
            receiver.url("/push"),
            "PUT",
            List.of(),
            "{\"t\":\"{token}\",\"s\":{ttlSeconds},\"p\":\"{payload}\"}");
    Senders senders = senders(null, null, gateway);

    assertThat(
            senders
                .send(
                    new RenderedDelivery.PushMessage(
                        "arn", "GCM", "app", "tok", "{\"data\":\"x\"}", 60, "m", PushOptions.NONE))
                .join())
        .isInstanceOf(Outcome.Delivered.class);
    assertThat(receiver.seen().getFirst().method()).isEqualTo("PUT");
    assertThat(receiver.seen().getFirst().body())
        .isEqualTo("{\"t\":\"tok\",\"s\":60,\"p\":\"{\\\"data\\\":\\\"x\\\"}\"}");
  }

  @Test
  void anUnknownPlaceholderStopsTheStart() {
    assertThatThrownBy(
            () -> senders(null, null, new Gateway("http://x/{who}", "POST", List.of(), "")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> senders(new Functions("x", null), null, null))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private Senders senders(
      @Nullable Functions functions, @Nullable Gateway texts, @Nullable Gateway push)
      throws IOException {
    Senders senders =
        new Senders(
            new DeliveryConfig(List.of(), null, null, functions, texts, push),
            vertx,
            WallClock.system(),
            timer,
            Egress::machineNames,
            LIMIT_MILLIS);
    open.add(senders);
    return senders;
  }
}
