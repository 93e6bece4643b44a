package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.GrpcStream;
import io.tern.chaos.GrpcStream.Stored;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.kinesis.Minio;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retention leaves whole backups of a stream, and the cluster knows the age of the newest. */
@Tag("recovery")
class ScheduledBackupTest {
  private static final String AGE = "tern_backup_age_seconds";
  private static final String MAX_AGE = "tern_backup_max_age_seconds";

  @TempDir private Path folder = Path.of("");
  private final List<Stored> records = new ArrayList<>();
  private Tern tern = new Tern(Map.of());

  @Test
  void inADirectory() throws IOException {
    Path set = folder.resolve("set");
    String newest;
    try (TernCluster cluster = start("scheduled-directory")) {
      NodeProcess node = cluster.node(0);
      assertThat(node.metrics()).contains(AGE + " +Inf", MAX_AGE + " +Inf");
      Path file = Files.writeString(folder.resolve("file"), "");
      assertThat(backUp(cluster, file.toString()).exit()).isEqualTo(1);
      assertThat(node.metrics()).contains(AGE + " +Inf", MAX_AGE + " 93600.0");

      Path third = Path.of(backUpThreeTimes(cluster, set.toString()));
      tern.run("cluster", "backup", set.toString(), "--endpoint", cluster.grpcTargets().getFirst())
          .failed(1, set + " is a backup set; a single backup needs a location of its own");
      assertThat(entries(set)).hasSize(2);
      newest = inheritedDamageIsLeftBehind(cluster, set, third);

      node.kill();
      node.start();
      node.awaitReady();
      String mark = tern.run("cluster", "backup", newest, "--verify").done().out();
      assertThat(mark).endsWith(" as of " + status(cluster).get("newestBackup").asText() + "\n");
      assertThat(node.metrics()).containsPattern(AGE + " \\d").contains(MAX_AGE + " 93600.0");
    }
    List<Path> before = entries(set);
    try (TernCluster empty = start("scheduled-empty")) {
      assertThat(backUp(empty, set.toString()).err()).contains("belongs to the cluster");
    }
    assertThat(entries(set)).isEqualTo(before);
    assertRestoredAndContinued(newest, set.toString());
  }

  @Test
  void inABucket() throws IOException {
    try (Minio minio = new Minio(folder)) {
      minio.create();
      tern = new Tern(Minio.ENVIRONMENT);
      String newest;
      try (TernCluster cluster = start("scheduled-bucket")) {
        newest = backUpThreeTimes(cluster, minio.url);
      }
      assertThat(
              minio.segments().stream()
                  .filter(name -> name.startsWith("backup-"))
                  .map(name -> name.split("/", -1)[0])
                  .distinct())
          .hasSize(2);
      assertRestoredAndContinued(newest, minio.url);
    }
  }

  private static TernCluster start(String name) {
    return TernCluster.start(ClusterSpec.ofNodes(name, 1).leavesAtOnce());
  }

  private JsonNode status(TernCluster cluster) {
    String node = cluster.grpcTargets().getFirst();
    return tern.run("cluster", "status", "--endpoint", node, "--output=json").json();
  }

  private Outcome backUp(TernCluster cluster, String set) {
    String node = cluster.grpcTargets().getFirst();
    return tern.run(
        "cluster", "backup", set, "--keep=2", "--verify", "--endpoint", node, "--output=json");
  }

  /** Returns the last backup, whose oldest records only the deleted first one had copied. */
  private String backUpThreeTimes(TernCluster cluster, String set) {
    List<JsonNode> runs = new ArrayList<>();
    try (GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      stream.create(1);
      for (int run = 0; run < 3; run++) {
        records.addAll(stream.putMegabyte());
        runs.add(backUp(cluster, set).json());
      }
    }
    assertThat(runs).extracting(run -> run.get("deleted").size()).containsExactly(0, 0, 1);
    assertThat(runs.getFirst().get("place").asText())
        .endsWith("/" + runs.getLast().get("deleted").get(0).asText());
    assertThat(runs.getLast().get("reusedBytes").asLong()).isGreaterThan(2_000_000);
    assertThat(tern.run("cluster", "backup", set, "--verify").done().out().lines())
        .hasSize(2)
        .allMatch(line -> line.contains(" is intact: "));
    return runs.getLast().get("place").asText();
  }

  /** Both kept backups share the damaged file. Returns the backup that follows them. */
  private String inheritedDamageIsLeftBehind(TernCluster cluster, Path set, Path base)
      throws IOException {
    Path part;
    try (Stream<Path> tree = Files.walk(base)) {
      part = tree.filter(path -> path.toString().matches(".*/segments/.*\\.0")).toList().getFirst();
    }
    byte[] bytes = Files.readAllBytes(part);
    bytes[bytes.length / 2] ^= 1;
    Files.write(part, bytes);
    Outcome checked = tern.run("cluster", "backup", set.toString(), "--verify");
    checked.failed(1, "2 of 2 backups failed the verification");
    assertThat(checked.out()).contains("the content of " + part + " does not match its checksum");

    Outcome next = backUp(cluster, set.toString());
    assertThat(next.exit()).as(next.err()).isZero();
    assertThat(next.err()).contains("copying everything again, because " + base);
    return entries(set).getLast().toString();
  }

  private void assertRestoredAndContinued(String backup, String set) {
    try (TernCluster restored =
            TernCluster.start(
                ClusterSpec.ofNodes("scheduled-restored", 1).leavesAtOnce(),
                (_, data) -> tern.run("cluster", "restore", backup, "--data=" + data).done());
        GrpcStream stream = new GrpcStream(restored.grpcTargets().getFirst())) {
      assertThat(stream.readAll(records.getFirst().shard())).isEqualTo(records);
      assertThat(backUp(restored, set).err()).contains("--take-over");
      tern.run(
              "cluster",
              "backup",
              set,
              "--take-over",
              "--endpoint",
              restored.grpcTargets().getFirst())
          .done();
      assertThat(backUp(restored, set).json().get("deleted")).hasSize(1);
    }
  }

  private static List<Path> entries(Path set) throws IOException {
    try (Stream<Path> entries = Files.list(set)) {
      return entries
          .filter(entry -> entry.toFile().getName().startsWith("backup-"))
          .sorted()
          .toList();
    }
  }
}
