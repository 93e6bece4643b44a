package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.node.secrets.Aes;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.RotateDataKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is ready before its nodes have agreed on their keys. A script does not wait for it. */
@Tag("system")
class KeyRotationTest {
  private final String key = "--master-key=" + Base64.getEncoder().encodeToString(Aes.newKey());

  @Test
  void aRotationMayFollowAStartAnotherRotationOrARestoreAtOnce(@TempDir Path folder)
      throws IOException {
    Tern tern = new Tern(Map.of());
    String backup = folder.resolve("backup").toString();
    try (TernCluster cluster =
        TernCluster.start(ClusterSpec.ofNodes("rotation", 1).withFlags(key))) {
      assertThat(rotate(cluster)).isEqualTo(2);
      assertThat(rotate(cluster)).isEqualTo(3);
      assertThat(EncryptionTest.status(cluster, "--wait")).contains("with data key 3");
      tern.run("cluster", "backup", backup, "--endpoint", cluster.grpcTargets().getFirst()).done();
    }
    try (TernCluster restored =
        TernCluster.start(
            ClusterSpec.ofNodes("rotation-restored", 1).withFlags(key),
            (_, data) -> tern.run("cluster", "restore", backup, "--data=" + data).done())) {
      assertThat(rotate(restored)).isEqualTo(4);
    }
  }

  @Test
  void aMasterKeyIsRetiredOnlyWhenNeitherDataNorBackupsNeedIt(@TempDir Path folder)
      throws IOException {
    String first = newKey();
    String second = newKey();
    Path file = Files.writeString(folder.resolve("master.key"), first);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    String fresh = "--key=" + Files.writeString(folder.resolve("new.key"), second);
    String set = folder.resolve("set").toString();
    String[] retire = {"encryption", "retire-keys", file.toString()};
    try (TernCluster cluster =
        TernCluster.start(
            ClusterSpec.ofNodes("retiring", 1).withFlags("--master-key-file=" + file))) {
      Tern tern = Tern.inProcess(cluster.grpcTargets().getFirst());
      Tern backups = new Tern(cluster.grpcTargets().getFirst());
      tern.run("queue", "create", "orders").done();
      tern.run("queue", "send", "orders", "one tea").done();
      backups.run("cluster", "backup", set, "--keep=2").done();

      Files.writeString(file, "no key\n" + first);
      assertThat(tern.run("encryption", "status", "--wait").exit()).isEqualTo(1);
      assertThat(tern.run("cluster", "check").out()).containsPattern("encryption +FAILED +Node n1");
      Files.writeString(file, first);
      new Tern(Map.of()).run("encryption", "add-key", file.toString(), fresh).done();
      new Tern(Map.of()).run("encryption", "add-key", file.toString(), fresh).done();
      assertThat(file).hasContent(second + first);
      tern.run("encryption", "status", "--wait").done();

      Files.writeString(file, second);
      assertThat(tern.run("encryption", "status").exit()).isEqualTo(1);
      assertThat(tern.run("cluster", "check").out())
          .containsPattern("backup +FAILED .* master key");

      Files.writeString(file, second + first);
      backups.run("cluster", "backup", set, "--keep=2").done();
      cluster.node(0).kill();
      cluster.node(0).start();
      cluster.node(0).awaitReady();
      assertThat(tern.run(retire).err()).contains("the backup set " + set);
      assertThat(file).hasContent(second + first);

      try (Stream<Path> members = Files.list(Path.of(set))) {
        Files.move(members.sorted().findFirst().orElseThrow(), Path.of(set, "for-ever"));
      }
      backups.run("cluster", "backup", set, "--keep=1").done();
      assertThat(tern.run(retire).exit()).as("a renamed backup counts").isEqualTo(1);
      backups.run("cluster", "backup", set, "--forget").done();
      tern.run(retire).done();
      assertThat(file).hasContent(second);
      assertThat(folder.resolve("master.key.retired")).hasContent(first);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-r-----");
      tern.run("encryption", "status").done();
      cluster.node(0).kill();
      cluster.node(0).start();
      cluster.node(0).awaitReady();
      assertThat(tern.run("queue", "peek", "orders").done().out()).contains("one tea");
      backups.run("cluster", "backup", set, "--keep=1").done();
      backups.run("cluster", "backup", set, "--keep=1").done();
    }
    Files.writeString(file, second + first);
    try (TernCluster restored =
        TernCluster.start(
            ClusterSpec.ofNodes("retiring-restored", 1).withFlags("--master-key-file=" + file),
            (_, data) ->
                new Tern(Map.of()).run("cluster", "restore", set, "--data=" + data).done())) {
      // It still knows when the first key was replaced, and does not own the set.
      Tern.inProcess(restored.grpcTargets().getFirst()).run(retire).done();
      assertThat(file).hasContent(second);
    }
  }

  private static String newKey() {
    return Base64.getEncoder().encodeToString(Aes.newKey()) + "\n";
  }

  /** Unlike the command, the call returns before the new key is active. */
  private static long rotate(TernCluster cluster) {
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget(cluster.grpcTargets().getFirst()).usePlaintext().build();
    try {
      return ClusterGrpc.newBlockingStub(channel)
          .withDeadlineAfter(1, TimeUnit.MINUTES)
          .rotateDataKey(RotateDataKeyRequest.getDefaultInstance())
          .getGeneration();
    } finally {
      channel.shutdownNow();
    }
  }
}
