package io.tern.definitions.setup;

import io.grpc.StatusRuntimeException;
import io.tern.proto.kinesis.DescribeStreamSummaryRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.util.Locale;
import java.util.Optional;

/** The source or the failure destination of a mapping, by its name or its ARN. */
public record Named(Kind kind, String name) {
  /** What it is. */
  public enum Kind {
    QUEUE,
    STREAM,
    TOPIC,
    BUCKET;

    /** As options and definitions files spell it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Empty if it does not exist. An ARN is not looked up. */
  Optional<String> find(Session session) {
    if (name.startsWith("arn:")) {
      return Optional.of(name);
    }
    return switch (kind) {
      case QUEUE -> QueueNames.find(session, name).map(_ -> QueueNames.arn(session, name));
      case STREAM -> findStream(session);
      case TOPIC -> TopicNames.find(session, name);
      case BUCKET -> Optional.of("arn:aws:s3:::" + name);
    };
  }

  public String arn(Session session) {
    return find(session).orElseThrow(() -> CommandFailure.refused(this + " does not exist"));
  }

  private Optional<String> findStream(Session session) {
    try {
      return Optional.of(
          session
              .kinesis()
              .describeStreamSummary(
                  DescribeStreamSummaryRequest.newBuilder().setStreamName(name).build())
              .getStreamDescriptionSummary()
              .getStreamArn());
    } catch (StatusRuntimeException refusal) {
      if (Failures.isMissing(refusal)) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  @Override
  public String toString() {
    return kind.word() + " \"" + name + "\"";
  }
}
