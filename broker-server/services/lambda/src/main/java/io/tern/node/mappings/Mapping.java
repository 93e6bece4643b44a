package io.tern.node.mappings;

import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.Permission;
import io.tern.node.kinesis.ConsumerName;
import io.tern.node.metrics.Connector;
import io.tern.node.outbound.WebAddress;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.service.ResourceType;
import io.tern.node.streams.StreamName;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.mappings.MappingDefinition;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** One revision of an event source mapping. */
public record Mapping(MappingDefinition definition) implements Definition {
  public static final String ENABLED = "Enabled";
  public static final String DISABLED = "Disabled";

  public static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::Lambda::EventSourceMapping",
          "event source mapping",
          "lambda",
          "event-source-mapping:",
          "lambda:ListEventSourceMappings",
          "lambda:GetEventSourceMapping");

  /** The tag that says how long a call may take. On AWS this is a setting of the function. */
  public static final String TIMEOUT_TAG = "tern:timeout-seconds";

  public EventSourceMappingConfiguration configuration() {
    return definition.getConfiguration();
  }

  @Override
  public Map<String, String> tags() {
    return definition.getTagsMap();
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    return Definition.attributesOf(definition, id());
  }

  @Override
  public long id() {
    return definition.getId();
  }

  public String uuid() {
    return configuration().getUuid();
  }

  @Override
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

  /** The actions with which a client would read its source. The first one returns the data. */
  public List<String> readActions() {
    if (queue().isPresent()) {
      return List.of("sqs:ReceiveMessage", "sqs:DeleteMessage");
    }
    return hasConsumer()
        ? List.of("kinesis:SubscribeToShard")
        : List.of("kinesis:GetRecords", "kinesis:GetShardIterator");
  }

  /** All that it needs permissions for. */
  public ConnectorNeeds needs() {
    List<Permission> needed = new ArrayList<>();
    readActions().forEach(action -> needed.add(Permission.of(action, sourceArn())));
    needed.add(Permission.of(Permission.INVOKE, function()).implied());
    String destination = failureDestination();
    Arn bucket = Arn.parse("s3", destination).orElse(null);
    if (bucket != null) {
      String objects =
          "arn:%s:s3:::%s/aws/lambda/%s/*".formatted(bucket.partition(), bucket.resource(), uuid());
      needed.add(Permission.of(Permission.PUT_OBJECT, objects));
    } else if (Arn.queue(destination).isPresent()) {
      needed.add(Permission.of("sqs:SendMessage", destination));
    } else if (Arn.topic(destination).isPresent()) {
      needed.add(Permission.of("sns:Publish", destination));
    }
    return new ConnectorNeeds(arn(), definition.getGrant(), List.of(), needed);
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

  /** For log lines. The path of a URL may be a secret. */
  String logFields() {
    return "source=" + sourceArn() + " function=" + WebAddress.withoutPath(function());
  }
}
