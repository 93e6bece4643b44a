package io.tern.node.raft.recovery;

import io.tern.disk.AppliedIndex;
import io.tern.disk.CheckpointManifest;
import io.tern.disk.Checkpoints;
import io.tern.disk.DamagedCheckpoint;
import io.tern.node.raft.CommittedLog;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.log.SegmentFile;
import io.tern.proto.cluster.LogBatch;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * What the folder of a stopped node holds of one partition: a checkpoint and the log after it, up
 * to its end or its first damage. It only reads. Used by the rescue.
 */
public final class StoppedReplica {
  /** The sound entries at the beginning of a log file. */
  private record Stretch(SegmentFile file, AppliedIndex last) {}

  private final Checkpoints.@Nullable Kept start;
  private final Deque<Stretch> log = new ArrayDeque<>();
  private final List<String> damage;
  private AppliedIndex last;

  private StoppedReplica(
      Checkpoints.@Nullable Kept start, List<Stretch> files, List<String> damage) {
    this.start = start;
    this.damage = damage;
    this.last = start == null ? AppliedIndex.NONE : start.applied();
    for (Stretch stretch : files) {
      if (stretch.file().firstIndex() <= last.index() + 1
          && stretch.last().index() > last.index()) {
        log.add(stretch);
        last = stretch.last();
      }
    }
  }

  /**
   * Empty if the folder has no usable replica of the partition.
   *
   * <p>Of the starts that lead equally far it takes the earliest, because a rescue can deliver only
   * those crossings again that are still in an outbox at the start or enter it later.
   */
  public static Optional<StoppedReplica> in(Path data, PartitionId partition) throws IOException {
    RaftSettings settings = RaftSettings.clustered(data);
    Path folder = settings.partitionFolder(partition.number());
    PartitionMarks marks = new PartitionMarks(folder);
    if (marks.find(PartitionMarks.Mark.HEALING).isPresent()
        || marks.find(PartitionMarks.Mark.REMOVED).isPresent()) {
      return Optional.empty();
    }
    List<String> damage = new ArrayList<>();
    List<Stretch> files = stretches(settings.logFolder(partition), damage);
    StoppedReplica best = new StoppedReplica(null, files, damage);
    Checkpoints checkpoints = new Checkpoints(folder.resolve("checkpoints"));
    Optional<Checkpoints.Kept> newest = checkpoints.newest();
    Optional<Checkpoints.Kept> older = newest.flatMap(kept -> checkpoints.before(kept.applied()));
    for (Checkpoints.Kept kept : Stream.concat(older.stream(), newest.stream()).toList()) {
      StoppedReplica other = new StoppedReplica(kept, files, damage);
      if (other.last.index() > best.last.index() && isSound(kept, damage)) {
        best = other;
      }
    }
    return best.last.isNone() ? Optional.empty() : Optional.of(best);
  }

  private static boolean isSound(Checkpoints.Kept kept, List<String> damage) {
    try {
      CheckpointManifest.read(kept.directory()).verify(kept.directory(), Long.MAX_VALUE);
      return true;
    } catch (DamagedCheckpoint damaged) {
      damage.add(String.valueOf(damaged.getMessage()));
      return false;
    }
  }

  private static List<Stretch> stretches(Path current, List<String> damage) throws IOException {
    List<Stretch> stretches = new ArrayList<>();
    if (!LogRecovery.hasSegments(current)) {
      return stretches;
    }
    for (SegmentFile file : LogRecovery.segments(current)) {
      List<LogEntryProto> entries = new ArrayList<>();
      SegmentFile.Finding finding = file.read(RaftSettings.APPEND_BYTES, entries);
      // A torn end of the open file was never acknowledged.
      boolean isDamaged =
          switch (finding) {
            case SegmentFile.Finding.Whole whole -> whole.lastIndex() < file.lastIndex();
            case SegmentFile.Finding.Broken broken -> !file.isOpen() || broken.validAfter() >= 0;
          };
      if (isDamaged) {
        damage.add(file.path() + " is damaged at entry " + (file.firstIndex() + entries.size()));
      }
      if (!entries.isEmpty()) {
        LogEntryProto last = entries.getLast();
        stretches.add(new Stretch(file, new AppliedIndex(last.getTerm(), last.getIndex())));
      }
    }
    return stretches;
  }

  /** The checkpoint to begin with; empty to begin with nothing. */
  public Optional<Path> checkpoint() {
    return Optional.ofNullable(start).map(Checkpoints.Kept::directory);
  }

  /** The newest entry. Nothing on the disk says whether it was committed. */
  public AppliedIndex last() {
    return last;
  }

  /** The damaged files that were found, one line for each. */
  public List<String> damage() {
    return List.copyOf(damage);
  }

  /** The entries of the next log file, of which the checkpoint may hold some; null at the end. */
  public @Nullable LogBatch nextBatch() throws IOException {
    Stretch stretch = log.poll();
    if (stretch == null) {
      return null;
    }
    List<LogEntryProto> entries = new ArrayList<>();
    var _ = stretch.file().read(RaftSettings.APPEND_BYTES, entries);
    LogBatch.Builder batch = LogBatch.newBuilder().setFirstIndex(stretch.file().firstIndex());
    entries.forEach(entry -> batch.addEntries(CommittedLog.slot(entry)));
    return batch.build();
  }
}
