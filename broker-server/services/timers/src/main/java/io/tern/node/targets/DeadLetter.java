package io.tern.node.targets;

import io.tern.node.api.Replies;
import io.tern.node.service.TargetRedrive;
import io.tern.proto.content.EventOrigin;
import io.tern.proto.sqs.Message;
import io.tern.proto.sqs.MessageAttributeValue;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import java.util.Map;
import java.util.Optional;

/** Reads back what {@link TargetFailure#giveUp} has put into a dead-letter queue. */
public record DeadLetter(Message message, EventOrigin origin) {

  public static DeadLetter of(TargetRedrive.Letter stored) {
    return new DeadLetter(stored.message(), stored.content().getOrigin().getEvent());
  }

  /**
   * A universal target can write any attribute, but not the origin, which earlier releases omit.
   */
  public boolean isGenuine() {
    return !targetArn().isEmpty()
        && (origin.getIdsCount() == 0 || origin.getFailedTarget().equals(targetArn()));
  }

  /** Empty if it has none of that name. */
  public String attribute(String name) {
    return message
        .getMessageAttributesOrDefault(name, MessageAttributeValue.getDefaultInstance())
        .getStringValue();
  }

  public String body() {
    return message.getBody();
  }

  /** The target at which it has failed. */
  public String targetArn() {
    return attribute("TARGET_ARN");
  }

  /** Its message group or partition key. Earlier releases did not store it. */
  public Optional<String> key() {
    return Optional.of(origin.getKey()).filter(key -> !key.isEmpty());
  }

  /** Whether the body is a universal target's request for the failed queue, topic or phone. */
  public boolean isUniversal() {
    Map<String, String> request = RawJson.strings(body());
    String name = targetArn().substring(targetArn().lastIndexOf(':') + 1);
    return switch (TargetKind.of(targetArn())) {
      case QUEUE ->
          request.containsKey("MessageBody") && request.getOrDefault("QueueUrl", "").contains(name);
      case TOPIC ->
          request.containsKey("Message")
              && (request
                      .getOrDefault("TopicArn", request.getOrDefault("TargetArn", ""))
                      .endsWith(name)
                  || targetArn().endsWith(Arn.PHONE + request.get("PhoneNumber")));
      case STREAM, DELIVERY_STREAM, FUNCTION, BUS -> false;
    };
  }

  /** The refusal of a message that only resembles a dead letter. */
  public static TernException unrecognized() {
    return Replies.invalid("it is not the dead letter of a rule or a schedule");
  }
}
