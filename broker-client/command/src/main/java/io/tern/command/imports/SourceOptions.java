package io.tern.command.imports;

import io.tern.client.ClusterTrust;
import io.tern.client.RequestSigner;
import io.tern.command.output.ProgressBar;
import io.tern.definitions.AwsClient;
import io.tern.definitions.AwsInventory;
import io.tern.definitions.Export;
import io.tern.definitions.ExportedFile;
import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import io.tern.support.Exit;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options with which {@code tern import} and {@code tern export} read another server. */
final class SourceOptions {
  private static final String NO_SNS = "none";
  private static final String REGION = "[a-z0-9-]+";

  /** The groups are what stands before the service's name, and the rest with the region in it. */
  private static final Pattern AWS =
      Pattern.compile(
          "(https?://)(?:sqs|sns)((?:-fips)?\\.("
              + REGION
              + ")\\.(?:amazonaws\\.com|api\\.aws).*)");

  @CommandLine.Option(
      names = "--from",
      paramLabel = "URL",
      description =
          "Reads the queues, topics, subscriptions, policies and tags of this SQS endpoint, such"
              + " as https://sqs.eu-west-1.amazonaws.com. Nothing is changed there.")
  private @Nullable String from;

  @CommandLine.Option(
      names = "--from-sns",
      paramLabel = "URL",
      description =
          "The source's SNS endpoint, or 'none' to leave topics out. Defaults to the region's"
              + " endpoint for AWS, and otherwise to --from.")
  private @Nullable String sns;

  @CommandLine.Option(
      names = "--from-region",
      paramLabel = "REGION",
      description =
          "The source's region. Defaults to the one in an AWS URL, then AWS_REGION, then"
              + " AWS_DEFAULT_REGION, then us-east-1.")
  private @Nullable String region;

  @CommandLine.Option(
      names = "--from-credentials",
      paramLabel = "FILE",
      description =
          "The source's access key, in a file as for --credentials. Defaults to"
              + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
  private @Nullable Path credentials;

  @CommandLine.Option(
      names = "--from-role",
      paramLabel = "ARN",
      description = "A role that the access key assumes, for an hour, to read the role's account.")
  private @Nullable String role;

  @CommandLine.Option(
      names = "--from-external-id",
      paramLabel = "ID",
      description = "The external ID that the role's trust policy asks for.")
  private @Nullable String externalId;

  @CommandLine.Option(
      names = "--from-sts",
      paramLabel = "URL",
      description =
          "Where the role is assumed. Defaults to the region's STS endpoint for AWS, and otherwise to --from.")
  private @Nullable String sts;

  @CommandLine.Option(
      names = "--from-ca",
      paramLabel = "FILE",
      description =
          "A PEM file with the certificate authorities of the source. Defaults to the public ones.")
  private @Nullable Path authorities;

  @CommandLine.Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description =
          "Reads only the resources whose names start with this text, and those that"
              + " they refer to.")
  private String prefix = "";

  /** Whether there is a source; refuses the other options without one. */
  boolean isGiven() {
    if (from == null
        && (sns != null
            || region != null
            || credentials != null
            || authorities != null
            || role != null)) {
      throw CommandFailure.usage("the options that begin with --from- need --from");
    }
    if (role == null && (externalId != null || sts != null)) {
      throw CommandFailure.usage("--from-external-id and --from-sts need --from-role");
    }
    return from != null;
  }

  String prefix() {
    return prefix;
  }

  String sqsUrl() {
    return serviceUrl("sqs");
  }

  /** Null if topics are left out. */
  @Nullable String snsUrl() {
    if (sns == null) {
      return serviceUrl("sns");
    }
    return sns.equals(NO_SNS) ? null : sns;
  }

  private String serviceUrl(String service) {
    String given = String.valueOf(from);
    Matcher aws = AWS.matcher(given);
    return aws.matches() ? aws.group(1) + service + aws.group(2) : given;
  }

  String region(Map<String, String> environment) {
    Matcher aws = AWS.matcher(String.valueOf(from));
    String usual =
        aws.matches()
            ? aws.group(3)
            : environment.getOrDefault(
                "AWS_REGION", environment.getOrDefault("AWS_DEFAULT_REGION", "us-east-1"));
    String chosen = region == null ? usual : region;
    if (!chosen.matches(REGION)) {
      throw CommandFailure.usage("\"" + chosen + "\" is not a region; see --from-region");
    }
    return chosen;
  }

  /** Reads the source. */
  ExportedFile read(Map<String, String> environment, int timeoutSeconds, ProgressBar progress)
      throws IOException {
    return use(
        environment,
        timeoutSeconds,
        source -> Export.read(source, prefix, progress, /* keepsIds= */ false));
  }

  /** Does the work while it is connected to the source. */
  <T> T use(Map<String, String> environment, int timeoutSeconds, Function<AwsInventory, T> work)
      throws IOException {
    URI sqsUrl = checked("--from", sqsUrl());
    String topics = snsUrl();
    URI snsUrl = topics == null ? null : checked("--from-sns", topics);
    Credentials key = Credentials.of(credentials, environment);
    // Emulators accept any key, but find the service and the region in the signature.
    Credentials signing = key.isThere() ? key : new Credentials("test", "test", "");
    RequestSigner signer = signer(signing, environment);
    HttpClient http = client();
    try {
      if (role != null) {
        URI stsUrl = checked("--from-sts", sts == null ? serviceUrl("sts") : sts);
        AwsClient roles = new AwsClient(http, stsUrl, "sts", signer, timeoutSeconds);
        signer = signer(roles.assumeRole(role, externalId == null ? "" : externalId), environment);
      }
      AwsInventory inventory =
          new AwsInventory(
              new AwsClient(http, sqsUrl, "sqs", signer, timeoutSeconds),
              snsUrl == null ? null : new AwsClient(http, snsUrl, "sns", signer, timeoutSeconds));
      return work.apply(inventory);
    } catch (AwsClient.Refusal refusal) {
      String advice = key.isThere() ? "" : "; no access key was given, see --from-credentials";
      throw new CommandFailure(Exit.FAILED, refusal.getMessage() + advice, refusal);
    } finally {
      http.shutdownNow();
    }
  }

  private RequestSigner signer(Credentials key, Map<String, String> environment) {
    return new RequestSigner(
        key.accessKey(), key.secretKey(), key.sessionToken(), region(environment));
  }

  private static URI checked(String option, String url) {
    String mistake = option + " must be a URL such as https://sqs.eu-west-1.amazonaws.com";
    try {
      URI parsed = new URI(url);
      if (!url.matches("https?://[^/@?#]+[\\w./~-]*") || parsed.getHost() == null) {
        throw CommandFailure.usage(mistake + ", without a user or a query");
      }
      return parsed;
    } catch (URISyntaxException malformed) {
      throw new CommandFailure(Exit.USAGE, mistake, malformed);
    }
  }

  private HttpClient client() {
    HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    if (authorities == null) {
      return client.build();
    }
    try {
      SSLContext tls = SSLContext.getInstance("TLS");
      TrustManager[] trust = {ClusterTrust.trusting(ClusterTrust.read(authorities))};
      tls.init(null, trust, null);
      return client.sslContext(tls).build();
    } catch (IllegalArgumentException | GeneralSecurityException mistake) {
      throw new CommandFailure(Exit.FAILED, "--from-ca " + mistake.getMessage(), mistake);
    }
  }
}
