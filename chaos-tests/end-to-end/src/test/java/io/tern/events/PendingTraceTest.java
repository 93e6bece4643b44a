package io.tern.events;

import static io.tern.events.EventClients.arn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traces of events among many pages of pending deliveries, and of what test mode records. */
@Tag("connectors")
class PendingTraceTest {
  @Test
  void anEventIsFoundInEachBacklogAndAfterItsDelivery() {
    try (TimedNode node = new TimedNode(ClusterSpec.ofNodes("pending-trace", 1).partitions(1))) {
      CompletableFuture<Void> released = node.hold("slow");
      for (String rule : List.of("one", "two", "three")) {
        node.tern(
            "bus", "put-rule", rule, "{\"source\":[\"till\"]}", arn("lambda", "function:slow"));
      }
      String detail = "{\"text\":\"" + "x".repeat(20_000) + "\"}";
      List<String> ids =
          IntStream.range(0, 60).mapToObj(_ -> node.aws.put("till", detail).eventId()).toList();
      try {
        ids.forEach(id -> awaitState(node, id, "waiting"));
      } finally {
        released.complete(null);
      }
      awaitState(node, ids.getLast(), "delivered");
    }
  }

  private static void awaitState(TimedNode node, String id, String state) {
    await()
        .atMost(EventClients.WITHIN)
        .pollDelay(Duration.ZERO)
        .untilAsserted(() ->
            assertThat(node.tern("trace", id).lines())
                .filteredOn(line -> line.matches("function:slow +" + state + " +rule .*"))
                .hasSize(3));
  }
}
