package io.tern.node.backup;

import io.grpc.Status;
import io.tern.command.output.Answer;
import io.tern.command.output.CommandFailure;
import io.tern.command.output.Console;
import io.tern.command.output.Exit;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.BackupManifest;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern cluster backup}. */
@CommandLine.Command(
    name = "backup",
    description = {
      "Backs up the whole cluster while it keeps running.",
      "At the end, the command prints a time, called the mark. The backup contains every"
          + " message that was acknowledged before that time. The command connects to every node,"
          + " at the address that 'tern cluster nodes' shows.",
      "If the cluster requires authentication, pass its key with --credentials. If it uses"
          + " TLS, pass --ca. For a bucket, put the bucket's key in AWS_ACCESS_KEY_ID and"
          + " AWS_SECRET_ACCESS_KEY, and its region in AWS_REGION."
    },
    footer = {
      "  tern cluster backup /var/backups/tern/monday",
      "  tern cluster backup /var/backups/tern/tuesday --base /var/backups/tern/monday",
      "",
      "  tern cluster backup https://s3.example.com/my-bucket/tern/monday"
    })
public final class BackupCommand implements Callable<Integer> {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

  private final Console console;

  @CommandLine.Parameters(
      paramLabel = "PLACE",
      description =
          "A local directory, or the URL of an S3-compatible bucket with a prefix. It must"
              + " not contain a backup yet.")
  private String place = "";

  @CommandLine.Option(
      names = "--base",
      paramLabel = "PLACE",
      description =
          "An earlier backup. The stream records that it holds are taken from there instead of"
              + " from the cluster. The new backup is complete by itself, so you may delete the"
              + " earlier one afterwards.")
  private @Nullable String base;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public BackupCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    BackupStore target = BackupStore.of(place, System.getenv());
    if (ManifestFile.isIn(target)) {
      throw CommandFailure.refused(
          "a backup already exists there, see " + target.show(ManifestFile.NAME));
    }
    SegmentBackup segments =
        new SegmentBackup(target, base == null ? null : BackupStore.of(base, System.getenv()));
    BackupRun run = new BackupRun(target, segments, ProgressBar.on(console));
    for (int attempt = 1; ; attempt++) {
      try {
        return client.ask(
            console,
            session -> answer(run.attempt(session), run.heldMillis(), segments.reusedBytes()));
      } catch (BackupInterrupted interrupted) {
        if (attempt == ClusterLimits.BACKUP_ATTEMPTS) {
          throw new CommandFailure(
              Exit.FAILED,
              "the backup failed after " + attempt + " attempts: " + reason(interrupted));
        }
        console.err().println("tern: restarting the backup: " + reason(interrupted));
      } catch (CommandFailure failure) {
        // A node that went away a moment ago; at first it is more likely a wrong address.
        if (failure.exit() != Exit.UNREACHABLE
            || attempt == 1
            || attempt == ClusterLimits.BACKUP_ATTEMPTS) {
          throw target instanceof BucketBackupStore ? withKeyAdvice(failure) : failure;
        }
      }
      RetryPauses.after(attempt);
    }
  }

  /** Without --credentials, the variables that hold the bucket's key sign for the cluster too. */
  private CommandFailure withKeyAdvice(CommandFailure failure) throws IOException {
    Status.Code code = Status.fromThrowable(failure).getCode();
    boolean isRefused =
        code == Status.Code.UNAUTHENTICATED || code == Status.Code.PERMISSION_DENIED;
    return isRefused && client.credentials().accessKey().equals(System.getenv("AWS_ACCESS_KEY_ID"))
        ? new CommandFailure(
            failure.exit(),
            failure.line()
                + "; the cluster was called with the bucket's key from AWS_ACCESS_KEY_ID: give the"
                + " cluster's key with --credentials FILE",
            failure)
        : failure;
  }

  private static String reason(BackupInterrupted interrupted) {
    return String.valueOf(interrupted.getMessage());
  }

  private static String size(long bytes) {
    double amount = bytes / 1024.0;
    int unit = 0;
    for (; amount >= 1024 && unit < UNITS.size() - 1; unit++) {
      amount /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
  }

  private Answer answer(BackupManifest manifest, long heldMillis, long reusedBytes) {
    String mark = Instant.ofEpochMilli(manifest.getMarkMillis()).toString();
    long bytes = BackupRun.bytes(manifest);
    String reused = base == null ? "" : ", of which " + size(reusedBytes) + " came from " + base;
    return Answer.of(
        "backup written to %s: %s in %d partitions%s; it holds every message acknowledged before %s"
            .formatted(place, size(bytes), manifest.getPartitionsCount(), reused, mark),
        Value.fields()
            .with("place", place)
            .with("mark", mark)
            .with("markMillis", manifest.getMarkMillis())
            .with("partitions", manifest.getPartitionsCount())
            .with("bytes", bytes)
            .with("reusedBytes", reusedBytes)
            .with("heldMillis", heldMillis));
  }
}
