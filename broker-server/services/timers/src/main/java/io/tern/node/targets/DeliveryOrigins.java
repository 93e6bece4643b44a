package io.tern.node.targets;

import io.tern.node.config.RandomIds;
import io.tern.node.outbound.Quotes;
import io.tern.node.queues.Origins;
import io.tern.node.tracing.RequestTrace;
import io.tern.proto.content.EventOrigin;
import io.tern.proto.content.MessageContent;
import io.tern.proto.timers.Delivery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The origin that a delivery carries into queues, topics and buses, so that a trace finds its
 * copies.
 */
public final class DeliveryOrigins {
  private static final int ERROR_CHARACTERS = 300;
  private static final int IDS = 4;

  private DeliveryOrigins() {}

  /** The origin of a new delivery of the event with these IDs. */
  public static EventOrigin.Builder of(List<String> ids, String senderArn) {
    return EventOrigin.newBuilder()
        .addAllIds(ids)
        .setSenderArn(senderArn)
        .setDelivery(RandomIds.next().getLeastSignificantBits());
  }

  /** The origin of a dead letter that goes to its target again. The letter's ID still finds it. */
  public static EventOrigin redriven(MessageContent letter) {
    EventOrigin origin = letter.getOrigin().getEvent();
    return origin.toBuilder()
        .clearIds()
        .addAllIds(idsWith(origin, Origins.id(letter)))
        .setRedrives(origin.getRedrives() + 1)
        .clearFailedTarget()
        .clearKey()
        .clearLastError()
        .build();
  }

  /** The first few IDs of the origin, and this one. */
  public static List<String> idsWith(EventOrigin origin, String id) {
    return Stream.concat(origin.getIdsList().stream().limit(IDS - 1), Stream.of(id))
        .distinct()
        .toList();
  }

  /** The delivery with the reason why this attempt did not succeed. */
  public static Delivery after(Delivery delivery, Targets.Result result) {
    String error =
        switch (result) {
          case Targets.Failed failed -> failed.failure().message();
          case Targets.Waiting waiting -> waiting.reason();
          case Targets.Sent _, Targets.Queued _ -> "";
        };
    return error.isEmpty() || !delivery.hasOrigin()
        ? delivery
        : delivery.toBuilder()
            .setOrigin(delivery.getOrigin().toBuilder().setLastError(shortened(error)))
            .build();
  }

  /** Hands the origin to the operation that makes a message of the delivery. */
  static RequestTrace passedOn(Delivery delivery) {
    if (!delivery.hasOrigin()) {
      return RequestTrace.NONE;
    }
    EventOrigin.Builder origin = delivery.getOrigin().toBuilder().clearLastError();
    if (delivery.getGivenUp()) {
      origin
          .setKey(delivery.getRoute().getKey())
          .setFailedTarget(delivery.getRoute().getTarget().getArn())
          .setLastError(shortened(delivery.getAttributesOrDefault("ERROR_MESSAGE", "")));
    }
    return new RequestTrace() {
      @Override
      public Optional<EventOrigin> event() {
        return Optional.of(origin.build());
      }
    };
  }

  private static String shortened(String error) {
    String text = Quotes.removed(error);
    return text.codePointCount(0, text.length()) <= ERROR_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, ERROR_CHARACTERS)) + "...";
  }
}
