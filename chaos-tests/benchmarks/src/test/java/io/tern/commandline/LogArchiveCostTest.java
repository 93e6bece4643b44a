package io.tern.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.kinesis.Minio;
import io.tern.proto.cluster.LogReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what the log archive costs under fan-out load, in rounds without and with it, and how
 * far behind it gets. The suite only checks that it works; {@code make measure NAME=log-archive}
 * measures.
 */
@Tag("benchmarks")
class LogArchiveCostTest {
  private static final int SECONDS = Integer.getInteger("tern.archive.seconds", 2);
  private static final int NODES = Integer.getInteger("tern.archive.nodes", 3);
  private static final int ROUNDS = 3;

  /** CPU time of the nodes and of the archiver, and what clients got done with it. */
  private static final class Sum {
    long nodeNanos;
    long archiverNanos;
    long messages;

    double micros(long nanos) {
      return nanos / 1_000.0 / messages;
    }
  }

  @TempDir private Path folder = Path.of("");
  private final AtomicLong behindMillis = new AtomicLong();

  @Test
  void reportsTheLagAndTheCpuTime() throws IOException {
    Sum without = new Sum();
    Sum with = new Sum();
    try (Minio minio = new Minio(folder);
        TernCluster cluster = TernCluster.start(ClusterSpec.ofNodes("archive-cost", NODES))) {
      minio.create();
      BackupLoad.define(cluster.endpoints().getFirst());
      Tern tern = new Tern(Minio.ENVIRONMENT);
      long endMillis = 0;
      BackupLoad load = BackupLoad.start("c", cluster.endpoints());
      try (load) {
        // The first round lets the compilers do most of their work, and does not count.
        for (int round = 0; round <= ROUNDS; round++) {
          measure(cluster, load, null, round == 0 ? new Sum() : without);
          try (Archiver archiver = new Archiver(tern, cluster, minio.url)) {
            archiver.awaitMark(System.currentTimeMillis());
            measure(cluster, load, archiver, round == 0 ? new Sum() : with);
            measure(cluster, load, archiver, round == 0 ? new Sum() : with);
            endMillis = archiver.reader().getMarkMillis();
          }
          measure(cluster, load, null, round == 0 ? new Sum() : without);
        }
      }
      timeRestore(tern, minio.url, endMillis, load.acknowledgedBefore(endMillis).size());
    }
    double before = without.micros(without.nodeNanos);
    double nodes = with.micros(with.nodeNanos);
    double archiver = with.micros(with.archiverNanos);
    System.out.printf(
        Locale.ROOT,
        "%d messages a second; CPU for each: nodes %.0f us without the archive, %.0f us with it, the"
            + " archiver %.0f us; at most %.1f s behind%n",
        with.messages / (2L * ROUNDS * SECONDS),
        before,
        nodes,
        archiver,
        behindMillis.get() / 1_000.0);
    assertThat(with.messages).isPositive();
  }

  /** The only backup was taken at the beginning, so nearly everything comes from the log. */
  private void timeRestore(Tern tern, String place, long untilMillis, int messages) {
    long startNanos = System.nanoTime();
    String until = "--until=" + Instant.ofEpochMilli(untilMillis);
    tern.run("cluster", "restore", place, until, "--data=" + folder.resolve("restored")).done();
    long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    System.out.println("a restore replayed " + messages + " messages in " + millis + " ms");
  }

  private void measure(TernCluster cluster, BackupLoad load, @Nullable Archiver archiver, Sum sum) {
    sum.nodeNanos -= cpuNanos(cluster.nodes().stream().mapToLong(NodeProcess::pid));
    sum.archiverNanos -= archiver == null ? 0 : cpuNanos(LongStream.of(archiver.pid()));
    sum.messages -= load.acknowledgedBefore(Long.MAX_VALUE).size();
    long endMillis = System.currentTimeMillis() + 1_000L * SECONDS;
    await()
        .forever()
        .pollInterval(Duration.ofMillis(700))
        .until(() -> {
          // Asked in both kinds of round, so that it costs both alike.
          for (LogReader reader : Archiver.describe(cluster).getLogReadersList()) {
            behindMillis.accumulateAndGet(
                archiver == null ? 0 : reader.getBehindMillis(), Math::max);
          }
          return System.currentTimeMillis() >= endMillis;
        });
    sum.nodeNanos += cpuNanos(cluster.nodes().stream().mapToLong(NodeProcess::pid));
    sum.archiverNanos += archiver == null ? 0 : cpuNanos(LongStream.of(archiver.pid()));
    sum.messages += load.acknowledgedBefore(Long.MAX_VALUE).size();
  }

  private static long cpuNanos(LongStream processes) {
    return processes
        .map(pid ->
            ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow().toNanos())
        .sum();
  }
}
