package io.tern.node.backup;

import io.grpc.Status;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.ProgressBar;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.disk.Folders;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.CompletedBackup;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.KeptBackups;
import io.tern.proto.cluster.RecordBackupRequest;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The steps of {@code tern cluster backup} that talk to the cluster. */
final class BackupJob implements BackupSource {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

  /** A backup whose files are all in their place. It still lacks its manifest file. */
  record Copy(BackupManifest manifest, long heldMillis, long reusedBytes) {
    /**
     * The result for the user.
     *
     * @param more is added to the fields of the JSON document
     */
    Answer answer(String place, @Nullable String base, Value.Fields more) {
      String mark = Instant.ofEpochMilli(manifest.getMarkMillis()).toString();
      long bytes = BackupRun.bytes(manifest);
      String reused = base == null ? "" : ", of which " + size(reusedBytes) + " came from " + base;
      return Answer.of(
          "backup written to %s: %s in %d partitions%s; it holds every message acknowledged before %s"
              .formatted(place, size(bytes), manifest.getPartitionsCount(), reused, mark),
          more.with("place", place)
              .with("mark", mark)
              .with("markMillis", manifest.getMarkMillis())
              .with("partitions", manifest.getPartitionsCount())
              .with("bytes", bytes)
              .with("reusedBytes", reusedBytes)
              .with("heldMillis", heldMillis));
    }
  }

  private final Console console;
  private final ClientOptions client;
  private final boolean writesToBucket;

  BackupJob(Console console, ClientOptions client, String place) {
    this.console = console;
    this.client = client;
    this.writesToBucket = BackupStore.isBucket(place);
  }

  @Override
  public DescribeClusterResult identify() throws IOException {
    DescribeClusterResult cluster = describe();
    if (cluster.getBackups().getClusterId().isEmpty()) {
      record(RecordBackupRequest.getDefaultInstance(), "its ID");
      return describe();
    }
    return cluster;
  }

  private DescribeClusterResult describe() throws IOException {
    return ask(
        session -> session.cluster().describeCluster(DescribeClusterRequest.getDefaultInstance()));
  }

  @Override
  public void copyCatalogue(Path into) throws IOException {
    var _ =
        ask(session -> {
          Folders.delete(into);
          BackupRun.copyCatalogue(session, into);
          return into;
        });
  }

  @Override
  public Copy copy(BackupStore target, @Nullable BackupStore base, Consumer<BackupManifest> check)
      throws IOException {
    SegmentBackup segments = new SegmentBackup(target, base);
    BackupRun run = new BackupRun(target, segments, ProgressBar.on(console), check);
    BackupManifest manifest = ask(run::attempt);
    return new Copy(manifest, run.heldMillis(), segments.reusedBytes());
  }

  private interface Attempt<T> {
    T make(Session session) throws IOException;
  }

  /** Starts over when a node goes away. */
  private <T> T ask(Attempt<T> work) throws IOException {
    AtomicReference<T> result = new AtomicReference<>();
    for (int attempt = 1; ; attempt++) {
      try {
        var _ =
            client.run(session -> {
              result.set(work.make(session));
              return 0;
            });
        return Objects.requireNonNull(result.get());
      } catch (BackupInterrupted interrupted) {
        String reason = String.valueOf(interrupted.getMessage());
        if (attempt == ClusterLimits.BACKUP_ATTEMPTS) {
          throw new CommandFailure(
              Exit.FAILED, "the backup failed after " + attempt + " attempts: " + reason);
        }
        console.err().println("tern: restarting the backup: " + reason);
      } catch (CommandFailure failure) {
        // A node that went away a moment ago; at first it is more likely a wrong address.
        if (failure.exit() != Exit.UNREACHABLE
            || attempt == 1
            || attempt == ClusterLimits.BACKUP_ATTEMPTS) {
          throw writesToBucket ? withKeyAdvice(failure) : failure;
        }
      }
      RetryPauses.after(attempt);
    }
  }

  @Override
  public void complete(BackupStore target, Copy copy, boolean verified) throws IOException {
    ManifestFile.write(target, copy.manifest());
    CompletedBackup.Builder backup =
        CompletedBackup.newBuilder()
            .setMarkMillis(copy.manifest().getMarkMillis())
            .setBytes(BackupRun.bytes(copy.manifest()))
            .setVerified(verified);
    record(RecordBackupRequest.newBuilder().setBackup(backup).build(), "this backup");
  }

  /** Tells the cluster how old its newest backup may get; 0 for any age. */
  void expect(int maxAgeSeconds) throws IOException {
    record(
        RecordBackupRequest.newBuilder().setMaxAgeSeconds(maxAgeSeconds).build(),
        "the maximum age of backups");
  }

  /** Tells the cluster how far the set reaches back, so that it keeps what those backups need. */
  void recordSet(BackupStore set) throws IOException {
    OptionalLong oldest =
        new BackupSet(set)
            .oldestMarkMillis(failure ->
                console
                    .err()
                    .println(
                        "tern: the cluster keeps all tiered records and master keys while a backup cannot be read: "
                            + failure.getMessage()));
    if (oldest.isPresent()) {
      KeptBackups.Builder kept =
          KeptBackups.newBuilder()
              .setLocation(set.location())
              .setOldestMarkMillis(oldest.getAsLong());
      record(RecordBackupRequest.newBuilder().setSet(kept).build(), "the backup set");
    }
  }

  /** Makes the cluster forget the set. */
  void forgetSet(String location) throws IOException {
    List<String> known =
        describe().getBackups().getSetsList().stream().map(KeptBackups::getLocation).toList();
    if (!known.contains(location)) {
      throw CommandFailure.refused(
          "the cluster knows no backup set in %s; it knows %s"
              .formatted(location, known.isEmpty() ? "none" : String.join(", ", known)));
    }
    RecordBackupRequest request =
        RecordBackupRequest.newBuilder()
            .setSet(KeptBackups.newBuilder().setLocation(location))
            .build();
    var _ = ask(session -> session.cluster().recordBackup(request));
  }

  /** Never fails: a cluster that cannot write, perhaps for lack of space, needs its backup most. */
  private void record(RecordBackupRequest request, String what) throws IOException {
    try {
      var _ =
          client.run(session -> {
            var _ = session.cluster().recordBackup(request);
            return 0;
          });
    } catch (CommandFailure failure) {
      console.err().println("tern: the cluster did not record " + what + ": " + failure.line());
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

  static String size(long bytes) {
    double amount = bytes / 1024.0;
    int unit = 0;
    for (; amount >= 1024 && unit < UNITS.size() - 1; unit++) {
      amount /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
  }
}
