package io.tern.node.delivery;

import io.tern.node.config.WallClock;
import io.tern.node.outbound.Outcome;
import io.tern.node.queues.ReceivedNotification;
import io.tern.proto.console.RecipientFailure;
import io.tern.proto.content.TopicMessage;
import io.tern.proto.peer.DeliveryReading;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.policy.Protocol;
import java.util.UUID;

/** The last attempt of a subscription that failed in this term; {@link Settlement} tells it. */
final class LastFailure {
  private DeliveryReading last = DeliveryReading.getDefaultInstance();

  /** Returns the reading as of this attempt. */
  synchronized DeliveryReading ended(Protocol protocol, Outcome outcome, WallClock clock) {
    String unsent =
        protocol == Protocol.FIREHOSE
            ? "the delivery stream does not exist or cannot take the record"
            : "the request could not be sent";
    last =
        switch (outcome) {
          case Outcome.Delivered _ ->
              last.getFailing() ? last.toBuilder().setFailing(false).build() : last;
          case Outcome.Retry(int status, String reason, _, _) ->
              failure(kind(status, "the endpoint did not respond"), reason, clock);
          case Outcome.Refused(int status, String reason) ->
              failure(kind(status, unsent), reason, clock);
          case Outcome.Blocked(int status, String reason, String option) ->
              failure(
                  option.isEmpty()
                      ? kind(
                          status,
                          switch (protocol) {
                            case FIREHOSE -> unsent;
                            case HTTP, HTTPS -> "the forward proxy is down or refuses this node";
                            default -> "this node's credentials were refused, or its proxy is down";
                          })
                      : "the node has no " + option,
                  reason,
                  clock);
          case Outcome.Undeliverable(_, int status, String reason) ->
              failure(kind(status, reason), reason, clock);
          case Outcome.Forbidden(String reason) ->
              failure("its address is not allowed by --delivery-allow", reason, clock);
        };
    return last;
  }

  static RecipientFailure ofRecipient(
      DeliveryTarget to,
      ReceivedNotification message,
      Outcome outcome,
      boolean isLast,
      WallClock clock) {
    DeliveryReading failure = new LastFailure().ended(to.protocol(), outcome, clock);
    TopicMessage body = message.content().getMessage();
    return RecipientFailure.newBuilder()
        .setEndpoint(to.subscription().endpoint())
        .setMessageId(new UUID(body.getIdHigh(), body.getIdLow()).toString())
        .setFailure(failure.getFailure())
        .setDetail(failure.getDetail())
        .setFailedMillis(failure.getFailureMillis())
        .setRetrying(!isLast)
        .build();
  }

  synchronized DeliveryReading read() {
    return last;
  }

  private static String kind(int status, String without) {
    return status == 0 ? without : "the endpoint answered " + status;
  }

  private static DeliveryReading failure(String kind, String reason, WallClock clock) {
    int[] kept = reason.codePoints().limit(TopologyLimits.FAILURE_CHARACTERS).toArray();
    return DeliveryReading.newBuilder()
        .setFailure(kind)
        .setDetail(new String(kept, 0, kept.length))
        .setFailureMillis(clock.wallMillis())
        .setFailing(true)
        .build();
  }
}
