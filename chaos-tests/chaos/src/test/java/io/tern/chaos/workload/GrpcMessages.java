package io.tern.chaos.workload;

import io.tern.chaos.history.Delivery;
import io.tern.proto.sqs.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Messages as gRPC brings them, told as the history has them. */
final class GrpcMessages {
  /** Enough for every checker. */
  static final List<String> SYSTEM_ATTRIBUTES =
      List.of("ApproximateReceiveCount", "MessageGroupId", "SequenceNumber");

  private GrpcMessages() {}

  static Delivery delivery(Message message) {
    Map<String, String> system = message.getAttributesMap();
    Map<String, String> attributes = new TreeMap<>();
    message
        .getMessageAttributesMap()
        .forEach((name, value) -> attributes.put(name, value.getStringValue()));
    return new Delivery(
        message.getMessageId(),
        message.getBody(),
        message.getMd5OfBody(),
        message.getReceiptHandle(),
        Integer.parseInt(system.getOrDefault("ApproximateReceiveCount", "0")),
        system.get("MessageGroupId"),
        system.get("SequenceNumber"),
        attributes);
  }
}
