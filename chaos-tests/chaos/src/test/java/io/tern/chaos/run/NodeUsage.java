package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.ServerMemory;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.container.Shell;
import io.tern.chaos.report.Trend;
import io.tern.disk.SegmentStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What a node's process uses at one moment. Measuring it causes a full garbage collection. */
record NodeUsage(
    long nanos,
    ServerMemory memory,
    long nativeBytes,
    long cacheBytes,
    long threads,
    long openFiles,
    long segmentBytes,
    long otherBytes) {
  private static final double MIB = 1 << 20;
  private static final double KIB = 1 << 10;
  private static final int CHARTED_CLASSES = 10;

  static NodeUsage of(ContainerNode node) {
    long pid = node.pid();
    long otherBytes = diskBytes(node.data(), "--exclude=" + SegmentStore.FOLDER);
    long segmentBytes = Math.max(0, diskBytes(node.data(), "--") - otherBytes);
    return new NodeUsage(
        System.nanoTime(),
        ServerMemory.of(pid),
        ServerMemory.nativeBytes(pid),
        cacheBytes(node),
        entries(pid, "task"),
        entries(pid, "fd"),
        segmentBytes,
        otherBytes);
  }

  private static long cacheBytes(ContainerNode node) {
    return await("metrics of " + node.nodeId())
        .atMost(Soak.ROUND)
        .ignoreException(UncheckedIOException.class)
        .until(() -> node.get("/metrics"), page -> page.statusCode() == 200)
        .body()
        .lines()
        .filter(line -> line.startsWith("tern_rocksdb_cache_bytes"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
  }

  /** Counts hard links once. A file that is deleted meanwhile causes only a warning. */
  private static long diskBytes(Path folder, String option) {
    String total =
        Shell.attempt("du", "-sk", option, folder.toString()).output().lines().toList().getLast();
    return 1_024 * Long.parseLong(total.substring(0, total.indexOf('\t')));
  }

  private static long entries(long pid, String folder) {
    try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
      return entries.count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Trend> trends(List<NodeUsage> all) {
    return List.of(
        new Trend("Live heap in MiB", true, samples(all, at -> at.memory.liveHeapBytes() / MIB)),
        new Trend(
            "Resident memory in MiB", true, samples(all, at -> at.memory.residentBytes() / MIB)),
        new Trend(
            "Native allocations without the RocksDB cache in MiB",
            true,
            samples(all, at -> (at.nativeBytes - at.cacheBytes) / MIB)),
        new Trend(
            "RocksDB cache, which fills up to its limit, in MiB",
            false,
            samples(all, at -> at.cacheBytes / MIB)),
        new Trend("Threads", true, samples(all, at -> (double) at.threads)),
        new Trend("Open files", true, samples(all, at -> (double) at.openFiles)),
        new Trend(
            "Disk without stream records in MiB", true, samples(all, at -> at.otherBytes / MIB)),
        new Trend(
            "Stream records, retained for a day, in MiB",
            false,
            samples(all, at -> at.segmentBytes / MIB)));
  }

  /** The largest classes whose objects keep growing, to explain a rise of the live heap. */
  static List<Trend> risingClasses(List<NodeUsage> all) {
    return all.getLast().memory.bytesByClass().keySet().stream()
        .map(name ->
            new Trend(
                "Objects of " + name + " in KiB",
                false,
                samples(all, at -> at.memory.bytesByClass().getOrDefault(name, 0L) / KIB)))
        .filter(Trend::keepsRising)
        .limit(CHARTED_CLASSES)
        .toList();
  }

  private static List<Trend.Sample> samples(
      List<NodeUsage> all, ToDoubleFunction<NodeUsage> value) {
    return all.stream().map(at -> new Trend.Sample(at.nanos, value.applyAsDouble(at))).toList();
  }
}
