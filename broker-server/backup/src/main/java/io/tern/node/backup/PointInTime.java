package io.tern.node.backup;

import io.tern.command.output.ProgressBar;
import io.tern.disk.Folders;
import io.tern.disk.RocksSettings;
import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.recovery.RestoredReplica;
import io.tern.proto.cluster.LogBatch;
import io.tern.proto.cluster.LogObject;
import io.tern.state.PartitionId;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Brings a backup forward to a given time with the {@link LogArchive}. The result depends only on
 * the time, not on how far the archive has grown since, so every node of a new cluster gets the
 * same. Used by {@link Restore}.
 */
final class PointInTime {
  /** The checkpoints of a backup are taken within one hold; twice that allows for clocks. */
  private static final long BACKUP_SPAN_MILLIS = 2 * ClusterLimits.BACKUP_HOLD_MILLIS;

  /**
   * The state at that time.
   *
   * @param checkpoints of the partitions that this node gets
   * @param markMillis earlier than the time that was asked for if the nodes' clocks differed
   */
  record State(SortedMap<PartitionId, Path> checkpoints, int dataPartitions, long markMillis) {}

  private final long untilMillis;
  private final MachineFactory machines;
  private final BackupStore backup;
  private final LogRun run;
  private final List<LogRun.Name> objects;

  private PointInTime(
      long untilMillis,
      MachineFactory machines,
      BackupStore backup,
      LogRun run,
      List<LogRun.Name> objects) {
    this.untilMillis = untilMillis;
    this.machines = machines;
    this.backup = backup;
    this.run = run;
    this.objects = objects;
  }

  /** Finds the backup and the objects for that time, or says which times can be restored. */
  static PointInTime find(BackupStore place, long untilMillis, MachineFactory machines)
      throws IOException {
    LogArchive archive = new LogArchive(place);
    LogArchive.Window window =
        archive.windowAt(untilMillis, untilMillis - BACKUP_SPAN_MILLIS).orElse(null);
    if (window == null) {
      throw outside(place, untilMillis, archive.windows());
    }
    List<LogRun.Name> objects =
        window.objects().subList(0, LogRun.firstAt(untilMillis, window.objects()) + 1);
    int first = window.run().firstAfter(window.backup().manifest(), objects);
    return new PointInTime(
        untilMillis,
        machines,
        window.backup().store(),
        window.run(),
        objects.subList(first, objects.size()));
  }

  private static CommandFailure outside(
      BackupStore place, long untilMillis, List<LogArchive.Window> windows) {
    if (windows.isEmpty()) {
      return CommandFailure.refused(
          ("%s has no log archive that continues a backup; --until needs one, as"
                  + " \"tern cluster backup --follow\" writes it")
              .formatted(place.show("")));
    }
    LogArchive.Window last = windows.getLast();
    return CommandFailure.refused(
        "the log archive does not cover %s; it covers %s, and its last object is %s"
            .formatted(
                Instant.ofEpochMilli(untilMillis),
                windows.stream().map(LogArchive.Window::text).collect(Collectors.joining(" and ")),
                last.run().store().show(last.objects().getLast().text())));
  }

  long untilMillis() {
    return untilMillis;
  }

  /** The backup that the replay begins with. */
  BackupStore backup() {
    return backup;
  }

  /**
   * Where a replay begins.
   *
   * @param catalogue its checkpoint, which is already downloaded
   * @param isOwn whether this node gets the partition
   */
  record Start(Path catalogue, PartitionDownloads downloads, Predicate<PartitionId> isOwn) {}

  /**
   * Replays the logs of all partitions, because each can hold back entries of the others. Of those
   * that other nodes get, it stores only the index.
   *
   * @param data the new node's folder, which gets the segments of its own partitions
   * @param work a folder on the same disk
   */
  State replay(Path data, Path work, Start start, RocksSettings rocks, ProgressBar progress)
      throws IOException {
    Function<PartitionId, Path> folders =
        id -> RestoredReplica.folder(start.isOwn().test(id) ? data : work, id);
    List<PartitionId> tooNew;
    State state;
    try (Replay replay =
        new Replay(new Replay.Scope(untilMillis, true), rocks, machines, folders, start.isOwn())) {
      Map<PartitionId, LogSpool> spools = openAll(replay, start, work);
      progress.end();
      AtomicInteger done = new AtomicInteger();
      run.readAll(
          objects,
          object -> {
            byPartition(object)
                .forEach((id, batches) -> {
                  LogSpool spool = spools.computeIfAbsent(id, _ -> open(replay, id, null, work));
                  if (!replay.partition(id).isStopped()) {
                    spool.add(batches);
                  }
                });
            replay.advance();
            progress.show("log objects replayed:", done.incrementAndGet(), objects.size());
          });
      state =
          new State(
              replay.checkpoints(work.resolve("replayed")),
              replay.defined().size() - 1,
              markOf(replay));
      tooNew = new ArrayList<>(replay.ids());
      tooNew.removeAll(replay.defined());
    }
    for (PartitionId id : tooNew) {
      Folders.delete(folders.apply(id));
    }
    return state;
  }

  /**
   * The partitions of other nodes come first, while the disk still has room for a whole checkpoint.
   * Each download is deleted at once, or it would keep the files that the replay replaces.
   */
  private Map<PartitionId, LogSpool> openAll(Replay replay, Start start, Path work)
      throws IOException {
    Map<PartitionId, LogSpool> spools = new HashMap<>();
    spools.put(PartitionId.CATALOGUE, open(replay, PartitionId.CATALOGUE, start.catalogue(), work));
    Folders.delete(start.catalogue());
    PartitionDownloads downloads = start.downloads();
    List<PartitionId> ids = new ArrayList<>(downloads.dataPartitions());
    ids.sort(Comparator.comparing(start.isOwn()::test));
    for (PartitionId id : ids) {
      Path checkpoint = start.isOwn().test(id) ? downloads.whole(id) : downloads.checkpoint(id);
      spools.put(id, open(replay, id, checkpoint, work));
      Folders.delete(checkpoint);
    }
    return spools;
  }

  private LogSpool open(Replay replay, PartitionId id, @Nullable Path checkpoint, Path work) {
    LogSpool spool = new LogSpool(work.resolve("log-" + id.number()));
    replay.add(id, checkpoint, spool);
    requireNotLater(replay.partition(id));
    return spool;
  }

  private static Map<PartitionId, List<LogBatch>> byPartition(LogObject object) {
    return object.getBatchesList().stream()
        .collect(Collectors.groupingBy(batch -> new PartitionId(batch.getPartition())));
  }

  /** A backup's checkpoints are a little later than its mark. */
  private void requireNotLater(ReplayedPartition partition) {
    long millis = partition.clock().wallMillis();
    if (millis > untilMillis) {
      throw CommandFailure.refused(
          "the backup %s already has an entry of %s; choose a later time"
              .formatted(backup.show(""), Instant.ofEpochMilli(millis)));
    }
  }

  /** An entry still waits if what caused it has a later time, by another node's clock. */
  private long markOf(Replay replay) {
    return replay.ids().stream()
        .mapToLong(id -> replay.partition(id).waitingMillis())
        .reduce(untilMillis, Math::min);
  }
}
