package io.tern.node.outbound;

import io.tern.node.config.DeliveryConfig.Functions;
import io.tern.node.config.WallClock;
import io.tern.state.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** Invokes functions over the HTTP API of AWS Lambda, or over any URL that a name can be put in. */
public final class FunctionSender {
  private static final String TRACE = "X-Amzn-Trace-Id";
  private static final Pattern BAD_KEY =
      Pattern.compile(
          "UnrecognizedClient|InvalidSignature|IncompleteSignature|MissingAuthenticationToken"
              + "|security token included in the request is invalid");
  private static final Pattern NO_FUNCTION = Pattern.compile("ResourceNotFound|Function not found");

  private final Egress egress;
  private final FunctionRequests requests;

  /**
   * Reads the operator's URL.
   *
   * @throws IllegalArgumentException if it is none
   */
  public FunctionSender(Egress egress, Functions functions, WallClock clock) {
    this.egress = egress;
    this.requests = new FunctionRequests(functions, clock);
  }

  /** Makes an invocation of the type Event. The trace header may be empty. */
  public CompletableFuture<Outcome> send(String function, String json, String traceHeader) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Content-Type", "application/json");
    headers.put("X-Amz-Invocation-Type", "Event");
    if (!traceHeader.isEmpty()) {
      headers.put(TRACE, traceHeader);
    }
    Bytes event = Bytes.of(json.getBytes(StandardCharsets.UTF_8));
    WebExchange.Request request;
    try {
      request = requests.request(function, headers, event);
    } catch (IllegalArgumentException noUrl) {
      return refused(Egress.reason(noUrl));
    }
    return requests.send(function, request, egress::exchange).thenApply(FunctionSender::outcome);
  }

  /**
   * The outcome for a sender that has a dead-letter queue. That queue keeps the message, so any 404
   * may be taken for a missing function, as at AWS.
   */
  public static Outcome withDeadLetterQueue(Outcome outcome) {
    return outcome instanceof Outcome.Blocked(int status, String reason, _) && status == 404
        ? new Outcome.Refused(status, reason)
        : outcome;
  }

  /** What AWS's delivery log tells of an invocation is the id that Lambda gave it. */
  private static Outcome outcome(WebExchange.Answer answer) {
    return switch (WebExchange.outcomeOfService(answer)) {
      case Outcome.Delivered delivered when answer instanceof WebExchange.Answered answered ->
          new Outcome.Delivered(
              delivered.status(),
              "{\"lambdaRequestId\":\""
                  + Template.Escape.JSON.apply(answered.header("x-amzn-requestid"))
                  + "\"}");
      case Outcome.Refused(int status, String reason)
          when answer instanceof WebExchange.Answered refusal && isOfThisNode(refusal) ->
          new Outcome.Blocked(status, reason);
      case Outcome other -> other;
    };
  }

  /**
   * Whether the node's credentials or its URL may be at fault. A proxy or a wrong path answers 404
   * too, so only Lambda's own error proves that the function is missing.
   */
  private static boolean isOfThisNode(WebExchange.Answered refusal) {
    String error = refusal.header("x-amzn-errortype") + refusal.text();
    return switch (refusal.status()) {
      case 401, 405, 407 -> true;
      case 403 -> BAD_KEY.matcher(error).find();
      case 404 -> !NO_FUNCTION.matcher(error).find();
      default -> refusal.status() / 100 == 3;
    };
  }

  private static CompletableFuture<Outcome> refused(String reason) {
    return CompletableFuture.completedFuture(new Outcome.Refused(0, reason));
  }
}
