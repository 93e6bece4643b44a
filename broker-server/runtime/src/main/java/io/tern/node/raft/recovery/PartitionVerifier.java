package io.tern.node.raft.recovery;

import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.DiskFault;
import io.tern.disk.StorageFailure;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.log.GroupFile;
import io.tern.node.raft.log.LogDamaged;
import io.tern.node.raft.log.LogRecovery;
import io.tern.node.raft.log.MembersFile;
import io.tern.node.raft.log.VoteFile;
import io.tern.node.raft.log.VoteLost;
import io.tern.node.raft.replica.Replica;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at all files of a partition before Ratis does, and opens the replica if they are sound: its
 * vote, its checkpoints, its log. Asked by {@code RaftNode} at start and after healing.
 */
public final class PartitionVerifier {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionVerifier.class);

  /** Each needs memory for what it reads. */
  private static final int AT_ONCE = 4;

  /** What came of it. */
  public sealed interface Finding {

    /** Ready for Ratis. */
    record Sound(Replica replica) implements Finding {}

    /** Must not take part; the message of the reason names file and place. */
    record Damaged(RuntimeException reason) implements Finding {}
  }

  /** Makes a replica from its folder. */
  @FunctionalInterface
  public interface Opening {
    Replica open(PartitionId partition, Path folder);
  }

  private final RaftSettings settings;
  private final Set<RaftPeer> founders;
  private final Opening opening;
  private final LogRecovery doctor = new LogRecovery(RaftSettings.APPEND_BYTES);

  public PartitionVerifier(RaftSettings settings, List<RaftPeer> founders, Opening opening) {
    this.settings = settings;
    this.founders = Set.copyOf(founders);
    this.opening = opening;
  }

  /**
   * Examines and opens several at once: each waits for the disk, and a restart reads much. When one
   * cannot be opened, none stays open.
   */
  public Map<PartitionId, Finding> examine(Collection<PartitionId> partitions) throws IOException {
    Map<PartitionId, Future<Finding>> exams = new TreeMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      partitions.forEach(each -> exams.put(each, threads.submit(() -> examine(each))));
    }
    Map<PartitionId, Finding> found = new TreeMap<>();
    Throwable failure = null;
    for (var exam : exams.entrySet()) {
      if (exam.getValue().state() == Future.State.SUCCESS) {
        found.put(exam.getKey(), exam.getValue().resultNow());
      } else if (failure == null) {
        failure = exam.getValue().exceptionNow();
      }
    }
    if (failure == null) {
      return found;
    }
    for (Finding finding : found.values()) {
      if (finding instanceof Finding.Sound sound) {
        sound.replica().closeStore();
      }
    }
    switch (failure) {
      case IOException told -> throw told;
      case RuntimeException told -> throw told;
      default -> throw new IOException("Cannot open the partitions", failure);
    }
  }

  /** Examines and opens. Changes nothing that is not understood. */
  public Finding examine(PartitionId partition) throws IOException {
    PartitionMarks marks = marks(partition);
    Optional<String> unfinished = marks.find(PartitionMarks.Mark.HEALING);
    if (unfinished.isPresent()) {
      String told = String.join(": ", unfinished.get().lines().toList());
      return new Finding.Damaged(
          new IllegalStateException(
              told.isEmpty()
                  ? "it was marked to be healed"
                  : "its healing was interrupted (" + told + ")"));
    }
    try {
      Replica replica = open(partition);
      if (marks.find(PartitionMarks.Mark.SUSPECT).isPresent()) {
        LOG.warn("Partition {} was suspect; all its files are sound", partition.number());
        marks.clear(PartitionMarks.Mark.SUSPECT);
      }
      return new Finding.Sound(replica);
    } catch (LogDamaged | DamagedCheckpoint | VoteLost damaged) {
      return new Finding.Damaged(damaged);
    } catch (StorageFailure failure) {
      if (DiskFault.of(failure).orElse(null) == DiskFault.DAMAGED) {
        return new Finding.Damaged(failure);
      }
      throw failure;
    }
  }

  private PartitionMarks marks(PartitionId partition) {
    return new PartitionMarks(settings.partitionFolder(partition.number()));
  }

  private Replica open(PartitionId partition) throws IOException {
    Path current = settings.logFolder(partition);
    Replica replica = opening.open(partition, settings.partitionFolder(partition.number()));
    try {
      boolean hasLog = LogRecovery.hasSegments(current);
      checkVote(new VoteFile(current), hasLog || replica.shelf().hasCheckpoints());
      if (!hasLog && replica.newestCheckpoint().isNone() && replica.shelf().hasCheckpoints()) {
        throw new LogDamaged(current, 0, 0, "there is no log, and no checkpoint is intact");
      }
      if (hasLog || marks(partition).find(PartitionMarks.Mark.JOINING).isEmpty()) {
        doctor.examine(current, replica.newestCheckpoint().index());
      }
      if (doctor.endsBefore(current, replica.newestCheckpoint().index())) {
        LOG.info("Partition {} finishes installing a fetched checkpoint", partition.number());
        // Without the log, an older checkpoint would lack acknowledged entries.
        replica.shelf().installed(replica.newestCheckpoint());
        LogRecovery.discard(current);
      }
      GroupFile group = new GroupFile(settings, partition);
      if (group.read().isEmpty()) {
        MembersFile.check(current, founders);
      }
      group.restore();
      return replica;
    } catch (RuntimeException | IOException failure) {
      replica.closeStore();
      throw failure;
    }
  }

  private static void checkVote(VoteFile vote, boolean partitionIsOld) {
    if (vote.exists()) {
      vote.damage()
          .ifPresent(damage -> {
            throw new VoteLost(vote.path(), damage);
          });
    } else if (partitionIsOld) {
      throw new VoteLost(vote.path(), "it is missing");
    }
  }
}
