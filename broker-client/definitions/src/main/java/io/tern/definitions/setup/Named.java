package io.tern.definitions.setup;

import io.tern.proto.events.DescribeEventBusResult;
import io.tern.proto.kinesis.StreamDescriptionSummary;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a connector reads or writes, by its name or its ARN. */
public record Named(Kind kind, String name) {
  /** Stands between the names of a stream and its consumer, which together name a source. */
  public static final String CONSUMER = "/consumer/";

  private static final Pattern ARN =
      Pattern.compile("arn:[^:]+:(sqs|sns|kinesis|s3|events):[^:]*:[^:]*:(.+)");

  /** What it is. */
  public enum Kind {
    QUEUE,
    STREAM,
    TOPIC,
    BUS,
    BUCKET;

    /** As options and definitions files spell it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** By its name, whatever the account and region; empty for the ARN of anything else. */
  public static Optional<Named> ofArn(String arn) {
    return Optional.of(ARN.matcher(arn))
        .filter(Matcher::matches)
        .map(parts ->
            switch (parts.group(1)) {
              case "sqs" -> new Named(Kind.QUEUE, parts.group(2));
              case "sns" -> new Named(Kind.TOPIC, parts.group(2));
              case "events" -> new Named(Kind.BUS, parts.group(2).replace("event-bus/", ""));
              case "s3" -> new Named(Kind.BUCKET, parts.group(2));
              default -> new Named(Kind.STREAM, parts.group(2).replaceAll("^stream/|:\\d+$", ""));
            });
  }

  /** The same, but for a consumer its stream. */
  public Named withoutConsumer() {
    int at = name.indexOf(CONSUMER);
    return kind != Kind.STREAM || at < 0 ? this : new Named(kind, name.substring(0, at));
  }

  /** Empty unless it is a consumer of a stream. */
  public String consumer() {
    return equals(withoutConsumer())
        ? ""
        : name.substring(name.indexOf(CONSUMER) + CONSUMER.length());
  }

  /** Empty if it does not exist. An ARN is not looked up. */
  public Optional<String> find(Session session) {
    if (name.startsWith("arn:")) {
      return Optional.of(name);
    }
    return switch (kind) {
      case QUEUE -> QueueNames.find(session, name).map(_ -> QueueNames.arn(session, name));
      case STREAM -> findStream(session);
      case TOPIC -> TopicNames.find(session, name);
      case BUS -> BusSetup.find(session, name).map(DescribeEventBusResult::getArn);
      case BUCKET -> Optional.of("arn:aws:s3:::" + name);
    };
  }

  public String arn(Session session) {
    return find(session).orElseThrow(() -> CommandFailure.refused(this + " does not exist"));
  }

  private Optional<String> findStream(Session session) {
    RemoteStream stream = new RemoteStream(session, withoutConsumer().name());
    Optional<String> arn = stream.find().map(StreamDescriptionSummary::getStreamArn);
    return consumer().isEmpty()
        ? arn
        : arn.map(found -> stream.consumerArns(found).get(consumer()));
  }

  @Override
  public String toString() {
    return kind.word() + " \"" + name + "\"";
  }
}
