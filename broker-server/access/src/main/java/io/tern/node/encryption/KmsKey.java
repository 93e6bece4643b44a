package io.tern.node.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.WallClock;
import io.tern.node.outbound.AwsAccess;
import io.tern.node.outbound.AwsSignature;
import io.tern.node.outbound.BucketFailure;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A master key in AWS KMS, or in what speaks its API: Encrypt and Decrypt. */
final class KmsKey implements MasterKey {
  static final String KIND = "aws-kms:";

  private static final Logger LOG = LoggerFactory.getLogger(KmsKey.class);
  private static final Pattern ARN =
      Pattern.compile("arn:(aws[a-z-]*):kms:([a-z0-9-]+):\\d+:(key|alias)/[\\w/-]+");

  private static final Pattern KNOWN_PARTITION =
      Pattern.compile("aws(-us-gov|-cn|-eusc|-iso(-[bef])?)?");

  private final String arn;
  private final String partition;
  private final AwsAccess aws;
  private final KeyAccess access;
  private final WallClock clock;
  private final KeyService kms;

  /** Without a KeyId, KMS decrypts with the key that the ciphertext itself names. */
  private final boolean sendsKeyId;

  KmsKey(String arn, KeyAccess access, WallClock clock) throws IOException {
    this(arn, access, clock, true);
    if (access.endpoint().isEmpty()
        && access.variable("AWS_ENDPOINT_URL_KMS").isEmpty()
        && !access.variable("AWS_ENDPOINT_URL").isEmpty()) {
      LOG.warn(
          "KMS is called at AWS_ENDPOINT_URL; set AWS_ENDPOINT_URL_KMS if it is elsewhere url={}",
          kms.url());
    }
  }

  private KmsKey(String arn, KeyAccess access, WallClock clock, boolean sendsKeyId)
      throws IOException {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw new IOException(
          "a master key in KMS must have the form aws-kms:arn:aws:kms:REGION:ACCOUNT:key/ID");
    }
    this.arn = arn;
    this.partition = parts.group(1);
    this.aws =
        new AwsAccess(
            access.option(),
            parts.group(2),
            access.credentials(),
            access.authorities(),
            access.environment());
    this.access = access;
    this.clock = clock;
    this.sendsKeyId = sendsKeyId;
    this.kms = service(access.endpoint().isEmpty() ? usualUrl("kms") : access.endpoint());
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

  /** For an alias: what opens ciphertexts from before it was pointed at a new key. */
  Optional<MasterKey> earlier() throws IOException {
    return arn.contains(":alias/")
        ? Optional.of(new KmsKey(arn, access, clock, false))
        : Optional.empty();
  }

  private String call(String action, String field, byte[] bytes) throws IOException {
    String keyId = sendsKeyId ? "\"KeyId\":\"" + arn + "\"," : "";
    String body =
        "{%s\"%s\":\"%s\",\"EncryptionContext\":{\"tern\":\"keyring\"}}"
            .formatted(keyId, field, Base64.getEncoder().encodeToString(bytes));

    Map<String, String> headers =
        AwsSignature.ofPost(
            kms.url() + "/",
            Map.of(
                "Content-Type",
                "application/x-amz-json-1.1",
                "X-Amz-Target",
                "TrentService." + action),
            Bytes.of(body.getBytes(UTF_8)),
            credentials(),
            "kms",
            clock.wallMillis());
    return kms.post("/", headers, body);
  }

  /** Read for each call: they change more often than they are needed. */
  private DeliveryConfig.Credentials credentials() throws IOException {
    try {
      return aws.credentials(clock)
          .orElseThrow(() -> new IOException("KMS needs " + aws.choices()))
          .current();
    } catch (BucketFailure failure) {
      throw failure.isTemporary()
          ? new KeyService.Away(String.valueOf(failure.getMessage()), failure)
          : failure;
    }
  }

  /** Where AWS's SDKs would call that service. */
  String usualUrl(String service) throws IOException {
    String variable = "AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT);
    if (aws.endpoint(service).isEmpty() && !KNOWN_PARTITION.matcher(partition).matches()) {
      throw new IOException(
          "the partition " + partition + " of " + access.option() + " is unknown: set " + variable);
    }
    return aws.url(service);
  }

  private KeyService service(String url) throws IOException {
    return new KeyService(url, access, "AWS_CA_BUNDLE");
  }
}
