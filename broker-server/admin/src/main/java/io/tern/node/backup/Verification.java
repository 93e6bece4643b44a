package io.tern.node.backup;

import io.tern.command.output.Answer;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.BackupSegment;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** {@code tern cluster backup --verify}: checks one backup, or all of a set, without a cluster. */
final class Verification {
  private final Console console;
  private final List<String> lines = new ArrayList<>();
  private final List<Value> results = new ArrayList<>();
  private final List<Value> runs = new ArrayList<>();

  Verification(Console console) {
    this.console = console;
  }

  /**
   * Prints a line for each backup, and for each run of the log archive.
   *
   * @throws CommandFailure after that, if one of them is damaged
   */
  void run(String shown, BackupStore place, OutputFormat format) throws IOException {
    List<BackupSet.Member> members = BackupSet.membersOf(place);
    if (members.isEmpty()) {
      check(shown, place);
    }
    int damaged = 0;
    for (BackupSet.Member member : members) {
      String name = place.show(member.name());
      try {
        check(name, member.store());
      } catch (CommandFailure failure) {
        damaged++;
        lines.add(failure.line());
        results.add(result(name, false).with("error", failure.line()));
      }
    }
    List<LogArchive.Window> windows = new LogArchive(place).windows();
    int damagedWindows = 0;
    for (LogArchive.Window window : windows) {
      damagedWindows += check(window) ? 0 : 1;
    }
    new Answer(lines, Value.fields().with("backups", results).with("logArchive", runs))
        .print(format, console.out());
    if (damaged > 0) {
      throw CommandFailure.refused(
          "%d of %d backups failed the verification".formatted(damaged, members.size()));
    }
    if (damagedWindows > 0) {
      throw CommandFailure.refused("the log archive failed the verification");
    }
  }

  private boolean check(LogArchive.Window window) throws IOException {
    String name = window.run().store().show("");
    try {
      window.verify();
      lines.add(name + " is intact: it can restore " + window.text());
      runs.add(
          result(name, true)
              .with("from", Instant.ofEpochMilli(window.fromMillis()).toString())
              .with("until", Instant.ofEpochMilli(window.toMillis()).toString()));
      return true;
    } catch (CommandFailure failure) {
      lines.add(failure.line());
      runs.add(result(name, false).with("error", failure.line()));
      return false;
    }
  }

  private void check(String name, BackupStore backup) throws IOException {
    BackupManifest manifest = ManifestFile.read(backup);
    BackupVerifier.verify(backup, manifest, ProgressBar.on(console));
    String mark = Instant.ofEpochMilli(manifest.getMarkMillis()).toString();
    long bytes = BackupRun.bytes(manifest);
    lines.add(
        "%s is intact: %s in %d partitions, as of %s"
            .formatted(name, BackupJob.size(bytes), manifest.getPartitionsCount(), mark));
    long damaged =
        manifest.getPartitionsList().stream()
            .flatMap(each -> each.getSegmentsList().stream())
            .filter(BackupSegment::hasDamagedDigest)
            .count();
    if (damaged > 0) {
      lines.add("segments that were already damaged when they were rescued: " + damaged);
    }
    results.add(
        result(name, true)
            .with("mark", mark)
            .with("bytes", bytes)
            .with("damagedSegments", damaged));
  }

  private static Value.Fields result(String name, boolean intact) {
    return Value.fields().with("place", name).with("intact", intact);
  }
}
