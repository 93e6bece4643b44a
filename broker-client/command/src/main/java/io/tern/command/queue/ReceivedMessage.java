package io.tern.command.queue;

import io.tern.command.output.Value;
import io.tern.proto.sqs.Message;
import io.tern.support.Printable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A message as lines for people and as data for scripts. For {@link ReceiveMessages} and {@link
 * PeekMessages}.
 */
record ReceivedMessage(Message message) {

  /**
   * A line about it, a line for each of its attributes, and its body.
   *
   * @param state more about it for the first line; may be empty
   */
  List<String> lines(String state) {
    List<String> lines = new ArrayList<>();
    Map<String, String> system = message.getAttributesMap();
    StringBuilder head = new StringBuilder("--- ").append(message.getMessageId());
    String sent = system.get("SentTimestamp");
    if (sent != null) {
      head.append("  sent ").append(Instant.ofEpochMilli(Long.parseLong(sent)));
    }
    head.append("  receive ").append(system.getOrDefault("ApproximateReceiveCount", "1"));
    String group = system.get("MessageGroupId");
    if (group != null) {
      head.append("  group ").append(Printable.cell(group));
    }
    String source = system.get("DeadLetterQueueSourceArn");
    if (source != null) {
      head.append("  dead letter from ").append(source.substring(source.lastIndexOf(':') + 1));
    }
    lines.add(state.isEmpty() ? head.toString() : head + "  " + state);
    new TreeMap<>(message.getMessageAttributesMap())
        .forEach((name, value) ->
            lines.add(
                Printable.cell(
                    name + ":" + value.getDataType() + "=" + MessageAttributes.text(value))));
    lines.add(Printable.text(message.getBody()));
    return lines;
  }

  Value.Fields value() {
    return Value.fields()
        .with("messageId", message.getMessageId())
        .withIf(!message.getReceiptHandle().isEmpty(), "receiptHandle", message.getReceiptHandle())
        .with("body", message.getBody())
        .with("attributes", Value.sorted(message.getAttributesMap()))
        .with("messageAttributes", MessageAttributes.fields(message.getMessageAttributesMap()));
  }
}
