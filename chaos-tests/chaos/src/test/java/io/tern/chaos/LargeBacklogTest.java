package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Only the disk limits a backlog of any kind. Another queue of its partition works meanwhile, and
 * after a kill each message arrives once and in order. {@code make measure NAME=backlog} sets the
 * size.
 */
@Tag("system")
class LargeBacklogTest {
  private static final String MESSAGES = "tern.backlog.messages";
  private static final String HEAP = System.getProperty("tern.backlog.heap", "256m");

  /** Some figures take further starts and waits, which a suite does without. */
  private static final boolean MEASURES = Boolean.getBoolean("tern.backlog.measures");

  @TempDir private Path folder = Path.of("");

  @Test
  void aBacklogBeyondTheCacheSurvivesAKill() {
    ClusterSpec spec =
        spec(1).withFlags(ClusterSpec.TINY_INDEX_CACHE).snapshotLogBytes(NewCheckpoints.LOG_BYTES);
    try (TernCluster cluster = TernCluster.start(spec)) {
      NumberedQueue queue = new NumberedQueue(cluster, "backlog.fifo", 700, NumberedQueue.FIFO);
      queue.send(1_000);
      await()
          .atMost(NumberedQueue.PATIENCE)
          .until(() ->
              cluster.node(0).metric("tern_index_bytes") < 200_000
                  && cluster.node(0).metric(OtherQueue.PAUSE) > 0);
      NewCheckpoints.force(cluster, cluster.nodes());
      queue.send(1_000);
      cluster.node(0).kill();
      start(cluster.node(0), "after a kill", "");
      queue.repeatRecentSends();
      queue.drain(0);
    }
  }

  @Test
  @Tag("limits")
  void fifo() {
    try (TernCluster cluster = startNode("FIFO groups")) {
      int groups = size(170_000);
      NumberedQueue queue = new NumberedQueue(cluster, "backlog.fifo", groups, NumberedQueue.FIFO);
      fillAndKill(cluster.node(0), queue, () -> sendToGroups(queue, groups));
      queue.repeatRecentSends();
      measure("drained", cluster.node(0), queue, () -> queue.drain(0));
    }
  }

  @Test
  @Tag("limits")
  void fair() {
    try (TernCluster cluster = startNode("Groups of a fair queue")) {
      int groups = size(190_000);
      NumberedQueue queue = new NumberedQueue(cluster, "backlog", groups, Map.of());
      fillAndKill(cluster.node(0), queue, () -> sendToGroups(queue, groups));
      measure("drained", cluster.node(0), queue, () -> queue.drain(0));
    }
  }

  @Test
  @Tag("limits")
  void delayed() {
    Path agent = folder.resolve(MutantJar.write(Mutation.SKIPPED_TIME, folder));
    try (TernCluster cluster = startNode("Delayed messages")) {
      NumberedQueue queue =
          new NumberedQueue(
              cluster, "backlog", NumberedQueue.NO_GROUPS, Map.of("DelaySeconds", "900"));
      fillAndKill(cluster.node(0), queue, () -> queue.send(size(570_000)));
      var _ = cluster.node(0).stop();
      start(cluster.node(0), "with all messages due", "-javaagent:" + agent);
      measure("drained", cluster.node(0), queue, () -> queue.drain(0));
    }
  }

  @Test
  @Tag("limits")
  void receivedBefore() {
    try (TernCluster cluster = startNode("Messages that were received before")) {
      int count = size(130_000);
      NumberedQueue queue = new NumberedQueue(cluster, "backlog.fifo", count, NumberedQueue.FIFO);
      fillAndKill(
          cluster.node(0),
          queue,
          () -> {
            queue.send(count);
            queue.rejectEach();
          });
      measure("drained", cluster.node(0), queue, () -> queue.drain(1));
    }
  }

  @Test
  @Tag("limits")
  void deadLetters() {
    try (TernCluster cluster = startNode("Dead letters")) {
      NumberedQueue queue =
          new NumberedQueue(cluster, "backlog", NumberedQueue.NO_GROUPS, Map.of());
      fillAndKill(cluster.node(0), queue, () -> queue.sendAsDeadLetters(size(370_000)));
      measure("drained", cluster.node(0), queue, () -> queue.drain(1));
    }
  }

  /** Compactions rewrite a large message about once, also beside another queue. */
  @Test
  @Tag("limits")
  void largeMessages() throws IOException {
    int megabytes = size(1_000_000) / 2_500;
    try (TernCluster cluster = startNode("Messages of 100 kB");
        SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst());
        OtherQueue other = new OtherQueue(cluster.node(0))) {
      String url = sqs.createQueue(r -> r.queueName("backlog")).queueUrl();
      IntStream.range(0, megabytes).parallel().forEach(_ -> Backlog.sendMegabyte(sqs, url));
      double times = writtenBytes(cluster.node(0), "") / 1e6 / megabytes;
      System.out.printf(
          "  %,d MB were written %.2f times, longest pause %.0f ms%n",
          megabytes, times, other.longestPauseMillis());
      assertThat(writtenBytes(cluster.node(0), "rocksdb:low"))
          .as("bytes of compactions")
          .isLessThan(2_000_000L * megabytes);
    }
  }

  /** What the threads whose names begin so have written, as Linux counts it. */
  private static long writtenBytes(NodeProcess node, String name) throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + node.pid(), "task"))) {
      return threads
          .filter(thread -> lines(thread.resolve("comm")).anyMatch(line -> line.startsWith(name)))
          .flatMap(thread -> lines(thread.resolve("io")))
          .filter(line -> line.startsWith("write_bytes: "))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
          .sum();
    }
  }

  private static Stream<String> lines(Path ofThread) {
    try {
      return Files.readAllLines(ofThread).stream();
    } catch (IOException threadHasEnded) {
      return Stream.of();
    }
  }

  @Test
  @Tag("limits")
  void fifoWithAFollowerThatCatchesUp() {
    System.out.println("FIFO groups on three nodes");
    ClusterSpec spec = MEASURES ? spec(3) : spec(3).snapshotLogBytes(4 << 20);
    try (TernCluster cluster = TernCluster.start(spec)) {
      int groups = size(170_000);
      NumberedQueue queue = new NumberedQueue(cluster, "backlog.fifo", groups, NumberedQueue.FIFO);
      NodeProcess follower = cluster.node(ReplicaState.at(cluster.node(1), 1).leads() ? 2 : 1);
      CheckpointFetch.force(
          cluster,
          follower,
          () -> measure("filled", cluster.node(0), queue, () -> sendToGroups(queue, groups)));

      cluster.nodes().forEach(NodeProcess::kill);
      cluster.nodes().forEach(NodeProcess::start);
      cluster.nodes().forEach(NodeProcess::awaitReady);
      queue.repeatRecentSends();
      queue.drain(0);
      // The follower has decided every receive from the rows that it fetched.
      ReplicaState.awaitSame(cluster, 1, NumberedQueue.PATIENCE);
    }
  }

  /** The sizes of the suite are just beyond what an index in 256 MB of heap would hold. */
  private static int size(int inTheSuite) {
    return Integer.getInteger(MESSAGES, inTheSuite);
  }

  /** The oldest groups get a second message, which must find them on disk. */
  private static void sendToGroups(NumberedQueue queue, int groups) {
    queue.send(groups + groups / 100);
  }

  private static ClusterSpec spec(int nodes) {
    return ClusterSpec.ofNodes("large-backlog", nodes).partitions(1).heap(HEAP).leavesAtOnce();
  }

  private static TernCluster startNode(String title) {
    System.out.println(title);
    TernCluster cluster = TernCluster.start(spec(1));
    measureCleanStart(cluster.node(0), "empty");
    return cluster;
  }

  private static void fillAndKill(NodeProcess node, NumberedQueue queue, Runnable fill) {
    measure("filled", node, queue, fill);
    // A new cluster keeps the deduplication IDs of its first moments in the heap.
    assertThat(node.metric("tern_index_bytes")).isLessThan(8 << 20);
    System.out.println("  " + ServerMemory.of(node));
    node.kill();
    start(node, "after a kill", "");
    measureCleanStart(node, "after a stop");
    queue.awaitSize();
  }

  private static void measureCleanStart(NodeProcess node, String state) {
    if (MEASURES) {
      var _ = node.stop();
      start(node, state, "");
    }
  }

  private static void start(NodeProcess node, String state, String javaOptions) {
    long startNanos = System.nanoTime();
    node.startWith(javaOptions);
    node.awaitReady();
    System.out.printf("  started %s in %.1f s%n", state, secondsSince(startNanos));
  }

  /** Does the work while a client that never retries uses another queue. */
  private static void measure(String verb, NodeProcess node, NumberedQueue queue, Runnable work) {
    try (OtherQueue other = new OtherQueue(node)) {
      long startNanos = System.nanoTime();
      work.run();
      double seconds = secondsSince(startNanos);
      if (MEASURES) {
        await("the metrics are read again")
            .until(() -> secondsSince(startNanos) > seconds + Limits.METERS_MILLIS / 1e3 + 1);
      }
      System.out.printf(
          "  %s: %,d messages, %,.0f a second, longest pause %.0f ms%n",
          verb, queue.sent(), queue.sent() / seconds, other.longestPauseMillis());
    }
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
