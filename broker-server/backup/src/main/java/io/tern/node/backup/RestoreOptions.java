package io.tern.node.backup;

import io.tern.command.output.ProgressBar;
import io.tern.node.config.NodeFolder;
import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.Bucket;
import io.tern.node.raft.MachineFactory;
import io.tern.support.CommandFailure;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options with which {@code tern serve} fills a new cluster from a backup. */
public final class RestoreOptions {
  /** Other parts of a node read AWS's variables too, and may need another identity. */
  private static final String PREFIX = "RESTORE_";

  @CommandLine.Option(
      names = "--restore-from",
      paramLabel = "PLACE",
      description =
          "Fills a new cluster from this backup or backup set: a directory, or the URL of a bucket."
              + " Set it on all nodes. A node that has data or joins an existing cluster ignores it.")
  private @Nullable String place;

  @CommandLine.Option(
      names = "--restore-until",
      paramLabel = "TIME",
      description =
          "With --restore-from: restores the state at this time, such as 2026-03-01T14:00:00Z,"
              + " from the log archive.")
  private @Nullable String until;

  @CommandLine.Option(
      names = "--restore-credentials-file",
      paramLabel = "FILE",
      description =
          "A file with the key for that bucket. Defaults to AWS's environment variables. Those"
              + " with the prefix RESTORE_, such as RESTORE_AWS_REGION, take precedence.")
  private @Nullable Path credentials;

  @CommandLine.Option(
      names = "--restore-ca",
      paramLabel = "FILE",
      description = "Additional CA certificates to trust for that bucket.")
  private @Nullable Path authorities;

  /**
   * Null without a restore. It reads nothing yet, because the backup may be gone at later starts.
   */
  public NodeFolder.@Nullable Filling filling(
      Path data, String nodeId, Supplier<MachineFactory> machines) {
    Long untilMillis = Restore.millis("--restore-until", until);
    String from = place;
    if (from == null) {
      if (until != null) {
        throw CommandFailure.usage("--restore-until needs --restore-from");
      }
      return null;
    }
    return founders ->
        Restore.of(
                BackupStore.of(from, access(System.getenv())),
                untilMillis,
                machines.get(),
                ProgressBar.none())
            .fill(data.toAbsolutePath(), nodeId, founders);
  }

  private AwsAccess access(Map<String, String> environment) {
    Map<String, String> own = new HashMap<>(environment);
    if (own.containsKey(PREFIX + "AWS_ACCESS_KEY_ID") || own.containsKey(PREFIX + "AWS_ROLE_ARN")) {
      own.keySet()
          .removeAll(Set.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"));
    }
    environment.forEach((name, value) -> {
      if (name.startsWith(PREFIX)) {
        own.put(name.substring(PREFIX.length()), value);
      }
    });
    return new AwsAccess("--restore", Bucket.regionIn(own), credentials, authorities, own);
  }
}
