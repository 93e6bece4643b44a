package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.command.rpc.Credentials;
import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.WallClock;
import io.tern.node.delivery.AwsSignature;
import io.tern.state.Bytes;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A master key in AWS KMS, or in what speaks its API: Encrypt and Decrypt. */
final class KmsKey implements MasterKey {
  static final String KIND = "aws-kms:";

  private static final Pattern ARN =
      Pattern.compile("arn:aws[a-z-]*:kms:([a-z0-9-]+):\\d+:(key|alias)/[\\w/-]+");

  private final String arn;
  private final String region;
  private final MasterKeyConfig.Service config;
  private final Map<String, String> environment;
  private final WallClock clock;
  private final KeyService kms;

  KmsKey(
      String arn, MasterKeyConfig.Service config, Map<String, String> environment, WallClock clock)
      throws IOException {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw new IOException(
          "a master key in KMS is written aws-kms:arn:aws:kms:REGION:ACCOUNT:key/ID");
    }
    this.arn = arn;
    this.region = parts.group(1);
    this.config = config;
    this.environment = environment;
    this.clock = clock;
    this.kms = service(config.endpoint().isEmpty() ? usualUrl("kms") : config.endpoint());
  }

  @Override
  public String name() {
    return KIND + arn;
  }

  @Override
  public byte[] wrap(byte[] key) throws IOException {
    return kms.bytes(call("Encrypt", "Plaintext", key), "CiphertextBlob");
  }

  @Override
  public byte[] unwrap(byte[] wrapped) throws IOException {
    return kms.bytes(call("Decrypt", "CiphertextBlob", wrapped), "Plaintext");
  }

  private String call(String action, String field, byte[] bytes) throws IOException {
    String body =
        "{\"KeyId\":\"%s\",\"%s\":\"%s\",\"EncryptionContext\":{\"tern\":\"keyring\"}}"
            .formatted(arn, field, Base64.getEncoder().encodeToString(bytes));
    Credentials key = credentials();
    Map<String, String> headers =
        AwsSignature.ofPost(
            kms.url() + "/",
            Map.of(
                "Content-Type",
                "application/x-amz-json-1.1",
                "X-Amz-Target",
                "TrentService." + action),
            Bytes.of(body.getBytes(UTF_8)),
            new DeliveryConfig.Credentials(
                key.accessKey(), key.secretKey(), region, key.sessionToken()),
            "kms",
            clock.wallMillis());
    return kms.post("/", headers, body);
  }

  /** Read for each call: they change more often than they are needed. */
  private Credentials credentials() throws IOException {
    Credentials given = Credentials.of(config.credentials(), environment);
    if (given.isThere()) {
      return given;
    }
    String role = environment.get("AWS_ROLE_ARN");
    String token = environment.get("AWS_WEB_IDENTITY_TOKEN_FILE");
    if (role == null || token == null) {
      throw new IOException(
          "KMS needs --master-key-credentials-file, or AWS_ACCESS_KEY_ID and"
              + " AWS_SECRET_ACCESS_KEY, or AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE");
    }
    String answer =
        service(usualUrl("sts"))
            .post(
                "/",
                Map.of("Content-Type", "application/x-www-form-urlencoded", "Accept", "text/xml"),
                "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=tern&RoleArn="
                    + URLEncoder.encode(role, UTF_8)
                    + "&WebIdentityToken="
                    + URLEncoder.encode(MasterKeys.text(Path.of(token)).strip(), UTF_8));
    return new Credentials(
        element(answer, "AccessKeyId"),
        element(answer, "SecretAccessKey"),
        element(answer, "SessionToken"));
  }

  private static String element(String answer, String name) throws IOException {
    Matcher found = Pattern.compile("<" + name + ">([^<]+)<").matcher(answer);
    if (!found.find()) {
      throw new IOException("the answer of STS has no " + name);
    }
    return found.group(1).strip();
  }

  private String usualUrl(String service) {
    String domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
    return environment.getOrDefault(
        "AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT),
        "https://" + service + "." + region + "." + domain);
  }

  private KeyService service(String url) throws IOException {
    return new KeyService(url, config.authorities(), environment.getOrDefault("AWS_CA_BUNDLE", ""));
  }
}
