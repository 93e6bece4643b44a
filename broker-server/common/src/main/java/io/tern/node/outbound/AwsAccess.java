package io.tern.node.outbound;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * How a process reaches a bucket, a function or KMS: the operator's options, and after them the
 * variables that AWS's tools read.
 *
 * @param option what the names of those options begin with, such as {@code --tier}
 * @param file has a key, and is read for each request
 * @param authorities certificates to trust besides the machine's
 */
public record AwsAccess(
    String option,
    String region,
    @Nullable Path file,
    @Nullable Path authorities,
    Map<String, String> environment) {
  /** By the start of the region's name, as in partitions.json of AWS's SDKs. */
  private static final Map<String, String> DOMAINS =
      Map.of(
          "cn-",
          "amazonaws.com.cn",
          "eusc-",
          "amazonaws.eu",
          "us-iso-",
          "c2s.ic.gov",
          "us-isob-",
          "sc2s.sgov.gov",
          "eu-isoe-",
          "cloud.adc-e.uk",
          "us-isof-",
          "csp.hci.ic.gov");

  /**
   * The file, or else the key in the environment, or else the web identity. It sends nothing yet.
   */
  public Optional<CredentialsSource> credentials(WallClock clock) throws IOException {
    return key().isThere() ? Optional.of(this::signingKey) : webIdentity(clock);
  }

  /** The role and the token that the environment names, as in a pod with IRSA. */
  public Optional<CredentialsSource> webIdentity(WallClock clock) throws IOException {
    String role = variable("AWS_ROLE_ARN");
    String token = variable("AWS_WEB_IDENTITY_TOKEN_FILE");
    return role.isEmpty() || token.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TemporaryCredentials(
                new WebIdentity(this, role, Path.of(token)), region, clock::monotonicNanos));
  }

  /** What {@link #credentials} looks for, for an error message. */
  public String choices() {
    return option
        + "-credentials-file, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_ROLE_ARN and"
        + " AWS_WEB_IDENTITY_TOKEN_FILE";
  }

  /** Null to trust only the machine's certificates. */
  public @Nullable SSLContext tls() throws IOException {
    Path trusted = authorities == null ? bundleIn(environment) : authorities;
    if (trusted == null) {
      return null;
    }
    try {
      return TrustedCertificates.context(trusted);
    } catch (IOException unusable) {
      throw new IOException(
          (authorities == null ? "AWS_CA_BUNDLE" : option + "-ca")
              + ": "
              + TrustedCertificates.problem(trusted),
          unusable);
    }
  }

  /** The variable may be meant for other programs, so a file that is not there is no mistake. */
  private static @Nullable Path bundleIn(Map<String, String> environment) {
    Path bundle = Path.of(environment.getOrDefault("AWS_CA_BUNDLE", ""));
    return Files.isRegularFile(bundle) ? bundle : null;
  }

  /** The URL that the environment gives for a service. */
  public Optional<String> endpoint(String service) {
    return Stream.of("AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT), "AWS_ENDPOINT_URL")
        .map(this::variable)
        .filter(url -> !url.isEmpty())
        .findFirst();
  }

  /** Where AWS's SDKs would call that service. */
  public String url(String service) {
    String domain =
        DOMAINS.entrySet().stream()
            .filter(each -> region.startsWith(each.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("amazonaws.com");
    return endpoint(service).orElse("https://" + service + "." + region + "." + domain);
  }

  String variable(String name) {
    return environment.getOrDefault(name, "");
  }

  private DeliveryConfig.Credentials signingKey() throws IOException {
    Credentials key = key();
    return new DeliveryConfig.Credentials(
        key.accessKey(), key.secretKey(), region, key.sessionToken());
  }

  private Credentials key() throws IOException {
    try {
      Credentials key = Credentials.of(file, environment);
      // The HTTP client's own complaint about a header would quote the token.
      if (file != null
          && !(key.isThere() && (key.accessKey() + key.sessionToken()).matches("[ -~]*"))) {
        throw new IOException(file + " has no valid AWS_ACCESS_KEY_ID or AWS_SESSION_TOKEN");
      }
      return key;
    } catch (CommandFailure | IOException unusable) {
      throw new IOException(option + "-credentials-file: " + unusable.getMessage(), unusable);
    }
  }

  /** The environment has secrets. */
  @Override
  public String toString() {
    return option;
  }
}
