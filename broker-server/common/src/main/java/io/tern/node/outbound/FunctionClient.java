package io.tern.node.outbound;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.FunctionResult.Cause;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls functions, for mappings, schedules, rules and Firehose's transformation. A function is an
 * ARN, which the operator's {@code --lambda-url} resolves, or the URL of a plain HTTP service,
 * which must pass the egress check.
 */
public final class FunctionClient implements AutoCloseable {
  /** Lambda's limit for a request and for a response. */
  public static final int PAYLOAD_BYTES = 6 << 20;

  /** Lambda's limit for the time that a function runs. */
  public static final long MAX_TIMEOUT_MILLIS = 900_000;

  /** OpenFaaS answers here before the function has run. */
  private static final String ASYNCHRONOUS_ROUTE = "/async-function/";

  /** Hears how each call has ended. It must not block. */
  public interface Listener {
    void sent(String function, Outcome outcome);

    void returned(String function, FunctionResult result, long nanos);
  }

  private final Listener listener;
  private final WallClock clock;
  private final Egress egress;
  private final @Nullable FunctionRequests requests;
  private final @Nullable FunctionSender events;

  /**
   * Connects to nothing yet. All functions may share one host, so that host gets as many
   * connections as there are calls: a function that hangs holds only its own.
   */
  public FunctionClient(Vertx vertx, DeliveryConfig config, WallClock clock, Listener listener)
      throws IOException {
    this.listener = listener;
    this.clock = clock.real();
    this.requests =
        config.functions() == null ? null : new FunctionRequests(config.functions(), clock);
    this.egress = Egress.open(vertx, config, DeliveryLimits.EGRESS_EXCHANGES);
    this.events =
        config.functions() == null ? null : new FunctionSender(egress, config.functions(), clock);
  }

  /** Why this node can never call the function. Its address is checked only with each call. */
  public Optional<String> problem(String function) {
    try {
      var _ = request(function, Bytes.EMPTY, "");
      return Optional.empty();
    } catch (IllegalArgumentException problem) {
      return Optional.of(Egress.reason(problem));
    }
  }

  /**
   * Makes one call. The future never fails and completes on a virtual thread. Cancelling it closes
   * the connection.
   *
   * @param requestId is sent as {@code X-Tern-Request-Id}
   */
  public CompletableFuture<FunctionResult> invoke(
      String function, Bytes payload, String requestId, long timeoutMillis) {
    WebExchange.Request request;
    try {
      request = request(function, payload, requestId);
    } catch (IllegalArgumentException problem) {
      return CompletableFuture.completedFuture(
          new FunctionResult.Failed(Cause.FORBIDDEN, 0, "", Egress.reason(problem)));
    }
    long beganNanos = clock.monotonicNanos();
    Function<WebExchange.Request, CompletableFuture<Answer>> sender =
        signed -> egress.fetch(signed, timeoutMillis, PAYLOAD_BYTES);
    CompletableFuture<Answer> answer =
        requests != null && Arn.begins(function)
            ? requests.send(function, request, sender)
            : sender.apply(request);
    CompletableFuture<FunctionResult> result =
        answer.thenApplyAsync(
            given -> {
              FunctionResult ended = FunctionResponses.result(request.address(), given);
              listener.returned(function, ended, clock.monotonicNanos() - beganNanos);
              return ended;
            },
            Thread::startVirtualThread);
    var _ = result.whenComplete((_, _) -> answer.cancel(false));
    return result;
  }

  /** See {@link FunctionSender#send}. The function must be an ARN. */
  public CompletableFuture<Outcome> send(String function, String json, String traceHeader) {
    return events == null
        ? CompletableFuture.completedFuture(
            new Outcome.Blocked(0, "the node has no --lambda-url", "--lambda-url"))
        : events
            .send(function, json, traceHeader)
            .thenApply(outcome -> {
              listener.sent(function, outcome);
              return outcome;
            });
  }

  @Override
  public void close() {
    egress.close();
  }

  private WebExchange.Request request(String function, Bytes payload, String requestId) {
    Map<String, String> headers =
        Map.of(
            "Content-Type", "application/json",
            "X-Amz-Invocation-Type", "RequestResponse",
            "X-Tern-Request-Id", requestId);
    WebExchange.Request request;
    if (!Arn.begins(function)) {
      request = new WebExchange.Request("POST", address(function), headers, payload, false);
    } else if (requests == null) {
      throw new IllegalArgumentException(
          "Tern does not run functions: start it with --lambda-url, or name the function by its"
              + " HTTP URL");
    } else {
      request = requests.request(function, headers, payload);
    }
    if (request.address().target().contains(ASYNCHRONOUS_ROUTE)) {
      throw new IllegalArgumentException(
          "the route /async-function/ does not wait for the function: name the function by the URL"
              + " of its synchronous route");
    }
    return request;
  }

  private static WebAddress address(String url) {
    WebAddress address =
        WebAddress.parse(url)
            .orElseThrow(() ->
                new IllegalArgumentException("the function is neither an ARN nor an HTTP URL"));
    if (!address.userInfo().isEmpty()) {
      throw new IllegalArgumentException("a function's URL cannot contain a user or a password");
    }
    return address;
  }
}
