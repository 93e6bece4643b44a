package io.tern.node.streams;

import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.node.shards.ShardMachine;
import io.tern.proto.streams.StreamState;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a stream is called. Each account has its own streams in each region. */
public record StreamName(String region, String account, String name) implements DefinitionName {
  /** Begins the resource part of a stream's ARN, and the name of its definition. */
  public static final String PREFIX = "stream/";

  public static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Kinesis::Stream",
          "stream",
          "kinesis",
          PREFIX,
          "kinesis:ListStreams",
          "kinesis:DescribeStreamSummary");

  /** Begins the names of streams that other services keep for themselves. They sort last. */
  public static final String HIDDEN = "~";

  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]+");

  /** Empty unless the whole text is the ARN of a stream. That of a consumer is not. */
  public static Optional<StreamName> ofArn(String text) {
    return TYPE.parse(text, (arn, name) -> new StreamName(arn.region(), arn.account(), name))
        .filter(stream -> NAME.matcher(stream.name).matches());
  }

  static StreamName of(ResourceKey key) {
    return new StreamName(
        key.region(), key.account(), ServiceDefinitions.name(key).substring(PREFIX.length()));
  }

  static StreamName of(StreamState state) {
    return new StreamName(state.getRegion(), state.getAccount(), state.getName());
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(ShardMachine.STORAGE.number(), region, account, PREFIX + name);
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  /** As AWS's error messages name a stream. */
  public String underAccount() {
    return name + " under account " + account;
  }

  @Override
  public TernException alreadyExists() {
    return KinesisError.IN_USE.with("Stream " + underAccount() + " already exists.");
  }

  @Override
  public TernException notFound() {
    return KinesisError.NOT_FOUND.with("Stream " + underAccount() + " not found.");
  }
}
