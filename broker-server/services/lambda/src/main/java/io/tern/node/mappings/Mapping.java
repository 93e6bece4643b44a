package io.tern.node.mappings;

import io.tern.node.kinesis.ConsumerName;
import io.tern.node.metrics.Connector;
import io.tern.node.streams.StreamName;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.mappings.MappingDefinition;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import java.util.Optional;

/** One revision of an event source mapping. */
public record Mapping(MappingDefinition definition) {
  public static final String ENABLED = "Enabled";
  public static final String DISABLED = "Disabled";

  /** Begins the resource part of its ARN. */
  public static final String PREFIX = "event-source-mapping:";

  /** The tag that says how long a call may take. On AWS this is a setting of the function. */
  public static final String TIMEOUT_TAG = "tern:timeout-seconds";

  /** The ARN that a mapping with this UUID has or would have. */
  public static String arn(String region, String account, String uuid) {
    return Arn.of("lambda", region, account, PREFIX + uuid);
  }

  public EventSourceMappingConfiguration configuration() {
    return definition.getConfiguration();
  }

  public long id() {
    return definition.getId();
  }

  public String uuid() {
    return configuration().getUuid();
  }

  public String arn() {
    return configuration().getEventSourceMappingArn();
  }

  public String region() {
    return Arn.split(arn()).orElseThrow().region();
  }

  public String account() {
    return Arn.split(arn()).orElseThrow().account();
  }

  public String sourceArn() {
    return configuration().getEventSourceArn();
  }

  /** Empty if the source is a stream. */
  public Optional<QueueName> queue() {
    return Arn.queue(sourceArn());
  }

  /** Empty if the source is a queue. */
  public Optional<StreamName> stream() {
    return streamOf(sourceArn());
  }

  /** The stream that an ARN names, or whose consumer it names. */
  public static Optional<StreamName> streamOf(String arn) {
    return StreamName.ofArn(arn).or(() -> ConsumerName.parse(arn).map(ConsumerName::stream));
  }

  /** Whether the source is a registered consumer of a stream. */
  boolean hasConsumer() {
    return ConsumerName.parse(sourceArn()).isPresent();
  }

  /** An ARN or a URL. */
  public String function() {
    return configuration().getFunctionArn();
  }

  /** An ARN, or empty. */
  public String failureDestination() {
    return configuration().getDestinationConfig().getOnFailure().getDestination();
  }

  public boolean isEnabled() {
    return configuration().getState().equals(ENABLED);
  }

  boolean reportsItemFailures() {
    return configuration().getFunctionResponseTypes().getValuesCount() > 0;
  }

  long windowMillis() {
    return 1_000L * configuration().getMaximumBatchingWindowInSeconds();
  }

  long timeoutMillis(long defaultMillis) {
    String seconds = definition.getTagsOrDefault(TIMEOUT_TAG, "");
    return seconds.isEmpty() ? defaultMillis : 1_000 * Long.parseLong(seconds);
  }

  Connector connector() {
    return new Connector("mapping", region(), account(), uuid());
  }
}
