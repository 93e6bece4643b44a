package io.tern.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.outbound.BucketFailure;
import io.tern.node.raft.MachineFactory;
import io.tern.state.FeatureLevel;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Clusters that use one backup set in a random order, and a model of what the set must hold. */
final class SetHistory implements AutoCloseable {
  private static final int CLUSTERS = 4;
  private static final Console QUIET =
      new Console(
          new PrintWriter(Writer.nullWriter()),
          new PrintWriter(Writer.nullWriter()),
          InputStream.nullInputStream(),
          () -> false);

  private record Run(SmallCluster cluster, long endMillis) {}

  private interface Action {
    void run() throws IOException;
  }

  private final Path folder;
  private final Random random;
  private final AtomicLong clock =
      new AtomicLong(Instant.parse("2026-06-01T00:00:00Z").toEpochMilli());
  private final RocksSettings rocks = new RocksSettings(RocksBudget.SMALL);
  private final MemoryBucket bucket = new MemoryBucket();
  private final BackupStore place = bucket.store();
  private final List<SmallCluster> clusters = new ArrayList<>();

  /** Who took the backup with each mark, and who wrote the run with each start. */
  private final NavigableMap<Long, SmallCluster> backups = new TreeMap<>();

  private final NavigableMap<Long, Run> runs = new TreeMap<>();
  private SmallCluster owner;
  private int folders;

  /** Half of the sets begin without IDs, as those of older versions do. */
  SetHistory(Path folder, Random random) throws IOException {
    this.folder = folder;
    this.random = random;
    owner = new SmallCluster(nextFolder(), clock, rocks);
    clusters.add(owner);
    if (random.nextBoolean()) {
      owner.upgrade(FeatureLevel.CLUSTER_IDENTITY);
    }
    archive(owner);
    var _ = new ScheduledBackup(QUIET, owner, place, false).add();
    backups.put(marks().getFirst(), owner);
  }

  void step() throws IOException {
    clock.addAndGet(random.nextInt(30_000));
    clusters.forEach(SmallCluster::write);
    SmallCluster cluster = random.nextBoolean() ? owner : pick(clusters);
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> backUp(cluster, 1 + random.nextInt(4));
      case 4, 5 -> addCluster();
      case 6 -> cluster.stopArchiver();
      case 7 -> cluster.forgetReader();
      case 8 -> cluster.upgrade(FeatureLevel.CLUSTER_IDENTITY);
      case 9 -> {
        cluster.upgrade(FeatureLevel.CLUSTER_IDENTITY);
        var _ = new SetOwner(place).takeOver(cluster);
        owner = cluster;
      }
      default -> attempt(cluster, () -> archive(cluster));
    }
    List<LogArchive.Window> windows = new LogArchive(place).windows();
    assertThat(windows.stream().map(window -> List.of(window.fromMillis(), window.toMillis())))
        .as("the times that the set claims")
        .containsExactlyElementsOf(expectedWindows());
    for (LogArchive.Window window : windows) {
      window.verify();
    }
  }

  /** Restores each state that each window has, and the newest backup. */
  void restoreEverything() throws IOException {
    for (LogArchive.Window window : new LogArchive(place).windows()) {
      restoreAt(window, window.fromMillis()).close();
      for (long millis :
          writerOf(window).history.subMap(window.fromMillis(), window.toMillis()).keySet()) {
        restoreAt(window, millis).close();
      }
    }
    restoreNewest().close();
  }

  private List<List<Long>> expectedWindows() {
    List<List<Long>> windows = new ArrayList<>();
    runs.forEach((start, run) ->
        backups.subMap(start, run.endMillis()).entrySet().stream()
            .filter(backup -> backup.getValue().equals(run.cluster()))
            .findFirst()
            .ifPresent(first -> windows.add(List.of(first.getKey(), run.endMillis()))));
    return windows;
  }

  private void archive(SmallCluster cluster) throws IOException {
    runs.put(cluster.archive(place).startMillis(), new Run(cluster, clock.get()));
  }

  private void backUp(SmallCluster cluster, int keep) throws IOException {
    attempt(
        cluster,
        () -> {
          var _ = new ScheduledBackup(QUIET, cluster, place, random.nextBoolean()).run(keep);
        });
    List<Long> left = marks();
    backups.putIfAbsent(left.getLast(), cluster);
    assertThat(left).containsAll(backups.descendingKeySet().stream().limit(keep).toList());
    backups.keySet().retainAll(left);
  }

  /** The owner succeeds unless reads fail. Any other cluster fails, and changes nothing. */
  private void attempt(SmallCluster cluster, Action action) {
    Set<String> before = Set.copyOf(bucket.objects.keySet());
    boolean readsFail = random.nextInt(3) == 0;
    String part =
        pick(
            List.of(
                "/" + ManifestFile.NAME,
                "/" + ManifestFile.NAME,
                "owner-",
                "log/",
                "Z/0",
                "partition-",
                "backup-"));
    bucket.denied = name -> readsFail && name.contains(part);
    Throwable failure = catchThrowable(action::run);
    bucket.denied = _ -> false;
    if (!cluster.equals(owner)) {
      assertThat(failure).as("the refusal of another cluster").isInstanceOf(IOException.class);
      assertThat(bucket.objects.keySet()).isEqualTo(before);
    } else if (failure != null && !(readsFail && failure instanceof BucketFailure)) {
      throw new AssertionError("the owner failed", failure);
    }
  }

  private void addCluster() throws IOException {
    List<LogArchive.Window> windows = new LogArchive(place).windows();
    SmallCluster added;
    if (random.nextInt(3) == 0) {
      added = new SmallCluster(nextFolder(), clock, rocks);
    } else if (windows.isEmpty() || random.nextBoolean()) {
      added = restoreNewest();
    } else {
      LogArchive.Window window = pick(windows);
      added = restoreAt(window, random.nextLong(window.fromMillis(), window.toMillis() + 1));
    }
    if (clusters.size() == CLUSTERS) {
      added.close();
      return;
    }
    added.upgrade(FeatureLevel.CLUSTER_IDENTITY);
    // Its log is longer than the owner's.
    IntStream.range(0, 100).forEach(_ -> added.write());
    clusters.add(added);
  }

  private SmallCluster restoreNewest() throws IOException {
    String newest = new BackupSet(place).complete().getLast().name();
    bucket.denied = name -> name.startsWith(newest);
    assertThatThrownBy(() -> BackupSet.resolve(place, Long.MAX_VALUE)).hasMessageContaining("403");
    bucket.denied = _ -> false;
    return restore(
        BackupSet.resolve(place, Long.MAX_VALUE),
        null,
        backups.lastEntry().getValue(),
        backups.lastKey());
  }

  private SmallCluster restoreAt(LogArchive.Window window, long millis) throws IOException {
    PointInTime later = PointInTime.find(place, millis, MachineFactory::real);
    return restore(later.backup(), later, writerOf(window), millis);
  }

  private SmallCluster restore(
      BackupStore backup, @Nullable PointInTime later, SmallCluster original, long millis)
      throws IOException {
    Path data = nextFolder();
    var _ = new Restore(backup, later, ProgressBar.on(QUIET)).into(data, "n1", List.of());
    SmallCluster copy = new SmallCluster(data, clock, rocks);
    assertThat(copy.state()).isEqualTo(original.history.floorEntry(millis).getValue());
    return copy;
  }

  private SmallCluster writerOf(LogArchive.Window window) {
    return Objects.requireNonNull(runs.get(window.run().startMillis())).cluster();
  }

  private List<Long> marks() throws IOException {
    List<Long> marks = new ArrayList<>();
    for (BackupSet.Member member : new BackupSet(place).complete()) {
      marks.add(member.manifest().getMarkMillis());
    }
    return marks;
  }

  private Path nextFolder() {
    return folder.resolve("cluster-" + folders++);
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  @Override
  public void close() {
    clusters.forEach(SmallCluster::close);
    rocks.close();
    bucket.close();
  }
}
