package io.tern.conformance.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Streams of messages into and out of queues that are spread over several partitions. */
@OnEachDeployment
class SpreadStreamsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int GROUPS = 8;
  private static final int EACH = 10;

  private final Deployment service;

  SpreadStreamsTest(Deployment service) {
    this.service = service;
  }

  @Test
  void oneStreamGetsTheMessagesOfAllParts() throws Exception {
    String url = queue("spread", Map.of("TernPartitions", "2"));
    List<String> sent = IntStream.range(0, 50).mapToObj(i -> "m" + i).toList();
    ProduceClient producer = new ProduceClient(service.grpc(), url);
    for (int batch = 0; batch < sent.size(); batch++) {
      producer.send(batch + 1, List.of(ProduceClient.message(sent.get(batch))));
    }
    for (int batch = 0; batch < sent.size(); batch++) {
      assertThat(producer.results(batch + 1)).singleElement().matches(result -> !result.hasError());
    }
    producer.halfClose();
    producer.awaitEnd();
    assertThat(consume(url, sent.size())).containsExactlyInAnyOrderElementsOf(sent);
  }

  @Test
  void groupsKeepTheirOrder() throws Exception {
    String url =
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
    ProduceClient producer = new ProduceClient(service.grpc(), url);
    for (int i = 0; i < EACH; i++) {
      int number = i;
      producer.send(
          i + 1,
          IntStream.range(0, GROUPS)
              .mapToObj(
                  group -> ProduceClient.message("g" + group, "d" + number, group + ":" + number))
              .toList());
    }
    for (int i = 0; i < EACH; i++) {
      assertThat(producer.results(i + 1)).hasSize(GROUPS).allMatch(result -> !result.hasError());
    }
    producer.halfClose();
    producer.awaitEnd();
    List<String> consumed = consume(url, GROUPS * EACH);
    for (int group = 0; group < GROUPS; group++) {
      String prefix = group + ":";
      assertThat(consumed.stream().filter(body -> body.startsWith(prefix)))
          .containsExactlyElementsOf(
              IntStream.range(0, EACH).mapToObj(number -> prefix + number).toList());
    }
  }

  private String queue(String label, Map<String, String> attributes) {
    String name = service.newName("stream") + "-" + label;
    return service
        .sqs()
        .createQueue(r -> r.queueName(name).attributesWithStrings(attributes))
        .queueUrl();
  }

  /** All that there is, acknowledged as it comes. */
  private List<String> consume(String url, int count) throws Exception {
    ConsumeClient consumer = ConsumeClient.open(service.grpc(), ConsumeClient.queue(url).build());
    consumer.handle(delivery -> consumer.acknowledge(delivery.getDelivery())).credit(2 * count);
    await().atMost(PATIENCE).until(() -> consumer.done().size() >= count);
    consumer.halfClose();
    consumer.awaitEnd();
    return consumer.bodies();
  }
}
