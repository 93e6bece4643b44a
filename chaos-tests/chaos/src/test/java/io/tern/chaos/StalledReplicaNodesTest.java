package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.mutation.MutantJar;
import io.tern.chaos.mutation.Mutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A planted fault makes one node's replicas refuse entries, and the node rebuilds them. */
@Tag("cluster")
class StalledReplicaNodesTest {

  private static final String QUEUE = "stalled";
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @Test
  void theCatalogueAndAPartitionAreRebuiltUnderLoad(@TempDir Path folder) throws IOException {
    Path agent = folder.resolve(MutantJar.write(Mutation.REFUSED_ENTRIES, folder));
    Ledger ledger = new Ledger();
    try (TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("stalled", 3).partitions(1));
        SqsClient sqs = SdkClient.of(cluster.endpoints().getFirst())) {
      sqs.createQueue(request -> request.queueName(QUEUE));
      NodeProcess victim = cluster.node(2);
      victim.kill();
      poison(cluster.dataOf(victim));
      sqs.createQueue(request -> request.queueName("later"));

      JavaLoad.Plan plan = new JavaLoad.Plan("stalled-", 1, QUEUE, 0, 10);
      try (JavaLoad _ = JavaLoad.start(plan, cluster.endpoints().subList(0, 2), ledger)) {
        victim.startWith("-javaagent:" + agent);
        await("both replicas are rebuilt")
            .atMost(PATIENCE)
            .until(
                () -> log(victim).lines().filter(line -> line.contains("is healed:")).count() == 2);
        victim.awaitReady();
        assertThat(victim.metric("tern_replicas_stalled")).isEqualTo(2);

        cluster.node(0).kill();
        int before = ledger.acknowledgedCount();
        await("sends that need the rebuilt replica")
            .atMost(PATIENCE)
            .until(() -> ledger.acknowledgedCount() > before + 10);
      }

      try (Receiver receiver =
          Receiver.start(List.of(QUEUE), cluster.endpoints().subList(1, 3), ledger)) {
        receiver.drain();
      }
      ledger.judge();
      assertThat(victim.isAlive()).isTrue();
    }
  }

  /** A restart or a reopening keeps these files, and only a rebuild moves them away. */
  private static void poison(Path data) throws IOException {
    try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
      for (Path group : groups.toList()) {
        Files.createFile(group.resolve("current/poison"));
      }
    }
  }

  private static String log(NodeProcess node) throws IOException {
    return Files.readString(node.log());
  }
}
