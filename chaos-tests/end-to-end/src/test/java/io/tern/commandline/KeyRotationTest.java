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
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
