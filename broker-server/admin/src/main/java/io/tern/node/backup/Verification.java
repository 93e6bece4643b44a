package io.tern.node.backup;

import io.tern.command.output.Answer;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Console;
import io.tern.command.output.OutputFormat;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.proto.cluster.BackupManifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** {@code tern cluster backup --verify}: checks one backup, or all of a set, without a cluster. */
final class Verification {
  private final Console console;
  private final List<String> lines = new ArrayList<>();
  private final List<Value> results = new ArrayList<>();

  Verification(Console console) {
    this.console = console;
  }

  /**
   * Prints a line for each backup.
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
    new Answer(lines, Value.fields().with("backups", results)).print(format, console.out());
    if (damaged > 0) {
      throw CommandFailure.refused(
          "%d of %d backups failed the verification".formatted(damaged, members.size()));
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
    results.add(result(name, true).with("mark", mark).with("bytes", bytes));
  }

  private static Value.Fields result(String name, boolean intact) {
    return Value.fields().with("place", name).with("intact", intact);
  }
}
