package io.tern.node.targets;

import com.google.protobuf.ByteString;
import io.tern.node.api.Failures;
import io.tern.node.outbound.Quotes;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.protocols.TernException;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.support.Backoff;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why an attempt to deliver has failed.
 *
 * @param code the attribute ERROR_CODE of a dead letter
 */
public record TargetFailure(String code, String message, boolean isTemporary) {
  public static final String NO_PERMISSIONS = "NO_PERMISSIONS";
  public static final String NO_RESOURCE = "NO_RESOURCE";
  public static final String INVALID_JSON = "INVALID_JSON";
  public static final String SECOND_HOP = "THIRD_ACCOUNT_HOP_DETECTED";
  static final String FROM_TARGET = "ERROR_FROM_TARGET";

  public static final TargetFailure REMOVED =
      new TargetFailure(
          NO_RESOURCE, "The rule no longer has this target.", /* isTemporary= */ false);
  public static final TargetFailure BACKLOG_FULL =
      new TargetFailure(
          "THROTTLING",
          "The target is failing, and its backlog is full.",
          /* isTemporary= */ false);

  /** Leaves room for the attributes. */
  private static final int LETTER_BYTES = Limits.MESSAGE_BYTES - (8 << 10);

  private static final Pattern NOT_IN_MESSAGES =
      Pattern.compile("[^\\t\\n\\r -\\uD7FF\\uE000-\\uFFFD\\x{10000}-\\x{10FFFF}]");
  private static final Backoff BACKOFF = new Backoff(1_000, 600_000);

  static TargetFailure of(Throwable failure) {
    TernException error = Failures.told(failure);
    ApiError code = error.code();
    String message = String.valueOf(error.getMessage());
    if (code.isThrottling() || code.httpStatus() == 429 || code.shape().contains("Throughput")) {
      return new TargetFailure("THROTTLING", message, /* isTemporary= */ true);
    }
    if (code == ErrorCode.QUEUE_DOES_NOT_EXIST || code.shape().contains("NotFound")) {
      return new TargetFailure(NO_RESOURCE, message, /* isTemporary= */ false);
    }
    boolean isTemporary = code.httpStatus() >= 500;
    return new TargetFailure(isTemporary ? FROM_TARGET : "INVALID_PARAMETER", message, isTemporary);
  }

  /**
   * The delivery as it goes on: a retry, a dead letter, or nothing if it is discarded. The pause
   * before a retry is added to its age.
   */
  public Optional<Delivery> next(Delivery delivery) {
    Route route = delivery.getRoute();
    boolean hasDeadLetters = route.hasDeadLetters() && !delivery.getGivenUp();
    long leftMillis = leftMillis(delivery);
    boolean hasRetries = delivery.getGivenUp() || delivery.getRetries() < route.getMaxRetries();
    // AWS would drop it. Waiting gives the owner time to repair the policy.
    boolean retriesHelp = isTemporary || (code.equals(NO_PERMISSIONS) && !hasDeadLetters);
    if (retriesHelp && hasRetries && leftMillis > 0) {
      int retries = delivery.getRetries() + 1;
      return Optional.of(
          delivery.toBuilder()
              .setRetries(retries)
              .setAgeMillis(delivery.getAgeMillis() + Math.min(leftMillis, BACKOFF.millis(retries)))
              .build());
    }
    Delivery.Builder letter = giveUp(delivery).toBuilder();
    if (isTemporary) {
      letter.putAttributes(
          "EXHAUSTED_RETRY_CONDITION",
          leftMillis > 0 ? "MaximumRetryAttempts" : "MaximumEventAgeInSeconds");
    }
    return hasDeadLetters ? Optional.of(letter.build()) : Optional.empty();
  }

  /** Whether it is the dead letter of an event that could not be transformed or forwarded. */
  public static boolean wasNeverAttempted(Delivery delivery) {
    String code = delivery.getAttributesOrDefault("ERROR_CODE", "");
    return code.equals(INVALID_JSON) || code.equals(SECOND_HOP);
  }

  /** Whether the same delivery could succeed later. */
  public boolean maySucceedLater() {
    return isTemporary || code.equals(NO_PERMISSIONS);
  }

  static long leftMillis(Delivery delivery) {
    return 1_000L
            * (delivery.getGivenUp()
                ? TimerLimits.AGE_SECONDS
                : delivery.getRoute().getMaxAgeSeconds())
        - delivery.getAgeMillis();
  }

  /** The delivery as a dead letter. It is discarded if its route has no queue for those. */
  public Delivery giveUp(Delivery delivery) {

    ByteString body =
        ByteString.copyFromUtf8(NOT_IN_MESSAGES.matcher(Targets.body(delivery)).replaceAll("?"));
    return delivery.toBuilder()
        .setGivenUp(true)
        .setBody(body.substring(0, Math.min(body.size(), LETTER_BYTES)).toStringUtf8())
        .putAllAttributes(
            body.size() > LETTER_BYTES ? Map.of("IS_PAYLOAD_TRUNCATED", "true") : Map.of())
        .clearAttemptPlaceholder()
        .clearRetries()
        .clearAgeMillis()
        .putAttributes("TARGET_ARN", delivery.getRoute().getTarget().getArn())
        .putAttributes("ERROR_CODE", code)
        .putAttributes("ERROR_MESSAGE", Quotes.removed(message).replaceAll("[^ -~]", "?"))
        .putAttributes("RETRY_ATTEMPTS", Integer.toString(delivery.getRetries()))
        .build();
  }
}
