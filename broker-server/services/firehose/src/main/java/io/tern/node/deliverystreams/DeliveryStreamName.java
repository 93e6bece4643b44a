package io.tern.node.deliverystreams;

import io.tern.node.api.Caller;
import io.tern.node.service.DefinitionName;
import io.tern.node.service.ResourceType;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Optional;

/** What a delivery stream is called. Each account has its own in each region. */
public record DeliveryStreamName(String region, String account, String name)
    implements DefinitionName {
  public static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::KinesisFirehose::DeliveryStream",
          "delivery stream",
          "firehose",
          "deliverystream/",
          "firehose:ListDeliveryStreams",
          "firehose:DescribeDeliveryStream");

  public static DeliveryStreamName of(Caller caller, String name) {
    return new DeliveryStreamName(caller.region(), caller.account(), name);
  }

  /** Empty if the text is not the ARN of a delivery stream. */
  public static Optional<DeliveryStreamName> ofArn(String text) {
    return TYPE.parse(
        text, (arn, name) -> new DeliveryStreamName(arn.region(), arn.account(), name));
  }

  static DeliveryStreamName of(ResourceKey key) {
    return new DeliveryStreamName(key.region(), key.account(), ServiceDefinitions.name(key));
  }

  @Override
  public ResourceKey key() {
    return ServiceDefinitions.key(DeliveryStreamDirectory.STORAGE.number(), region, account, name);
  }

  @Override
  public String arn() {
    return TYPE.arn(region, account, name);
  }

  /** Like AWS's, it does not repeat the name. */
  @Override
  public TernException notFound() {
    return FirehoseError.NOT_FOUND.with("Firehose under account " + account + " not found.");
  }

  @Override
  public TernException alreadyExists() {
    return FirehoseError.IN_USE.with(
        "Firehose %s under accountId %s already exists".formatted(name, account));
  }
}
