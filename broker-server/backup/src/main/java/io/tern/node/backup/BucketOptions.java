package io.tern.node.backup;

import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.Bucket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options with which a backup, a restore or a rescue reaches its bucket. */
final class BucketOptions {
  @CommandLine.Option(
      names = "--bucket-credentials-file",
      paramLabel = "FILE",
      description =
          "A file that sets AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for the bucket. It is read"
              + " again for each request. Defaults to these environment variables, or else to the"
              + " web identity in AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE.")
  private @Nullable Path credentials;

  @CommandLine.Option(
      names = "--bucket-ca",
      paramLabel = "FILE",
      description =
          "Additional CA certificates to trust for the bucket. Defaults to the environment variable"
              + " AWS_CA_BUNDLE.")
  private @Nullable Path authorities;

  BackupStore store(String place) throws IOException {
    return BackupStore.of(place, access(System.getenv()));
  }

  AwsAccess access(Map<String, String> environment) {
    return new AwsAccess(
        "--bucket", Bucket.regionIn(environment), credentials, authorities, environment);
  }
}
