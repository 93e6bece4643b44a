package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.state.limits.BroadcastLimits;
import io.tern.state.limits.DeliveryLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Broadcasts to a topic with many devices. {@code make measure NAME=broadcast} sets their number.
 */
@Tag("limits")
class WideTopicTest {
  private static final int DEVICES = Integer.getInteger("tern.broadcast.devices", 5_000);

  /** The first subscribers of a topic are in no list, and have their own retries. */
  private static final int UNLISTED = BroadcastLimits.SMALL_TOPIC;

  /** The most deliveries of one message that can be made and not yet committed. */
  private static final int IN_FLIGHT =
      BroadcastLimits.STEP_SUBSCRIBERS + DeliveryLimits.DESTINATION_CALLS + UNLISTED;

  private static final int REGISTERED_AT_ONCE = 25_000;
  private static final int CATALOGUE = 0;
  private static final int TOPIC_PARTITION = 1;

  private final PushLedger ledger = new PushLedger();
  private final PushGateway gateway = new PushGateway("127.0.0.1", 0, ledger);
  private final AtomicInteger messages = new AtomicInteger();

  @AfterEach
  void closeGateway() {
    gateway.close();
  }

  @Test
  void kills() {
    try (TernCluster cluster = start(3)) {
      DeviceTopic topic = newTopic(cluster);
      register(cluster, topic, UNLISTED, DEVICES);
      long firstTerm = term(cluster);
      long startNanos = System.nanoTime();
      // Without its answers the broadcast cannot end before a kill, however slow this thread is.
      ledger.answerUpTo(DEVICES / 3);
      int message = publish(cluster, topic, 1).getFirst();
      topic.subscribe(topic.createEndpoints(DEVICES, DEVICES + 1));
      ledger.awaitReached(message, DEVICES / 3 + 1);
      killLeader(cluster, TOPIC_PARTITION, 2 * DEVICES / 3);
      ledger.awaitReached(message, 2 * DEVICES / 3 + 1);
      killLeader(cluster, CATALOGUE, Integer.MAX_VALUE);
      ledger.awaitReached(message, DEVICES);
      await("no delivery waits").atMost(NumberedQueue.PATIENCE).until(() -> backlog(cluster) == 0);

      ledger.awaitExactly(message, DEVICES);
      // A node that returns may be given its partition back, which is another change of leader.
      long changes = Math.max(1, term(cluster) - firstTerm);
      System.out.printf(
          "  reached all in %.0f s, with %d duplicates and %d new terms%n",
          millisSince(startNanos) / 1e3, ledger.duplicates(message), changes);
      assertThat((long) ledger.duplicates(message)).isLessThanOrEqualTo(changes * IN_FLIGHT);
      ReplicaState.awaitSame(cluster, CATALOGUE, NumberedQueue.PATIENCE);
      ReplicaState.awaitSame(cluster, TOPIC_PARTITION, NumberedQueue.PATIENCE);
      cluster.nodes().forEach(node -> System.out.println("  " + ServerMemory.of(node)));
    }
  }

  @Test
  void costs() {
    try (TernCluster cluster = start(1)) {
      DeviceTopic topic = newTopic(cluster);
      register(cluster, topic, UNLISTED, DEVICES / 10);
      measure(cluster, topic, DEVICES / 10);
      register(cluster, topic, DEVICES / 10, DEVICES);
      measure(cluster, topic, DEVICES);
    }
  }

  @Test
  void outage() {
    try (TernCluster cluster = start(1)) {
      NodeProcess node = cluster.node(0);
      DeviceTopic topic = newTopic(cluster);
      register(cluster, topic, UNLISTED, DEVICES);
      List<Integer> waiting = publishWhileDown(cluster, topic, 5);
      long startNanos = System.nanoTime();
      ledger.refuse(_ -> false);
      waiting.forEach(message -> ledger.awaitExactly(message, DEVICES));
      System.out.printf(
          "  5 messages reached all %.0f s after the gateway returned%n",
          millisSince(startNanos) / 1e3);
      assertThat(waiting)
          .allSatisfy(
              message -> assertThat(ledger.duplicates(message)).isLessThanOrEqualTo(IN_FLIGHT));

      long heapBefore = ServerMemory.of(node).liveHeapBytes();
      long diskBefore = FileTrees.usedKibibytes(cluster.dataOf(node));
      List<Integer> paused = publishWhileDown(cluster, topic, 100);
      long heapKibibytes = (ServerMemory.of(node).liveHeapBytes() - heapBefore) >> 10;
      long diskKibibytes = FileTrees.usedKibibytes(cluster.dataOf(node)) - diskBefore;
      long backlog = backlog(cluster);
      System.out.printf(
          "  100 publishes added %,d KiB of heap, %,d KiB of disk and %,d waiting deliveries%n",
          heapKibibytes, diskKibibytes, backlog);
      assertThat(paused)
          .allSatisfy(
              message -> assertThat(ledger.refusedDevices(message)).isLessThan(2 * IN_FLIGHT));
      assertThat(backlog).isBetween(100L, 100L * IN_FLIGHT);
      // The margins are for Raft's cached and preallocated log, and for compactions.
      assertThat(heapKibibytes).isLessThan(32 << 10);
      assertThat(diskKibibytes).isLessThan((8 << 10) + diskBefore / 2);
    }
  }

  private TernCluster start(int nodes) {
    return TernCluster.start(
        gateway.usedBy(
            ClusterSpec.ofNodes("wide-topic", nodes).partitions(1).heap("512m").leavesAtOnce()));
  }

  private static DeviceTopic newTopic(TernCluster cluster) {
    DeviceTopic topic = new DeviceTopic(cluster);
    topic.subscribe(topic.createEndpoints(0, UNLISTED));
    return topic;
  }

  private static void register(TernCluster cluster, DeviceTopic topic, int from, int devices) {
    System.out.printf("Devices: %,d, nodes: %d%n", devices, cluster.nodes().size());
    for (int first = from; first < devices; first += REGISTERED_AT_ONCE) {
      int end = Math.min(devices, first + REGISTERED_AT_ONCE);
      Stopwatch creating = new Stopwatch(cluster);
      List<String> endpoints = topic.createEndpoints(first, end);
      String created = creating.cost(end - first);
      Stopwatch subscribing = new Stopwatch(cluster);
      topic.subscribe(endpoints);
      System.out.printf(
          "  up to %,d: CreatePlatformEndpoint %s; Subscribe %s%n",
          end, created, subscribing.cost(end - first));
    }
  }

  private void killLeader(TernCluster cluster, int partition, int answersAfterwards) {
    NodeProcess leader =
        await("partition " + partition + " has a leader")
            .atMost(NumberedQueue.PATIENCE)
            .until(
                () ->
                    cluster.nodes().stream()
                        .filter(node -> ReplicaState.at(node, partition).leads())
                        .toList(),
                leaders -> leaders.size() == 1)
            .getFirst();
    leader.kill();
    ledger.answerUpTo(answersAfterwards);
    System.out.printf(
        "  killed %s, the leader of partition %d%n", leader.address().nodeId(), partition);
    startAgain(leader);
  }

  private static void startAgain(NodeProcess node) {
    long startNanos = System.nanoTime();
    node.start();
    node.awaitReady();
    System.out.printf("  started in %.1f s%n", millisSince(startNanos) / 1e3);
  }

  private void measure(TernCluster cluster, DeviceTopic topic, int devices) {
    NodeProcess node = cluster.node(0);
    measureBroadcast(cluster, topic, devices);
    System.out.printf(
        "  %s, %,d MiB of disk%n",
        ServerMemory.of(node), FileTrees.usedKibibytes(cluster.dataOf(node)) >> 10);
    assertThat(node.metric("tern_index_bytes")).isLessThan(1 << 20);
    // The gateway refuses these, which would otherwise take eleven more broadcasts.
    var _ = publish(cluster, topic, 11);
    var _ = node.stop();
    startAgain(node);
    System.out.println("  after the start: " + ServerMemory.of(node));
  }

  /** Sends sign-in codes meanwhile, which share the connections to the gateway. */
  private void measureBroadcast(TernCluster cluster, DeviceTopic topic, int devices) {
    List<Double> codeMillis = new CopyOnWriteArrayList<>();
    int message = messages.getAndIncrement();
    ledger.refuse(other -> other != message);
    try (SnsClient sns = SnsSdkClient.once(cluster.endpoints().getFirst());
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      var _ = sendCode(sns);
      Stopwatch whole = new Stopwatch(cluster);
      sns.publish(r -> r.topicArn(topic.arn()).message(PushGateway.text(message)));
      Future<?> codes =
          timer.scheduleWithFixedDelay(
              () -> codeMillis.add(sendCode(sns)), 0, 250, TimeUnit.MILLISECONDS);
      ledger.awaitReached(message, devices / 2);
      Stopwatch secondHalf = new Stopwatch(cluster);
      int left = devices - ledger.reached(message);
      ledger.awaitExactly(message, devices);
      System.out.printf(
          "  deliveries: %s; second half: %s%n", whole.cost(devices), secondHalf.cost(left));
      await().atMost(NumberedQueue.PATIENCE).until(() -> codes.isDone() || !codeMillis.isEmpty());
      if (codes.isDone()) {
        throw new AssertionError("a direct publish failed", codes.exceptionNow());
      }
    }
    printLatency("direct publish, until its delivery", codeMillis);
    assertThat(ledger.duplicates(message)).isLessThanOrEqualTo(IN_FLIGHT);
  }

  /** Returns the milliseconds until the gateway had it. */
  private double sendCode(SnsClient sns) {
    int code = messages.getAndIncrement();
    long startNanos = System.nanoTime();
    sns.publish(r -> r.phoneNumber("+15550100").message(PushGateway.text(code)));
    ledger.textMessage(code).orTimeout(2, TimeUnit.MINUTES).join();
    return millisSince(startNanos);
  }

  /** Returns when each broadcast has paused and tried again. */
  private List<Integer> publishWhileDown(TernCluster cluster, DeviceTopic topic, int count) {
    ledger.refuse(_ -> true);
    List<Integer> published = publish(cluster, topic, count);
    await("each broadcast has tried again")
        .atMost(NumberedQueue.PATIENCE)
        .until(() ->
            published.stream().allMatch(message -> ledger.highestRetried(message) >= UNLISTED));
    return published;
  }

  private List<Integer> publish(TernCluster cluster, DeviceTopic topic, int count) {
    List<Integer> published = Stream.generate(messages::getAndIncrement).limit(count).toList();
    List<Double> millis = new ArrayList<>();
    try (SnsClient sns = SnsSdkClient.once(cluster.endpoints().getFirst())) {
      // Opens the connection and loads the SDK's classes.
      sns.getTopicAttributes(r -> r.topicArn(topic.arn()));
      for (int message : published) {
        long startNanos = System.nanoTime();
        sns.publish(r -> r.topicArn(topic.arn()).message(PushGateway.text(message)));
        millis.add(millisSince(startNanos));
      }
    }
    printLatency("Publish", millis);
    return published;
  }

  private static void printLatency(String call, List<Double> millis) {
    List<Double> sorted = millis.stream().sorted().toList();
    System.out.printf(
        "  %s: shortest %.1f ms, median %.1f ms, longest %.1f ms of %d%n",
        call, sorted.getFirst(), sorted.get(sorted.size() / 2), sorted.getLast(), sorted.size());
  }

  private static long term(TernCluster cluster) {
    return values(cluster, "tern_raft_term.*partition=\"" + TOPIC_PARTITION + "\".*")
        .max()
        .orElseThrow();
  }

  private static long backlog(TernCluster cluster) {
    return values(cluster, "sns_delivery_backlog.*").sum();
  }

  private static LongStream values(TernCluster cluster, String series) {
    return cluster.nodes().stream()
        .flatMap(node -> node.metrics().lines())
        .filter(Pattern.compile(series).asMatchPredicate())
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
  }

  private static double millisSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e6;
  }

  /** Measures the elapsed time, and the CPU time of all nodes together. */
  private record Stopwatch(TernCluster cluster, long startNanos, long startCpuNanos) {
    Stopwatch(TernCluster cluster) {
      this(cluster, System.nanoTime(), cpuNanos(cluster));
    }

    String cost(int operations) {
      return "%,.0f a second, %.0f us of CPU each"
          .formatted(
              operations * 1e3 / millisSince(startNanos),
              (cpuNanos(cluster) - startCpuNanos) / 1e3 / operations);
    }

    private static long cpuNanos(TernCluster cluster) {
      return cluster.nodes().stream()
          .map(node -> ProcessHandle.of(node.pid()).orElseThrow().info())
          .mapToLong(process -> process.totalCpuDuration().orElseThrow().toNanos())
          .sum();
    }
  }
}
