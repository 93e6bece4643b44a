package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.client.TernClient;
import io.tern.proto.sns.CreateTopicRequest;
import io.tern.proto.sns.PublishRequest;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sns.SubscribeRequest;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.CreateQueueResult;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.ReceiveMessageRequest;
import io.tern.proto.sqs.SendMessageRequest;
import io.tern.proto.sqs.SqsGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** Gives many queues a long past: an old backlog that nobody reads, or many receive attempts. */
final class QueuePasts {
  static final Duration RETENTION = Duration.ofDays(14);

  private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:news";
  private static final String VISIBLE = "ApproximateNumberOfMessages";

  private QueuePasts() {}

  /** Returns the URLs of new queues, each of which gets what {@link #publish} sends. */
  static List<String> createSubscribers(TernClient client, int count) {
    client.call(
        SnsGrpc.getCreateTopicMethod(), CreateTopicRequest.newBuilder().setName("news").build());
    List<String> urls =
        create(client, count, "", Map.of("MessageRetentionPeriod", "" + RETENTION.toSeconds()));
    var _ =
        BulkCalls.all(
            client,
            SnsGrpc.getSubscribeMethod(),
            IntStream.range(0, count)
                .mapToObj(number ->
                    SubscribeRequest.newBuilder()
                        .setTopicArn(TOPIC)
                        .setProtocol("sqs")
                        .setEndpoint("arn:aws:sqs:us-east-1:000000000000:queue-" + number)
                        .build()));
    return urls;
  }

  static void publish(TernClient client) {
    client.call(
        SnsGrpc.getPublishMethod(),
        PublishRequest.newBuilder().setTopicArn(TOPIC).setMessage("news").build());
  }

  /** Returns the URLs of new FIFO queues with that many messages, which come back at once. */
  static List<String> createFifoQueues(TernClient client, int count, int messages) {
    List<String> urls =
        create(client, count, ".fifo", Map.of("FifoQueue", "true", "VisibilityTimeout", "0"));
    var _ =
        BulkCalls.all(
            client,
            SqsGrpc.getSendMessageMethod(),
            IntStream.range(0, count * messages)
                .mapToObj(number ->
                    SendMessageRequest.newBuilder()
                        .setQueueUrl(urls.get(number % count))
                        .setMessageBody("order")
                        .setMessageGroupId("group-" + number)
                        .setMessageDeduplicationId("id-" + number)
                        .build()));
    return urls;
  }

  /** Receives a message from each queue so many times, always with a new attempt ID. */
  static void receive(TernClient client, List<String> urls, int times) {
    assertThat(
            BulkCalls.all(
                client,
                SqsGrpc.getReceiveMessageMethod(),
                IntStream.range(0, urls.size() * times)
                    .mapToObj(number ->
                        ReceiveMessageRequest.newBuilder()
                            .setQueueUrl(urls.get(number % urls.size()))
                            .setWaitTimeSeconds(20)
                            .setReceiveRequestAttemptId(UUID.randomUUID().toString())
                            .build())))
        .allMatch(result -> result.getMessagesCount() == 1);
  }

  /** The different numbers of visible messages that the queues have. */
  static List<Integer> sizes(TernClient client, List<String> urls) {
    return BulkCalls.all(
            client,
            SqsGrpc.getGetQueueAttributesMethod(),
            urls.stream()
                .map(url ->
                    GetQueueAttributesRequest.newBuilder()
                        .setQueueUrl(url)
                        .addAttributeNames(VISIBLE)
                        .build()))
        .stream()
        .map(result -> Integer.valueOf(result.getAttributesOrThrow(VISIBLE)))
        .distinct()
        .toList();
  }

  private static List<String> create(
      TernClient client, int count, String suffix, Map<String, String> attributes) {
    return BulkCalls.all(
            client,
            SqsGrpc.getCreateQueueMethod(),
            IntStream.range(0, count)
                .mapToObj(number ->
                    CreateQueueRequest.newBuilder()
                        .setQueueName("queue-" + number + suffix)
                        .putAllAttributes(attributes)
                        .build()))
        .stream()
        .map(CreateQueueResult::getQueueUrl)
        .toList();
  }
}
