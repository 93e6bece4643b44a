package io.tern.node.targets;

import io.tern.node.api.Permission;
import io.tern.node.api.Replies;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import java.util.regex.Pattern;

/** The kinds of resource that a schedule or a rule can deliver to. */
public enum TargetKind {
  QUEUE("sqs", "[\\w-]{1,75}\\.fifo|[\\w-]{1,80}", "sqs:SendMessage"),
  TOPIC("sns", "[\\w-]{1,256}(?:\\.fifo)?", "sns:Publish"),
  STREAM("kinesis", "stream/[\\w.-]{1,128}", "kinesis:PutRecord"),
  DELIVERY_STREAM("firehose", "deliverystream/[\\w.-]{1,64}", "firehose:PutRecord"),
  FUNCTION("lambda", "function:[\\w.-]{1,170}(?::[\\w$.-]{1,128})?", Permission.INVOKE),
  BUS("events", "event-bus/[\\w.-]{1,256}", "events:PutEvents");

  private final String service;
  private final Pattern arns;
  private final String action;

  TargetKind(String service, String resource, String action) {
    this.service = service;
    this.arns =
        Pattern.compile("arn:aws[a-z-]*:" + service + ":[a-z0-9-]+:\\d{12}:(?:" + resource + ")");
    this.action = action;
  }

  /** The kind of an ARN that has passed {@link #check}. */
  public static TargetKind of(String arn) {
    String service = Arn.split(arn).map(Arn::service).orElseThrow(() -> malformed(arn));
    for (TargetKind kind : values()) {
      if (kind.service.equals(service)) {
        return kind;
      }
    }
    throw Replies.invalid(
        service
            + " is not a supported service for a target. Tern delivers to sqs, sns, kinesis, firehose, lambda and events.");
  }

  /** The kind of any text. Throws a validation error unless Tern can deliver there. */
  public static TargetKind check(String arn) {
    TargetKind kind = of(arn);
    Arn parts = Arn.split(arn).orElseThrow();
    if (parts.resource().startsWith("api-destination/")) {
      throw Replies.invalid(
          "Tern does not support API destinations. Use a topic with an HTTPS subscription.");
    }
    if (!kind.matches(arn)) {
      throw malformed(arn);
    }
    return kind;
  }

  /** Whether the text is a well-formed ARN of this kind. */
  public boolean matches(String arn) {
    return arns.matcher(arn).matches()
        && Arn.split(arn)
            .filter(parts -> parts.partition().equals(Arn.partitionOf(parts.region())))
            .isPresent();
  }

  private static TernException malformed(String arn) {
    return Replies.invalid(
        "Parameter " + arn + " is not valid. Reason: Provided Arn is not in correct format.");
  }

  String action() {
    return action;
  }
}
