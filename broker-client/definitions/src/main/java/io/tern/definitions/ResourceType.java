package io.tern.definitions;

import com.google.common.collect.ImmutableList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The CloudFormation resource types that Tern creates, with the properties that it applies. */
enum ResourceType {
  QUEUE("AWS::SQS::Queue", Attributes.OF_QUEUES, "QueueName", "Tags"),
  QUEUE_POLICY("AWS::SQS::QueuePolicy", List.of(), "Queues", "PolicyDocument"),
  QUEUE_INLINE_POLICY("AWS::SQS::QueueInlinePolicy", List.of(), "Queue", "PolicyDocument"),
  TOPIC("AWS::SNS::Topic", Attributes.OF_TOPICS, "TopicName", "Tags", "Subscription"),
  SUBSCRIPTION(
      "AWS::SNS::Subscription",
      Attributes.OF_SUBSCRIPTIONS,
      "TopicArn",
      "Protocol",
      "Endpoint",
      "Region"),
  TOPIC_POLICY("AWS::SNS::TopicPolicy", List.of(), "Topics", "PolicyDocument"),
  TOPIC_INLINE_POLICY("AWS::SNS::TopicInlinePolicy", List.of(), "TopicArn", "PolicyDocument"),
  STREAM(
      "AWS::Kinesis::Stream",
      List.of(),
      "Name",
      "ShardCount",
      "StreamModeDetails",
      "RetentionPeriodHours",
      "MaxRecordSizeInKiB",
      "Tags"),
  STREAM_CONSUMER("AWS::Kinesis::StreamConsumer", List.of(), "ConsumerName", "StreamARN"),
  STREAM_POLICY("AWS::Kinesis::ResourcePolicy", List.of(), "ResourceArn", "ResourcePolicy");

  private final String text;
  private final ImmutableList<String> attributes;
  private final ImmutableList<String> properties;

  ResourceType(String text, List<String> attributes, String... others) {
    this.text = text;
    this.attributes = ImmutableList.copyOf(attributes);
    this.properties = ImmutableList.<String>builder().addAll(attributes).add(others).build();
  }

  static Optional<ResourceType> of(Element resource) {
    String given = resource.require("Type", "resource " + resource.name()).text().strip();
    return Arrays.stream(values()).filter(type -> type.text.equalsIgnoreCase(given)).findFirst();
  }

  /** The properties that are attributes of the same name in the API. */
  List<String> attributes() {
    return attributes;
  }

  List<String> properties() {
    return properties;
  }
}
