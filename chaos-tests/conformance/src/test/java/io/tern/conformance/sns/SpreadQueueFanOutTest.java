package io.tern.conformance.sns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.model.PublishBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;

/** What topics publish reaches queues that are spread over several partitions. */
@OnEachDeployment
class SpreadQueueFanOutTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int GROUPS = 8;
  private static final int EACH = 5;

  private final Deployment service;
  private final Sns sns;

  SpreadQueueFanOutTest(Deployment service) {
    this.service = service;
    this.sns = Sns.of(service);
  }

  @Test
  void everyMessageComesOnce() {
    String topic = sns.newTopic("spread");
    String queue = queue("spread", Map.of("TernPartitions", "2"));
    sns.subscribe(topic, queue, Map.of("RawMessageDelivery", "true"));
    List<String> published = IntStream.range(0, 40).mapToObj(i -> "m" + i).toList();
    published.forEach(body -> sns.client().publish(r -> r.topicArn(topic).message(body)));
    assertThat(receive(queue, published.size()))
        .extracting(Message::body)
        .containsExactlyInAnyOrderElementsOf(published);
  }

  @Test
  void everyGroupKeepsItsOrder() {
    String topic = sns.newFifoTopic("spread", Map.of());
    String queue =
        queue(
            "spread.fifo",
            Map.of(
                "TernPartitions",
                "2",
                "FifoQueue",
                "true",
                "DeduplicationScope",
                "messageGroup",
                "FifoThroughputLimit",
                "perMessageGroupId"));
    sns.subscribe(topic, queue, Map.of("RawMessageDelivery", "true"));
    for (int i = 0; i < EACH; i++) {
      String number = Integer.toString(i);
      sns.client()
          .publishBatch(r ->
              r.topicArn(topic)
                  .publishBatchRequestEntries(
                      IntStream.range(0, GROUPS).mapToObj(group -> entry(group, number)).toList()));
    }
    Map<String, List<String>> groups = new HashMap<>();
    for (Message message : receive(queue, GROUPS * EACH)) {
      groups
          .computeIfAbsent(
              message.attributesAsStrings().get("MessageGroupId"), _ -> new ArrayList<>())
          .add(message.body());
    }
    assertThat(groups).hasSize(GROUPS);
    assertThat(groups.values())
        .allSatisfy(bodies -> assertThat(bodies).containsExactly("0", "1", "2", "3", "4"));
  }

  private static PublishBatchRequestEntry entry(int group, String body) {
    return PublishBatchRequestEntry.builder()
        .id("e" + group)
        .message(body)
        .messageGroupId("g" + group)
        .messageDeduplicationId(group + "-" + body)
        .build();
  }

  private String queue(String label, Map<String, String> attributes) {
    String name = service.newName("topic") + "-" + label;
    return service
        .sqs()
        .createQueue(r -> r.queueName(name).attributesWithStrings(attributes))
        .queueUrl();
  }

  /** Receives and deletes until there are so many, and finds no more then. */
  private List<Message> receive(String queue, int count) {
    List<Message> all = new ArrayList<>();
    await().atMost(PATIENCE).until(() -> all.addAll(some(queue, 1)) && all.size() >= count);
    all.addAll(some(queue, 0));
    return all;
  }

  private List<Message> some(String queue, int waitSeconds) {
    List<Message> some =
        service
            .sqs()
            .receiveMessage(r ->
                r.queueUrl(queue)
                    .maxNumberOfMessages(10)
                    .waitTimeSeconds(waitSeconds)
                    .messageSystemAttributeNamesWithStrings("All"))
            .messages();
    some.forEach(message ->
        service.sqs().deleteMessage(r -> r.queueUrl(queue).receiptHandle(message.receiptHandle())));
    return some;
  }
}
