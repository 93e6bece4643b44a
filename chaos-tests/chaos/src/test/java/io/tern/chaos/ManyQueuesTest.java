package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.client.TernClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real node's heap does not depend on the past of its queues, in the machine or anywhere else.
 * {@code make measure NAME=many-queues} sets the size.
 */
@Tag("system")
@Tag("limits")
class ManyQueuesTest {
  private static final int QUEUES = Integer.getInteger("tern.many.queues", 400);
  private static final int MESSAGES = Integer.getInteger("tern.many.messages", 50);
  private static final int RECEIVES = Integer.getInteger("tern.many.receives", 1_000);
  private static final int RECEIVES_AT_ONCE = 100;

  /**
   * The caches of index rows, recent messages, statistics and log entries fill up to their limits.
   */
  private static final long CACHE_BYTES = 56L << 20;

  @Test
  void oldBacklogsAndReceiveAttemptsStayOutOfTheHeap() {
    ClusterSpec spec =
        ClusterSpec.ofNodes("many-queues", 1).partitions(1).heap("256m").withFlags("--test-mode");
    try (TernCluster cluster = TernCluster.start(spec);
        TernClient client = ClusterClients.PLAIN.tern(cluster.grpcTargets());
        OtherQueue other = new OtherQueue(cluster.node(0))) {
      NodeProcess node = cluster.node(0);
      List<String> unread = QueuePasts.createSubscribers(client, QUEUES);
      long firstHeapBytes = heapBytes(node, "new");
      for (int i = 0; i < MESSAGES; i++) {
        other.between(() -> advance(node, QueuePasts.RETENTION.dividedBy(MESSAGES)));
        QueuePasts.publish(client);
      }
      assertThat(heapBytes(node, "with backlogs")).isLessThan(firstHeapBytes + CACHE_BYTES);
      assertThat(QueuePasts.sizes(client, unread)).containsExactly(MESSAGES);

      List<String> fifo = QueuePasts.createFifoQueues(client, QUEUES / 20, 20);
      for (int i = 0; i < RECEIVES; i += RECEIVES_AT_ONCE) {
        QueuePasts.receive(client, fifo, RECEIVES_AT_ONCE);
      }
      assertThat(heapBytes(node, "after the receives")).isLessThan(firstHeapBytes + CACHE_BYTES);
      assertThat(node.metric("tern_index_bytes")).isLessThan(6_000.0 * QUEUES);

      other.between(() -> advance(node, QueuePasts.RETENTION.plusDays(1)));
      await("the backlogs expire")
          .atMost(NumberedQueue.PATIENCE)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> QueuePasts.sizes(client, unread).equals(List.of(0)));
      assertThat(heapBytes(node, "after the expiry")).isLessThan(firstHeapBytes + CACHE_BYTES);
    }
  }

  private static long heapBytes(NodeProcess node, String when) {
    ServerMemory memory = ServerMemory.of(node);
    System.out.printf(
        "%tT %s: %s, index %,.0f bytes%n",
        System.currentTimeMillis(), when, memory, node.metric("tern_index_bytes"));
    return memory.liveHeapBytes();
  }

  private static void advance(NodeProcess node, Duration by) {
    URI control =
        node.address().endpoint().resolve("/_tern/clock/advance?by=" + by.toSeconds() + "s");
    HttpRequest request =
        HttpRequest.newBuilder(control)
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }
  }
}
