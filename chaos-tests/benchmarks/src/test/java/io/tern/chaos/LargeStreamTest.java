package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.StatusRuntimeException;
import io.tern.commandline.Tern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes with 512 MB of heap retain a large stream. A start, the return of a follower and a second
 * backup must cost what is new, not what is retained. {@code make measure NAME=large-stream} sets
 * the size; the disk needs four times as much.
 */
@Tag("benchmarks")
@Tag("alone")
class LargeStreamTest {
  private static final long MEGABYTE = 1_000_000;
  private static final int RETAINED_MEGABYTES = Integer.getInteger("tern.stream.megabytes", 1_000);

  /** For the three nodes, which share one disk. */
  private static final int REPLICATED_MEGABYTES =
      Integer.getInteger("tern.stream.replicatedMegabytes", RETAINED_MEGABYTES);

  private static final int SHARDS = 4;
  private static final int DOWN_SECONDS = Integer.getInteger("tern.stream.downSeconds", 30);
  private static final int MEGABYTES_PER_SECOND =
      Integer.getInteger("tern.stream.megabytesPerSecond", Math.max(2, RETAINED_MEGABYTES / 800));

  /** The default at 20 GB, and in proportion below it. */
  private static final long CHECKPOINT_LOG_BYTES =
      Math.clamp(RETAINED_MEGABYTES * MEGABYTE / 250, 1 << 20, 64 << 20);

  /** What a replica may have appended since its newest checkpoint; a start drops it. */
  private static final long UNCHECKPOINTED_BYTES =
      8 * CHECKPOINT_LOG_BYTES + 2L * MEGABYTES_PER_SECOND * MEGABYTE;

  private static final Pattern RECEIVED = Pattern.compile("segments received .* bytes=(\\d+)");
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final int WRITERS = 4;

  @TempDir private Path folder = Path.of("");

  private final AtomicLong sentBytes = new AtomicLong();

  /** The quickest of some starts, and what it read. */
  private record Start(long millis, long readBytes) {}

  @Test
  void aStartAndASecondBackupCostOnlyWhatIsNew() throws IOException {
    try (TernCluster cluster = TernCluster.start(spec("large-stream", 1));
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      stream.create(SHARDS);
      fill(stream, RETAINED_MEGABYTES / 10 * MEGABYTE);
      Start small = restart(cluster.node(0));
      fill(stream, RETAINED_MEGABYTES * MEGABYTE);
      Start large = restart(cluster.node(0));
      assertThat(large.readBytes() - small.readBytes()).isLessThan(sentBytes.get() / 4);

      backUpTwice(cluster, stream);
    }
  }

  @Test
  void aFollowerReceivesLittleMoreThanItMissed() throws IOException {
    try (TernCluster cluster = TernCluster.start(spec("large-stream-follower", 3));
        GrpcStream stream = new GrpcStream(cluster.grpcTargets().getFirst())) {
      stream.create(SHARDS);
      fill(stream, REPLICATED_MEGABYTES * MEGABYTE);
      ReplicaState.awaitSame(cluster, 1, PATIENCE);

      catchUp(cluster, stream);
    }
  }

  private static ClusterSpec spec(String name, int nodes) {
    return ClusterSpec.ofNodes(name, nodes)
        .partitions(1)
        .heap("512m")
        .leavesAtOnce()
        .snapshotLogBytes(CHECKPOINT_LOG_BYTES);
  }

  private void fill(GrpcStream stream, long upToBytes) {
    IntStream.range(0, WRITERS)
        .parallel()
        .forEach(_ ->
            await()
                .atMost(PATIENCE.multipliedBy(4))
                .pollInSameThread()
                .pollInterval(Duration.ofNanos(1))
                .until(() -> put(stream) >= upToBytes));
  }

  /** Returns how much has been acknowledged so far. */
  private long put(GrpcStream stream) {
    try {
      return sentBytes.addAndGet((long) stream.putMegabyte().size() * GrpcStream.RECORD_BYTES);
    } catch (StatusRuntimeException leaderChanged) {
      return sentBytes.get();
    }
  }

  private Start restart(NodeProcess node) throws IOException {
    Start quickest = new Start(Long.MAX_VALUE, 0);
    for (int i = 0; i < 2; i++) {
      node.stop();
      long startNanos = System.nanoTime();
      node.start();
      node.awaitReady();
      long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
      String read = Files.readAllLines(Path.of("/proc/" + node.pid() + "/io")).getFirst();
      if (millis < quickest.millis()) {
        quickest = new Start(millis, Long.parseLong(read.replaceAll("\\D", "")));
      }
    }
    System.out.printf(
        "With %d MB retained, a start took %d ms and read %d MB%n",
        sentBytes.get() / MEGABYTE, quickest.millis(), quickest.readBytes() / MEGABYTE);
    return quickest;
  }

  private void catchUp(TernCluster cluster, GrpcStream stream) throws IOException {
    NodeProcess follower = cluster.node(ReplicaState.at(cluster.node(1), 1).leads() ? 2 : 1);
    long receivedBefore = received(follower);
    long hadBytes = sentBytes.get();
    long missedBytes;
    long startNanos;
    try (ScheduledExecutorService writers = Executors.newScheduledThreadPool(WRITERS)) {
      for (int i = 0; i < WRITERS; i++) {
        long millis = 1_000L * WRITERS / MEGABYTES_PER_SECOND;
        var _ = writers.scheduleAtFixedRate(() -> put(stream), 0, millis, TimeUnit.MILLISECONDS);
      }
      follower.kill();
      long downBytes = DOWN_SECONDS * MEGABYTE * MEGABYTES_PER_SECOND;
      await().atMost(PATIENCE).until(() -> sentBytes.get() - hadBytes >= downBytes);
      missedBytes = sentBytes.get() - hadBytes;
      startNanos = System.nanoTime();
      follower.start();
      await("the follower has what another node had a moment ago")
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> {
            long wanted = ReplicaState.at(cluster.node(0), 1).applied();
            return ReplicaState.at(follower, 1).applied() >= wanted - MEGABYTES_PER_SECOND;
          });
    }
    long newBytes = sentBytes.get() - hadBytes;
    long receivedBytes = received(follower) - receivedBefore;
    System.out.printf(
        "A follower missed %d MB and caught up in %d s, while %d MB more were written at up to %d"
            + " MB/s; it received %d MB as segments and the rest by the log%n",
        missedBytes / MEGABYTE,
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        (newBytes - missedBytes) / MEGABYTE,
        MEGABYTES_PER_SECOND,
        receivedBytes / MEGABYTE);
    assertThat(receivedBytes).isBetween(1L, newBytes + newBytes / 20 + UNCHECKPOINTED_BYTES);
    ReplicaState.awaitSame(cluster, 1, PATIENCE);
    assertSameSegments(cluster.dataOf(cluster.node(0)), cluster.dataOf(follower));
  }

  private static long received(NodeProcess node) throws IOException {
    return RECEIVED
        .matcher(Files.readString(node.log()))
        .results()
        .mapToLong(line -> Long.parseLong(line.group(1)))
        .sum();
  }

  private static void assertSameSegments(Path one, Path other) throws IOException {
    List<Path> files;
    try (Stream<Path> tree = Files.walk(one.resolve("partitions/1/segments"))) {
      files =
          tree.filter(path -> path.toFile().isFile() && path.toFile().getName().matches("\\d+"))
              .toList();
    }
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      assertThat(Files.mismatch(file, other.resolve(one.relativize(file))))
          .as("%s", file)
          .isEqualTo(-1);
    }
  }

  private void backUpTwice(TernCluster cluster, GrpcStream stream) {
    Tern tern =
        new Tern(Map.of("TERN_ENDPOINT", cluster.grpcTargets().getFirst()), PATIENCE.toSeconds());
    Path first = folder.resolve("first");
    tern.run("cluster", "backup", first.toString()).done();
    long firstBytes = FileTrees.usedKibibytes(folder) * 1_024;
    long before = sentBytes.get();
    fill(stream, before + before / 100);
    JsonNode told =
        tern.run("cluster", "backup", folder + "/second", "--base=" + first, "--output=json")
            .json();
    long newBytes = sentBytes.get() - before;
    long copiedBytes = told.get("bytes").asLong() - told.get("reusedBytes").asLong();
    long addedBytes = FileTrees.usedKibibytes(folder) * 1_024 - firstBytes;
    System.out.printf(
        "The first backup took %d MB; after %.1f MB more, the second copied %.1f MB and added %.1f"
            + " MB on the disk%n",
        firstBytes / MEGABYTE, newBytes / 1e6, copiedBytes / 1e6, addedBytes / 1e6);
    assertThat(List.of(copiedBytes, addedBytes)).allMatch(bytes -> bytes < 2 * newBytes);
  }
}
