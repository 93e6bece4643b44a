package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.Backlog;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.FileTrees;
import io.tern.chaos.GrpcStream;
import io.tern.chaos.GrpcStream.Stored;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.SdkClient;
import io.tern.chaos.SmallDisk;
import io.tern.chaos.Spread;
import io.tern.chaos.TernCluster;
import io.tern.proto.cluster.Partition;
import io.tern.state.limits.ClusterLimits;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * Six nodes restore more than any one of their disks holds: first with the command, and then that
 * cluster's log archive at their first start.
 */
@Tag("system")
@Tag("recovery")
@Tag("alone")
class DividedRestoreTest {
  private static final Duration WITHIN = Duration.ofMinutes(2);
  private static final long DISK_BYTES = 160L << 20;
  private static final int PARTITIONS = 6;
  private static final int GROWN_PARTITIONS = ClusterLimits.NODE_REPLICAS + 1;
  private static final int QUEUE_MEGABYTES = 28;
  private static final List<String> QUEUES =
      IntStream.rangeClosed(1, PARTITIONS).mapToObj(number -> "bulk-" + number).toList();
  private static final String KEY =
      "--master-key=" + Base64.getEncoder().encodeToString(new byte[32]);

  @TempDir private Path folder = Path.of("");
  private final Tern tern = new Tern(Map.of("TERN_JAVA_OPTIONS", "-Xmx512m"));
  private final List<SmallDisk> disks = new ArrayList<>();
  private final List<Stored> records = new ArrayList<>();

  @Test
  void sixNodesRestoreMoreThanOneDiskHoldsAlsoToAPointInTime() throws IOException {
    Path backup = backUpOneLargeNode();
    Path set = folder.resolve("set");
    long untilMillis;
    List<String> expected;
    try (TernCluster cluster = TernCluster.prepare(spec(6));
        Closeable _ = mountDisks(cluster)) {
      restoreWithTheCommand(cluster, backup);
      assertDivided(cluster, PARTITIONS);
      growDisks();
      try (Archiver archiver = new Archiver(tern, cluster, set.toString())) {
        archiver.awaitMark(0);
        client(cluster).run("cluster", "settings", "--partitions=" + GROWN_PARTITIONS).done();
        assertDivided(cluster, GROWN_PARTITIONS);
        putRecords(cluster);
        try (BackupLoad load = BackupLoad.start("p", cluster.endpoints())) {
          load.awaitMore(100);
          untilMillis = System.currentTimeMillis();
          expected = load.awaitMore(20).acknowledgedBefore(untilMillis);
        }
        client(cluster).run("queue", "purge", QUEUES.getFirst()).done();
        archiver.awaitMark(System.currentTimeMillis());
      }
    }
    String until = Instant.ofEpochMilli(untilMillis).toString();
    assertThreeNodesAreTooFew(set, until);
    try (TernCluster cluster = TernCluster.prepare(spec(6));
        Closeable _ = mountDisks(cluster)) {
      restoreAtTheStart(
          cluster, Map.of("TERN_RESTORE_FROM", set.toString(), "TERN_RESTORE_UNTIL", until));
      assertDivided(cluster, GROWN_PARTITIONS);
      growDisks();
      assertBulkAndRecords(cluster);
      BackupLoad.assertWhole(cluster.endpoints().getLast(), expected);
    }
  }

  @Test
  void aNodeThatWasRestoredWithoutTheMemberListIsNamed() {
    Path backup = folder.resolve("backup");
    try (TernCluster one = TernCluster.start(spec(1).partitions(1))) {
      new Tern(one.grpcTargets().getFirst()).run("cluster", "backup", backup.toString()).done();
    }
    try (TernCluster cluster = TernCluster.prepare(spec(4))) {
      NodeProcess right = cluster.node(0);
      NodeProcess odd = cluster.node(3);
      restore(backup, right, cluster.dataOf(right), members(cluster.nodes())).done();
      tern.run(
              "cluster",
              "restore",
              backup.toString(),
              "--data=" + cluster.dataOf(odd),
              "--node-id=n4")
          .done();
      right.start();
      odd.start();

      awaitLine(right, "without this restore: n4; restore them again with --cluster, and keep");
    }
  }

  private Path backUpOneLargeNode() throws IOException {
    Path backup = folder.resolve("backup");
    try (TernCluster cluster = TernCluster.start(spec(1).partitions(PARTITIONS));
        SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst());
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      for (String queue : QUEUES) {
        String url = sqs.createQueue(r -> r.queueName(queue)).queueUrl();
        IntStream.range(0, QUEUE_MEGABYTES).forEach(_ -> Backlog.sendMegabyte(sqs, url));
      }
      BackupLoad.define(cluster.endpoints().getFirst());
      stream.create(PARTITIONS);
      putRecords(cluster);
      new Tern(cluster.grpcTargets().getFirst()).run("cluster", "backup", backup.toString()).done();
    }
    try (Stream<Path> files = Files.walk(backup)) {
      assertThat(files.mapToLong(file -> file.toFile().length()).sum())
          .isGreaterThan(DISK_BYTES + (2 << 20));
    }
    return backup;
  }

  /** The last node first gets a member list in which it has another zone. */
  private void restoreWithTheCommand(TernCluster cluster, Path backup) {
    String members = members(cluster.nodes());
    String mistaken = members.replace("n6/zone-c", "n6/zone-a");
    NodeProcess odd = cluster.node(5);
    for (NodeProcess node : cluster.nodes()) {
      assertRestoredTightly(
          restore(backup, node, cluster.dataOf(node), node.equals(odd) ? mistaken : members));
    }
    odd.reconfigure(line -> line.stream().map(word -> word.replace(members, mistaken)).toList());
    cluster.nodes().forEach(NodeProcess::start);
    awaitLine(cluster.node(0), "a new cluster needs the same data on all nodes, but n6 has");
    assertThat(cluster.nodes()).noneMatch(NodeProcess::isReady);
    odd.kill();
    odd.reconfigure(line -> line.stream().map(word -> word.replace(mistaken, members)).toList());
    odd.start();
    assertThat(odd.awaitEnd()).isOne();
    assertThat(odd.log()).content().contains("was restored for other members");
    Stream.of("node.properties", "partitions", "raft")
        .forEach(name -> FileTrees.delete(cluster.dataOf(odd).resolve(name)));
    assertRestoredTightly(restore(backup, odd, cluster.dataOf(odd), members));
    odd.start();
    cluster.nodes().forEach(NodeProcess::awaitReady);
  }

  /** A node's share reaches into the reserve of its small disk, which the command may point out. */
  private static void assertRestoredTightly(Outcome outcome) {
    assertThat(outcome.exit()).as(outcome.err()).isZero();
    assertThat(outcome.err().lines()).allMatch(line -> line.contains("the disk is nearly full"));
  }

  private void assertThreeNodesAreTooFew(Path set, String until) {
    try (TernCluster three = TernCluster.prepare(spec(3))) {
      Path data = folder.resolve("refused");
      Outcome refused =
          restore(set, three.node(0), data, members(three.nodes()), "--until=" + until);
      assertThat(refused.exit()).isOne();
      assertThat(refused.err()).contains("too few nodes", "n1 would hold " + GROWN_PARTITIONS);
      assertThat(data.resolve("partitions")).doesNotExist();
    }
  }

  /** One node is killed while it restores. */
  private static void restoreAtTheStart(TernCluster cluster, Map<String, String> options) {
    cluster.nodes().forEach(node -> node.startIn(options));
    NodeProcess killed = cluster.node(1);
    Path downloads = cluster.dataOf(killed).resolve("restoring");
    await()
        .atMost(WITHIN)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> Files.exists(downloads.resolve("partitions")));
    killed.kill();
    killed.startIn(options);
    cluster.nodes().forEach(NodeProcess::awaitReady);
  }

  private static void assertDivided(TernCluster cluster, int partitions) {
    await()
        .atMost(WITHIN)
        .untilAsserted(() -> {
          List<Spread.Holder> nodes =
              cluster.nodes().stream()
                  .map(node ->
                      new Spread.Holder(
                          node.address().nodeId(), node.address().zone(), node.replicas()))
                  .toList();
          assertThat(Spread.ofReplicas(nodes, partitions)).isEmpty();
          // Six voters become five only after the catalogue has recorded all first groups.
          List<Partition> all = Archiver.describe(cluster).getPartitionsList();
          assertThat(all.getFirst().getReplicasList()).hasSize(ClusterLimits.CATALOGUE_VOTERS);
          assertThat(all).noneMatch(each -> each.hasMove() || each.getLeader().isEmpty());
          assertThat(
                  nodes.stream()
                      .flatMap(node -> node.replicas().stream())
                      .map(replica -> List.of(replica.partition(), replica.hash()))
                      .distinct())
              .as("one state for each partition")
              .hasSize(partitions + 1);
        });
  }

  private void assertBulkAndRecords(TernCluster cluster) {
    try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst());
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getLast())) {
      for (String queue : QUEUES) {
        String url = sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl();
        Set<String> ids = new HashSet<>();
        List<Message> batch;
        do {
          batch =
              sqs.receiveMessage(
                      r -> r.queueUrl(url).maxNumberOfMessages(10).visibilityTimeout(600))
                  .messages();
          batch.forEach(message -> ids.add(message.messageId()));
        } while (!batch.isEmpty());
        assertThat(ids).as(queue).hasSize(10 * QUEUE_MEGABYTES);
      }
      records.stream()
          .collect(Collectors.groupingBy(Stored::shard))
          .forEach((shard, put) -> assertThat(stream.readAll(shard)).isEqualTo(put));
    }
  }

  private void putRecords(TernCluster cluster) {
    try (GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      int wanted = records.size() + 1_000;
      await()
          .atMost(WITHIN)
          .until(() -> records.addAll(stream.putMegabyte()) && records.size() >= wanted);
    }
  }

  private Closeable mountDisks(TernCluster cluster) throws IOException {
    for (NodeProcess node : cluster.nodes()) {
      Optional<SmallDisk> disk =
          SmallDisk.under(Files.createDirectories(cluster.dataOf(node)), DISK_BYTES);
      assumeTrue(disk.isPresent(), "file systems can be mounted here");
      disks.add(disk.get());
    }
    return () -> {
      disks.forEach(SmallDisk::close);
      disks.clear();
    };
  }

  /** Half of so small a disk is the reserve, within which a node takes no new messages. */
  private void growDisks() {
    disks.forEach(disk -> disk.grow(4L << 30));
  }

  private Outcome restore(Path place, NodeProcess node, Path data, String members, String... more) {
    List<String> line = new ArrayList<>(List.of("cluster", "restore", place.toString()));
    line.addAll(
        List.of("--data=" + data, "--node-id=" + node.address().nodeId(), "--cluster=" + members));
    line.addAll(List.of(more));
    return tern.run(line.toArray(String[]::new));
  }

  private static String members(List<NodeProcess> nodes) {
    return nodes.stream().map(node -> node.address().member()).collect(Collectors.joining(","));
  }

  private static ClusterSpec spec(int nodes) {
    return ClusterSpec.ofNodes("divided-restore", nodes).withFlags(KEY).leavesAtOnce();
  }

  private static Tern client(TernCluster cluster) {
    return Tern.inProcess(cluster.grpcTargets().getFirst());
  }

  private static void awaitLine(NodeProcess node, String text) {
    await().atMost(WITHIN).untilAsserted(() -> assertThat(node.log()).content().contains(text));
  }
}
