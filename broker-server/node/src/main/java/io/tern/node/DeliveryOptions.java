package io.tern.node;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.config.DeliveryConfig.Gateway;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.WebAddress;
import io.tern.protocols.policy.Cidr;
import io.tern.state.limits.DeliveryLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options of {@code tern serve} that say how notifications reach the world. */
final class DeliveryOptions {
  @CommandLine.Option(
      names = "--delivery-allow",
      split = ",",
      paramLabel = "RANGE",
      description =
          "Private addresses or CIDR ranges that HTTP and HTTPS subscriptions and links may"
              + " connect to, such as 10.1.0.0/16,127.0.0.1.")
  private List<String> allow = List.of();

  @CommandLine.Option(
      names = "--delivery-ca",
      defaultValue = "",
      paramLabel = "FILE",
      description =
          "A PEM file of CA certificates to trust for deliveries, in addition to the system's.")
  private String authorities = "";

  @CommandLine.Mixin private DeliveryProxyOptions proxy = new DeliveryProxyOptions();

  @CommandLine.Option(
      names = "--delivery-concurrency",
      defaultValue = "" + DeliveryLimits.DESTINATION_CALLS,
      paramLabel = "CALLS",
      description =
          "The most notifications that a node sends at once to one web server, function, platform"
              + " application or SMS gateway (default: ${DEFAULT-VALUE}).")
  private int concurrency;

  @CommandLine.Mixin private MailOptions mail = new MailOptions();

  @CommandLine.Option(
      names = "--lambda-url",
      defaultValue = "",
      description =
          "The base URL of the Lambda Invoke API, or a complete URL that contains"
              + " {function}. A complete URL may also contain {qualifier}, {account} and {region}.")
  private String functionUrl = "";

  @CommandLine.Option(
      names = "--sms-url",
      defaultValue = "",
      description =
          "The URL of your SMS gateway. The URL, headers and body may contain {to}, {text},"
              + " {senderId}, {originationNumber}, {type} and {messageId}.")
  private String smsUrl = "";

  @CommandLine.Option(
      names = "--sms-method",
      defaultValue = "POST",
      description = "The HTTP method for the SMS gateway (default: ${DEFAULT-VALUE}).")
  private String smsMethod = "";

  @CommandLine.Option(
      names = "--sms-headers",
      split = "\\|",
      paramLabel = "HEADER",
      description = "The HTTP headers for the SMS gateway, as 'Name: value|Name: value'.")
  private List<String> smsHeaders = List.of();

  @CommandLine.Option(
      names = "--sms-body",
      defaultValue =
          "{\"to\":\"{to}\",\"text\":\"{text}\",\"senderId\":\"{senderId}\",\"type\":\"{type}\","
              + "\"messageId\":\"{messageId}\"}",
      description = "The request body for the SMS gateway (default: ${DEFAULT-VALUE}).")
  private String smsBody = "";

  @CommandLine.Option(
      names = "--sms-opted-out",
      paramLabel = "REGEX",
      description = "If the SMS gateway's answer contains this pattern, the number is opted out.")
  private @Nullable Pattern smsOptedOut;

  @CommandLine.Mixin private PushProviderOptions providers = new PushProviderOptions();

  @CommandLine.Option(
      names = "--push-url",
      defaultValue = "",
      description =
          "The URL of your push notification gateway. The URL, headers and body may contain"
              + " {platform}, {application}, {token}, {payload}, {ttlSeconds}, {endpointArn},"
              + " {messageId}, {pushType}, {priority}, {collapseId}, {topic} and {bundleId}.")
  private String pushUrl = "";

  @CommandLine.Option(
      names = "--push-method",
      defaultValue = "POST",
      description = "The HTTP method for the push gateway (default: ${DEFAULT-VALUE}).")
  private String pushMethod = "";

  @CommandLine.Option(
      names = "--push-headers",
      split = "\\|",
      paramLabel = "HEADER",
      description = "The HTTP headers for the push gateway, as 'Name: value|Name: value'.")
  private List<String> pushHeaders = List.of();

  @CommandLine.Option(
      names = "--push-body",
      defaultValue =
          "{\"platform\":\"{platform}\",\"application\":\"{application}\",\"token\":\"{token}\","
              + "\"payload\":\"{payload}\",\"ttlSeconds\":\"{ttlSeconds}\","
              + "\"endpointArn\":\"{endpointArn}\",\"messageId\":\"{messageId}\"}",
      description = "The request body for the push gateway (default: ${DEFAULT-VALUE}).")
  private String pushBody = "";

  @CommandLine.Option(
      names = "--firehose-store",
      defaultValue = "",
      paramLabel = "URL",
      description =
          "The URL of the S3-compatible server that has the buckets of Firehose delivery streams."
              + " Needs --firehose-store-buckets, and a key or a web identity for deliveries.")
  private String storeUrl = "";

  @CommandLine.Option(
      names = "--firehose-store-buckets",
      split = ",",
      paramLabel = "NAME",
      description =
          "The buckets that delivery streams may write to. An asterisk at the end of a name stands"
              + " for any characters.")
  private List<String> storeBuckets = List.of();

  @CommandLine.Option(
      names = "--firehose-schemas",
      defaultValue = "",
      paramLabel = "FILE",
      description =
          "The tables for Firehose's conversion to Parquet, as JSON in the form that aws glue"
              + " get-tables prints.")
  private String schemas = "";

  @CommandLine.Option(
      names = "--delivery-access-key",
      defaultValue = "",
      description =
          "The access key ID that signs requests to the bucket and to Lambda functions"
              + " (SigV4). Without any credentials, these requests are not signed.")
  private String accessKey = "";

  @CommandLine.Option(
      names = "--delivery-secret-key",
      defaultValue = "",
      description =
          "The secret for --delivery-access-key. Prefer TERN_DELIVERY_SECRET_KEY or the"
              + " TERN_CONFIG file to the command line.")
  private String secretKey = "";

  @CommandLine.Option(
      names = "--delivery-session-token",
      defaultValue = "",
      description =
          "The session token, if --delivery-access-key is a temporary key. It is never renewed;"
              + " prefer --delivery-credentials-file.")
  private String sessionToken = "";

  @CommandLine.Option(
      names = "--delivery-credentials-file",
      paramLabel = "FILE",
      description =
          "A file with the key for buckets and Lambda functions, in the form of"
              + " --tier-credentials-file. Changes take effect without a restart.")
  private @Nullable Path credentialsFile;

  @CommandLine.Option(
      names = "--delivery-web-identity",
      description =
          "Signs requests to buckets and Lambda functions as the role AWS_ROLE_ARN, with the token in"
              + " AWS_WEB_IDENTITY_TOKEN_FILE. --firehose-store without a key implies it.")
  private boolean webIdentity;

  @CommandLine.Option(
      names = "--delivery-region",
      defaultValue = "",
      description =
          "The region of the bucket (default: --region); Lambda functions use the region in"
              + " their ARN.")
  private String bucketRegion = "";

  /**
   * What the options say together.
   *
   * @param region that signed requests name
   * @throws IllegalArgumentException if they contradict each other
   */
  DeliveryConfig config(String region) {
    require(
        smsOptedOut == null || !smsOptedOut.matcher("").find(),
        "--sms-opted-out matches an empty answer, so it would opt out every number");
    CredentialsSource credentials = credentials(bucketRegion.isEmpty() ? region : bucketRegion);
    return new DeliveryConfig(
        allow.stream().map(DeliveryOptions::range).toList(),
        authorities.isEmpty() ? null : Path.of(authorities),
        mail.config(),
        functionUrl.isEmpty() ? null : new DeliveryConfig.Functions(functionUrl, credentials),
        smsUrl.isEmpty() ? null : new Gateway(smsUrl, smsMethod, smsHeaders, smsBody, smsOptedOut),
        pushUrl.isEmpty() ? null : new Gateway(pushUrl, pushMethod, pushHeaders, pushBody),
        new DeliveryConfig.Firehose(
            store(credentials), schemas.isEmpty() ? null : Path.of(schemas)),
        new DeliveryConfig.Ceilings(
            upTo(DeliveryLimits.DESTINATION_CALLS, "--delivery-concurrency", concurrency),
            mail.connections()),
        providers.config(),
        proxy.config());
  }

  /**
   * The node's own key or role may be meant for KMS, so callers' deliveries do not simply get it.
   */
  private @Nullable CredentialsSource credentials(String region) {
    require(
        Collections.frequency(
                List.of(!accessKey.isEmpty(), credentialsFile != null, webIdentity), true)
            <= 1,
        "give only one of --delivery-access-key, --delivery-credentials-file and"
            + " --delivery-web-identity");
    if (!accessKey.isEmpty()) {
      return new Credentials(accessKey, secretKey, region, sessionToken);
    }
    if (credentialsFile == null && !webIdentity && storeUrl.isEmpty()) {
      return null;
    }
    AwsAccess access =
        new AwsAccess(
            "--delivery",
            region,
            credentialsFile,
            authorities.isEmpty() ? null : Path.of(authorities),
            System.getenv());
    try {
      Optional<CredentialsSource> found =
          credentialsFile == null
              ? access.webIdentity(WallClock.system())
              : access.credentials(WallClock.system());
      require(
          found.isPresent() || !webIdentity,
          "--delivery-web-identity needs AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE");
      return found.orElse(null);
    } catch (IOException unusable) {
      throw new IllegalArgumentException(unusable.getMessage(), unusable);
    }
  }

  private DeliveryConfig.@Nullable Store store(@Nullable CredentialsSource credentials) {
    if (storeUrl.isEmpty()) {
      return null;
    }
    require(
        storeUrl.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[\\w./-]*)?")
            && WebAddress.parse(storeUrl).isPresent(),
        "--firehose-store is '"
            + WebAddress.masked(storeUrl)
            + "'; it must be like https://host:port");
    List<String> missing = new ArrayList<>();
    if (storeBuckets.isEmpty()) {
      missing.add("--firehose-store-buckets");
    }
    if (credentials == null) {
      missing.add(
          "--delivery-access-key with --delivery-secret-key (or --delivery-credentials-file, or a web identity)");
    } else if (!missing.isEmpty() && !accessKey.isEmpty() && secretKey.isEmpty()) {
      missing.add("--delivery-secret-key");
    }
    require(missing.isEmpty(), "--firehose-store needs " + String.join(" and ", missing));
    return new DeliveryConfig.Store(storeUrl, storeBuckets, Objects.requireNonNull(credentials));
  }

  private static Cidr range(String text) {
    try {
      return Cidr.parse(text);
    } catch (IllegalArgumentException mistake) {
      throw new IllegalArgumentException("--delivery-allow: " + mistake.getMessage(), mistake);
    }
  }

  static int upTo(int most, String option, int value) {
    require(
        value >= 1 && value <= most, option + " is " + value + "; it must be from 1 to " + most);
    return value;
  }

  static void require(boolean holds, String mistake) {
    if (!holds) {
      throw new IllegalArgumentException(mistake);
    }
  }
}
