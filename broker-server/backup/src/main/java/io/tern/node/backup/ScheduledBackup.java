package io.tern.node.backup;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.node.backup.BackupSet.Member;
import io.tern.node.config.WallClock;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.LogReader;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code tern cluster backup --keep}: adds a backup to a {@link BackupSet}, and deletes old ones
 * only after the new one is complete.
 */
final class ScheduledBackup {
  private final Console console;
  private final BackupSource job;
  private final BackupStore place;
  private final BackupSet set;
  private final SetOwner owner;
  private final boolean verify;

  ScheduledBackup(Console console, BackupSource job, BackupStore place, boolean verify) {
    this.console = console;
    this.job = job;
    this.place = place;
    this.set = new BackupSet(place);
    this.owner = new SetOwner(place);
    this.verify = verify;
  }

  /**
   * A new, complete backup of the set.
   *
   * @param base the name of the backup that it took files from, if any
   */
  record Added(Member member, BackupJob.Copy copy, @Nullable String base) {}

  /** Takes the next backup, and deletes no other. */
  Added add() throws IOException {
    String cluster = owner.claim(job);
    Member base = set.newest().orElse(null);
    Member next = set.next(WallClock.system().wallMillis());
    BackupJob.Copy copy;
    try {
      copy = copy(next, base, cluster);
      // The set may have been taken over meanwhile.
      owner.require(copy.manifest().getClusterId());
    } catch (IOException | CommandFailure failure) {
      discard(next, failure);
      throw failure;
    }
    job.complete(next.store(), copy, verify);
    return new Added(next, copy, base == null || copy.reusedBytes() == 0 ? null : base.name());
  }

  Answer run(int keep) throws IOException {
    List<LogReader> readers = job.identify().getLogReadersList();
    Added added = add();
    List<String> deleted = prune(keep, readers);
    Value.Fields fields =
        Value.fields().with("verified", verify).with("deleted", Value.texts(deleted));
    Answer answer = added.copy().answer(place.show(added.member().name()), added.base(), fields);
    if (verify) {
      answer = answer.andLine("verified: every file matches its checksum");
    }
    for (String name : deleted) {
      answer = answer.andLine("deleted " + place.show(name));
    }
    return answer;
  }

  private BackupJob.Copy copy(Member next, @Nullable Member base, String cluster)
      throws IOException {
    BackupManifest previous = base == null ? BackupManifest.getDefaultInstance() : base.manifest();
    BackupJob.Copy copy =
        job.copy(
            next.store(),
            base == null ? null : base.store(),
            taken -> requireSuccessor(cluster, previous, taken));
    try {
      if (verify) {
        BackupVerifier.verify(next.store(), copy.manifest(), ProgressBar.on(console));
      }
      return copy;
    } catch (CommandFailure damaged) {
      if (base == null || copy.reusedBytes() == 0) {
        throw damaged;
      }
      // Otherwise every later backup would inherit the damage.
      console
          .err()
          .println(
              "tern: copying everything again, because %s may be damaged: %s"
                  .formatted(place.show(base.name()), damaged.line()));
      set.delete(next.name());
      return copy(next, null, cluster);
    }
  }

  /** A cluster that was started from snapshots of its disks has the same ID, but shorter logs. */
  private void requireSuccessor(String cluster, BackupManifest previous, BackupManifest taken) {
    if (!cluster.isEmpty() && !cluster.equals(taken.getClusterId())) {
      throw CommandFailure.refused("the node that answers now is not in the cluster " + cluster);
    }
    if (!previous.getClusterId().equals(cluster)) {
      return;
    }
    for (BackupCheckpoint partition : previous.getPartitionsList()) {
      int number = partition.getPartition();
      if (number >= taken.getPartitionsCount()
          || taken.getPartitions(number).getIndex() < partition.getIndex()) {
        throw CommandFailure.refused(
            ("the newest backup in %s has data that this cluster never had, so it is a different"
                    + " cluster or was restored to an earlier time; back it up to another location")
                .formatted(place.show("")));
      }
    }
  }

  /** Failed runs must not fill the disk. What cannot be deleted now expires like a backup. */
  private void discard(Member incomplete, Exception cause) {
    try {
      set.delete(incomplete.name());
    } catch (IOException | CommandFailure alsoFailed) {
      cause.addSuppressed(alsoFailed);
    }
  }

  /** Returns the names of the backups that it deleted. */
  private List<String> prune(int keep, List<LogReader> readers) throws IOException {
    BackupSet.Retention retention = set.keep(keep);
    if (retention.kept().isEmpty()) {
      throw BackupSet.unlisted(place);
    }
    new LogArchive(place)
        .prune(
            retention.kept().getFirst().manifest(),
            readers.stream().map(LogReader::getCursor).toList());
    return retention.deleted();
  }
}
