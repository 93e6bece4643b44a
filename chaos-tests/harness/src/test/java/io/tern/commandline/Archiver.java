package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.tern.chaos.TernCluster;
import io.tern.disk.CommandCodec;
import io.tern.node.raft.recovery.StoppedReplica;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogReader;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A running {@code tern cluster backup --follow}, and what the cluster's first node knows of it.
 */
public final class Archiver implements AutoCloseable {
  private final Path output;
  private final Process process;
  private final ManagedChannel channel;

  public Archiver(Tern tern, TernCluster cluster, String place) throws IOException {
    this.output = Files.createTempFile("tern-archiver", ".log");
    String endpoints = String.join(",", cluster.grpcTargets());
    this.process =
        tern.start(output, "cluster", "backup", place, "--follow", "--endpoint", endpoints);
    this.channel = channel(cluster);
  }

  static DescribeClusterResult describe(TernCluster cluster) {
    ManagedChannel channel = channel(cluster);
    try {
      return describe(channel);
    } finally {
      channel.shutdownNow();
    }
  }

  /** The catalogue's index in each entry that a stopped node has of partition 1; 0 for none. */
  static List<Long> catalogueIndexes(Path data) throws IOException {
    StoppedReplica replica = StoppedReplica.in(data, new PartitionId(1)).orElseThrow();
    List<Long> indexes = new ArrayList<>();
    for (LogBatch batch = replica.nextBatch(); batch != null; batch = replica.nextBatch()) {
      batch.getEntriesList().stream()
          .filter(slot -> !slot.getData().isEmpty())
          .forEach(slot -> indexes.add(CommandCodec.catalogueIndex(slot.getData().toByteArray())));
    }
    return indexes;
  }

  static ManagedChannel channel(TernCluster cluster) {
    return NettyChannelBuilder.forTarget(cluster.grpcTargets().getFirst()).usePlaintext().build();
  }

  private static DescribeClusterResult describe(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel)
        .withDeadlineAfter(1, TimeUnit.MINUTES)
        .describeCluster(DescribeClusterRequest.getDefaultInstance());
  }

  LogReader reader() {
    return describe(channel).getLogReadersList().stream()
        .findFirst()
        .orElse(LogReader.getDefaultInstance());
  }

  /** Waits until the present moment can be restored, and returns that moment. */
  public long awaitNow() {
    // After the backup that a new archive begins with.
    awaitMark(System.currentTimeMillis());
    long now = System.currentTimeMillis();
    awaitMark(now);
    return now;
  }

  void awaitMark(long millis) {
    await()
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .ignoreException(StatusRuntimeException.class)
        .failFast("the archiver has ended", () -> !process.isAlive())
        .untilAsserted(
            () -> assertThat(reader().getMarkMillis()).as(output()).isGreaterThan(millis));
  }

  long pid() {
    return process.pid();
  }

  String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    channel.shutdownNow();
    System.out.print(output());
    Files.delete(output);
  }
}
