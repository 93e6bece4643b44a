package io.tern.node.backup;

import io.tern.command.output.Answer;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.node.backup.BackupSet.Member;
import io.tern.node.config.WallClock;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupManifest;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code tern cluster backup --keep}: adds a backup to a {@link BackupSet}, and deletes old ones
 * only after the new one is complete.
 */
final class ScheduledBackup {
  private final Console console;
  private final BackupJob job;
  private final BackupStore place;
  private final BackupSet set;
  private final boolean verify;

  ScheduledBackup(Console console, BackupJob job, BackupStore place, boolean verify) {
    this.console = console;
    this.job = job;
    this.place = place;
    this.set = new BackupSet(place);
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
    Member base = set.newest().orElse(null);
    Member next = set.next(WallClock.system().wallMillis());
    BackupJob.Copy copy;
    try {
      copy = copy(next, base);
    } catch (IOException | CommandFailure failure) {
      discard(next, failure);
      throw failure;
    }
    job.complete(next.store(), copy, verify);
    return new Added(next, copy, base == null || copy.reusedBytes() == 0 ? null : base.name());
  }

  Answer run(int keep) throws IOException {
    Added added = add();
    List<String> deleted = prune(keep);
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

  private BackupJob.Copy copy(Member next, @Nullable Member base) throws IOException {
    BackupManifest previous = base == null ? BackupManifest.getDefaultInstance() : base.manifest();
    BackupJob.Copy copy =
        job.copy(
            next.store(),
            base == null ? null : base.store(),
            taken -> requireSuccessor(previous, taken));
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
      return copy(next, null);
    }
  }

  /** Otherwise a cluster that was lost and started empty would replace its own good backups. */
  private void requireSuccessor(BackupManifest previous, BackupManifest taken) {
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
  private List<String> prune(int keep) throws IOException {
    BackupSet.Retention retention = set.keep(keep);
    if (retention.kept().isEmpty()) {
      throw CommandFailure.refused(
          ("the backup is complete, but listing %s does not show it, so old backups cannot be"
                  + " deleted; the URL of a bucket must have the bucket's name in its path")
              .formatted(place.show("")));
    }
    new LogArchive(place).prune(retention.kept().getFirst().manifest());
    return retention.deleted();
  }
}
