package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import io.tern.client.TernClient;
import io.tern.client.TernClientException;
import io.tern.commandline.Archiver;
import io.tern.commandline.Tern;
import io.tern.proto.console.PlacedPart.State;
import io.tern.proto.messaging.LocateRequest;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.setup.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Standard queues move on real nodes, by command and by themselves, and keep their messages. */
@Tag("alone")
@Tag("cluster")
class QueueMovesTest {
  /** The calm period lasts 15 seconds. */
  private static final String FAST_PLANNER = "-Dtern.test.plannerSpeed=20";

  /** The number of shared partitions depends on the cores. */
  private static final String TWO_CORES = "-XX:ActiveProcessorCount=2";

  /** The state of the new part after each step of a move. */
  private static final List<State> STATES = List.of(State.IDLE, State.CLOSED, State.OPEN);

  /** A queue for each of those steps. */
  private static final List<String> STEPS = List.of("installed", "shown", "opened");

  private static final int TARGET = 2;
  private static final int SENDERS = 16;

  @TempDir private Path folder = Path.of("");
  private final Tern tern = new Tern(Map.of());

  /** The acknowledged bodies of each queue. */
  private final Map<String, List<String>> sent = new HashMap<>();

  /** For some queues, the handle of a message that was received before any move. */
  private final Map<String, String> receipts = new HashMap<>();

  @Test
  void everyStepOfAMoveSurvivesABackupAReplayAndNewLeaders() throws IOException {
    String archive = folder.resolve("archive").toString();
    String backup = folder.resolve("backup").toString();
    ClusterSpec spec = ClusterSpec.ofNodes("move-steps", 3).partitions(0).withFlags(TWO_CORES);
    try (TernCluster cluster = start(spec, Mutation.ONE_STEP_OF_A_MOVE);
        QueueLayouts layouts = layouts(cluster)) {
      send(cluster, STEPS);
      holdOneMessageOfEach(cluster);
      long untilMillis;
      try (Archiver archiver = new Archiver(tern, cluster, archive)) {
        archiver.awaitNow();
        takeSteps(layouts);
        send(cluster, STEPS);
        untilMillis = archiver.awaitNow();
      }
      takeSteps(layouts);
      tern.run("cluster", "backup", backup, "--endpoint", cluster.grpcTargets().getFirst()).done();
      assertRestores(archive, "--until=" + Instant.ofEpochMilli(untilMillis));
      assertRestores(backup);

      for (int partition : List.of(0, 1, 2)) {
        takeSteps(layouts);
        NodeProcess leader = leader(cluster, partition);
        leader.kill();
        send(cluster, STEPS);
        leader.start();
        leader.awaitReady();
      }
      finishMovesAndDrain(cluster);
    }
  }

  /** An empty closed part becomes idle again after a while, so each phase calls this. */
  private static void takeSteps(QueueLayouts layouts) {
    Concurrently.forEach(
        STEPS, queue -> moveUntil(layouts, queue, STATES.get(STEPS.indexOf(queue))));
  }

  private static void moveUntil(QueueLayouts layouts, String queue, State state) {
    patiently("the new part of " + queue + " is " + state)
        .until(() -> {
          int step =
              STATES.indexOf(layouts.states(queue).getOrDefault(TARGET, State.STATE_UNSPECIFIED));
          boolean isThere = step >= STATES.indexOf(state);
          if (!isThere) {
            layouts.move(queue, Set.of(TARGET));
          }
          return isThere;
        });
  }

  private void holdOneMessageOfEach(TernCluster cluster) {
    try (SqsClient sqs = sqs(cluster)) {
      for (String queue : STEPS) {
        receipts.put(
            queue,
            sqs.receiveMessage(r -> r.queueUrl(queue).visibilityTimeout(3_600).waitTimeSeconds(20))
                .messages()
                .getFirst()
                .receiptHandle());
      }
    }
  }

  private void assertRestores(String... source) {
    try (TernCluster restored =
        TernCluster.start(
            ClusterSpec.ofNodes("move-restored", 1).leavesAtOnce(),
            (node, data) -> {
              Stream<String> line =
                  Stream.of("cluster", "restore", "--data=" + data, "--node-id=" + node);
              tern.run(Stream.concat(line, Stream.of(source)).toArray(String[]::new)).done();
            })) {
      finishMovesAndDrain(restored);
    }
  }

  private void finishMovesAndDrain(TernCluster cluster) {
    try (QueueLayouts layouts = layouts(cluster)) {
      Concurrently.forEach(STEPS, queue -> moveUntil(layouts, queue, State.OPEN));
    }
    assertAllArrive(cluster);
  }

  private static NodeProcess leader(TernCluster cluster, int partition) {
    return patiently("partition " + partition + " has a leader")
        .until(
            () ->
                cluster.nodes().stream()
                    .filter(node ->
                        node.replicas().stream()
                            .anyMatch(each -> each.partition() == partition && each.leads()))
                    .toList(),
            leaders -> leaders.size() == 1)
        .getFirst();
  }

  @Test
  void anUpgradedClusterGathersItsQueuesAndSpreadsThemWhenItGrows() {
    List<String> queues = IntStream.range(0, 6).mapToObj(number -> "queue-" + number).toList();
    Upgrade upgrade = new Upgrade(Release.SIXTH);
    ClusterSpec spec = ClusterSpec.ofNodes("gather", 3).partitions(0).leavesAtOnce();
    try (TernCluster cluster = upgrade.startOld(spec.withFlags(FAST_PLANNER, TWO_CORES));
        QueueLayouts layouts = layouts(cluster)) {
      send(cluster, queues);
      try (TernClient old = ClusterClients.PLAIN.tern(cluster.grpcTargets())) {
        assertThat(queues.stream().map(queue -> partitionOf(old, queue))).doesNotHaveDuplicates();
      }

      upgrade.allAtOnce(cluster);
      patiently("the queues are gathered").until(() -> used(layouts, queues), Set.of(1)::equals);
      send(cluster, queues);

      Stream.generate(cluster::join).limit(6).forEach(NodeProcess::awaitReady);
      Set<Integer> spread =
          patiently("the queues are spread").until(() -> used(layouts, queues), u -> u.size() >= 3);
      System.out.println("On nine nodes, the queues are in the partitions " + spread);
      send(cluster, queues);
      assertAllArrive(cluster);
    }
  }

  private static int partitionOf(TernClient client, String queue) {
    LocateRequest request = LocateRequest.newBuilder().setQueueUrl(queue).build();
    return client.call(MessagingGrpc.getLocateMethod(), request).getPartition();
  }

  private static Set<Integer> used(QueueLayouts layouts, List<String> queues) {
    return queues.stream().map(layouts::open).flatMap(Set::stream).collect(Collectors.toSet());
  }

  /** The rates are printed and do not decide, because they depend on the machine. */
  @Test
  void aQueueThatSaturatesItsPartitionIsWidenedUntilTheLoadEnds() {
    ClusterSpec spec = ClusterSpec.ofNodes("widen", 1).withFlags(FAST_PLANNER, TWO_CORES);
    try (TernCluster cluster = start(spec, Mutation.SLOW_SENDS);
        QueueLayouts layouts = layouts(cluster);
        SqsClient sqs = sqs(cluster)) {
      sqs.createQueue(r -> r.queueName("hot"));
      AtomicLong sends = new AtomicLong();
      AtomicBoolean isLoaded = new AtomicBoolean(true);
      CompletableFuture<?> load =
          CompletableFuture.runAsync(
              () ->
                  Concurrently.forEach(
                      IntStream.range(0, SENDERS).boxed().toList(),
                      _ -> {
                        while (isLoaded.get()) {
                          sqs.sendMessage(r -> r.queueUrl("hot").messageBody("load"));
                          sends.incrementAndGet();
                        }
                      }),
              Thread::startVirtualThread);
      try {
        var _ = rate(sends, 50);
        long narrow = rate(sends, 100);
        patiently("the queue is widened").until(() -> layouts.open("hot").size() == 2);
        System.out.printf("Sends a second: %d in one part, %d in two%n", narrow, rate(sends, 400));
      } finally {
        isLoaded.set(false);
        load.join();
      }
      patiently("the queue is narrowed").until(() -> layouts.open("hot").size() == 1);
    }
  }

  /** Of the next so many sends, in a second. */
  private static long rate(AtomicLong sends, int count) {
    long before = sends.get();
    long beganNanos = System.nanoTime();
    long after = patiently("sends go on").until(sends::get, now -> now >= before + count);
    return (after - before) * Duration.ofSeconds(1).toNanos() / (System.nanoTime() - beganNanos);
  }

  private TernCluster start(ClusterSpec spec, Mutation mutation) {
    String agent = "-javaagent:" + folder.resolve(MutantJar.write(mutation, folder));
    return TernCluster.start(spec.leavesAtOnce().withFlags(agent));
  }

  /** Creates the queues if need be. Some of the messages are delayed. */
  private void send(TernCluster cluster, List<String> queues) {
    try (SqsClient sqs = sqs(cluster)) {
      for (String queue : queues) {
        sqs.createQueue(r -> r.queueName(queue));
        List<String> bodies = sent.computeIfAbsent(queue, _ -> new ArrayList<>());
        for (int delaySeconds : List.of(0, 0, 0, 2)) {
          String body = queue + " " + bodies.size();
          sqs.sendMessage(r -> r.queueUrl(queue).messageBody(body).delaySeconds(delaySeconds));
          bodies.add(body);
        }
      }
    }
  }

  /** A send that was repeated may arrive twice. */
  private void assertAllArrive(TernCluster cluster) {
    try (SqsClient sqs = sqs(cluster)) {
      receipts.forEach((queue, handle) ->
          sqs.changeMessageVisibility(
              r -> r.queueUrl(queue).receiptHandle(handle).visibilityTimeout(0)));
      Concurrently.forEach(
          List.copyOf(sent.keySet()),
          queue -> {
            List<String> received = new ArrayList<>();
            patiently("the messages of " + queue + " arrive")
                .untilAsserted(() -> {
                  received.addAll(QueueDrain.bodies(sqs, queue));
                  assertThat(received).hasSameElementsAs(sent.get(queue));
                });
          });
    }
  }

  private static SqsClient sqs(TernCluster cluster) {
    NodeProcess node =
        cluster.nodes().stream().filter(NodeProcess::isAlive).findFirst().orElseThrow();
    return SdkClient.patient(node.address().endpoint());
  }

  private static QueueLayouts layouts(TernCluster cluster) {
    return new QueueLayouts(ClusterClients.PLAIN, cluster.grpcTargets());
  }

  private static ConditionFactory patiently(String what) {
    return await(what).atMost(Duration.ofMinutes(4)).ignoreException(TernClientException.class);
  }
}
