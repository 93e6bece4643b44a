package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.GrpcStream;
import io.tern.chaos.TernCluster;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.FollowLogRequest;
import io.tern.proto.cluster.RecordLogReaderRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What FollowLog refuses, and what the archive does when the log no longer has its entries. */
@Tag("recovery")
class LogFeedTest {
  private static final long FAR = 1L << 40;

  @TempDir private Path folder = Path.of("");
  private final Tern tern = new Tern(Map.of());

  @Test
  void anArchiveWhoseEntriesWerePurgedBeginsAgainAndRefusesTheGap() throws IOException {
    String set = folder.resolve("set").toString();
    ClusterSpec spec =
        ClusterSpec.ofNodes("log-feed", 1).partitions(1).snapshotLogBytes(1 << 20).leavesAtOnce();
    try (TernCluster cluster = TernCluster.start(spec);
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      stream.create(1);
      RecordLogReaderRequest.Builder reader = RecordLogReaderRequest.newBuilder().setName(set);
      long next;
      try (Archiver archiver = new Archiver(tern, cluster, set)) {
        archiver.awaitMark(System.currentTimeMillis());
        reader.setCursor(archiver.reader().getCursor());
        next = archiver.reader().getNextIndexes(1);
      }
      long gapMillis;
      ManagedChannel channel = Archiver.channel(cluster);
      try {
        assertRefusals(channel, set);
        // This has the effect of a reader that is beyond the limits, without a gigabyte of log.
        var _ = stub(channel).recordLogReader(reader.addAllNextIndexes(List.of(FAR, FAR)).build());
        gapMillis = System.currentTimeMillis();
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> {
              var _ = stream.putMegabyte();
              return follow(channel, set, 1, next).contains("no longer has entry " + next);
            });
      } finally {
        channel.shutdownNow();
      }
      try (Archiver archiver = new Archiver(tern, cluster, set)) {
        archiver.awaitMark(System.currentTimeMillis());
        assertThat(archiver.output()).contains("has a gap", "no replica of partition 1 has");
        assertThat(archiver.reader().getGapMillis()).isGreaterThan(gapMillis);
      }
      String until = "--until=" + Instant.ofEpochMilli(gapMillis);
      Outcome refused = tern.run("cluster", "restore", set, until, "--data=" + folder.resolve("n"));
      assertThat(refused.exit()).isOne();
      assertThat(refused.err()).containsPattern("it covers \\S+ to \\S+ and \\S+ to ");
    }
  }

  private static void assertRefusals(ManagedChannel channel, String reader) {
    assertThat(follow(channel, "other", 1, 0))
        .isEqualTo("NOT_FOUND: The cluster has no log reader \"other\".");
    assertThat(follow(channel, reader, 2, 0)).startsWith("INVALID_ARGUMENT: The partition must be");
    assertThat(follow(channel, reader, 1, -1)).startsWith("INVALID_ARGUMENT");
    assertThat(follow(channel, reader, 1, FAR)).startsWith("NOT_FOUND").contains("ends at entry");
  }

  /** The error that a feed begins with; empty if it begins with a batch. */
  private static String follow(ManagedChannel channel, String reader, int partition, long index) {
    FollowLogRequest request =
        FollowLogRequest.newBuilder()
            .setReader(reader)
            .setPartition(partition)
            .setFirstIndex(index)
            .build();
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      call.run(() -> assertThat(stub(channel).followLog(request).next()).isNotNull());
      return "";
    } catch (StatusRuntimeException refusal) {
      return String.valueOf(refusal.getMessage());
    }
  }

  private static ClusterGrpc.ClusterBlockingStub stub(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
  }
}
