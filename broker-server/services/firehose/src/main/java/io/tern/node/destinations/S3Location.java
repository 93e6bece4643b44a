package io.tern.node.destinations;

import static io.tern.node.destinations.Configurations.require;

import io.tern.node.api.Permission;
import io.tern.node.destinations.Prefix.Context;
import io.tern.node.processing.RecordFailure;
import io.tern.proto.firehose.S3DestinationConfiguration;
import io.tern.state.Arn;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A valid S3 configuration: a bucket, the prefixes in it, and how objects are stored there. */
final class S3Location {
  /**
   * The condition keys of every upload. TLS 1.2 is the oldest version that a node uses. The content
   * is always signed, but its digest is not known yet.
   */
  private static final Map<String, List<String>> UPLOAD_KEYS =
      Map.of(
          "s3:authtype",
          List.of("REST-HEADER"),
          "s3:signatureversion",
          List.of("AWS4-HMAC-SHA256"),
          "s3:signatureage",
          List.of("0"),
          "s3:tlsversion",
          List.of("1.2"),
          "s3:x-amz-content-sha256",
          List.of("0".repeat(64)),
          "s3:objectcreationoperation",
          List.of("true"));

  final String bucket;
  final Prefix prefix;
  final Compression compression;

  private final Prefix errorPrefix;
  private final String kmsKey;
  private final String role;
  private final String partition;

  /** Throws {@link IllegalArgumentException} with the text for the caller. */
  S3Location(S3DestinationConfiguration configuration) {
    String arn = configuration.getBucketArn();
    String errors = configuration.getErrorOutputPrefix();
    this.bucket = arn.substring(arn.lastIndexOf(':') + 1);
    this.role = configuration.getRoleArn();
    this.partition = Arn.split(arn).map(Arn::partition).orElse("aws");
    this.prefix = new Prefix(configuration.getPrefix());
    this.errorPrefix = errors.isEmpty() ? prefix : new Prefix(errors);
    this.compression =
        !configuration.getCompressionFormat().isEmpty()
            ? Compression.valueOf(configuration.getCompressionFormat().toUpperCase(Locale.ROOT))
            : Compression.UNCOMPRESSED;
    this.kmsKey =
        configuration.getEncryptionConfiguration().getKmsEncryptionConfig().getAwsKmsKeyArn();
    require(bucket.matches("\\w[\\w.-]*"), "'" + bucket + "' is not the name of a bucket");
    require(kmsKey.matches("[!-~]*+"), "AWSKMSKeyARN is not a valid ARN");
    require(
        !prefix.uses(Prefix.ERROR_TYPE),
        "Prefix must not contain any occurrences of !{firehose:error-output-type}");
    require(
        !errors.isEmpty() || !prefix.hasExpressions(),
        "ErrorOutputPrefix cannot be null or empty when Prefix contains expressions");
    require(
        errorPrefix.keys().isEmpty(),
        "Dynamic Partitioning Namespaces can't be part of an error prefix expression");
    require(
        !errorPrefix.hasExpressions() || errorPrefix.uses(Prefix.ERROR_TYPE),
        "ErrorOutputPrefix must contain at least one occurrence of !{firehose:error-output-type}");
  }

  /** Throws {@link IllegalArgumentException} if the partition keys make it invalid. */
  String dataPrefix(ZonedDateTime time, String seed, Map<String, String> keys) {
    Context context = new Context(time, seed, keys);
    if (!prefix.keys().isEmpty()) {
      return prefix.evaluate(context);
    }
    return prefix.text(context) + (prefix.uses("timestamp:") ? "" : Prefix.hour(time));
  }

  String errorPrefix(ZonedDateTime time, String seed, RecordFailure.Type type) {
    String given =
        errorPrefix.text(new Context(time, seed, Map.of(Prefix.ERROR_TYPE, type.text())));
    return errorPrefix.hasExpressions() ? given : given + type.text() + "/" + Prefix.hour(time);
  }

  /** Some stores take a backslash for a slash, and ignore empty folder names. */
  Permission writing(String key) {
    String path = (bucket + "/" + key).replaceAll("[/\\\\]+", "/");
    Map<String, List<String>> keys = new HashMap<>(UPLOAD_KEYS);
    if (!kmsKey.isEmpty()) {
      keys.put("s3:x-amz-server-side-encryption", List.of("aws:kms"));
      keys.put("s3:x-amz-server-side-encryption-aws-kms-key-id", List.of(kmsKey));
    }
    return new Permission(
        Permission.PUT_OBJECT,
        "arn:" + partition + ":s3:::" + path,
        role,
        /* isImplied= */ true,
        keys);
  }

  /** For an object of records and one of errors, with an asterisk for what is not known yet. */
  Stream<Permission> sampleWrites(ZonedDateTime time, String extension) {
    Map<String, String> keys =
        prefix.keys().stream().distinct().collect(Collectors.toMap(key -> key, _ -> "*"));
    return Stream.of(
            dataPrefix(time, "", keys) + "*" + extension,
            errorPrefix(time, "", RecordFailure.Type.PROCESSING) + "*")
        .map(this::writing);
  }

  Map<String, String> headers() {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Content-Type", "application/octet-stream");
    if (compression != Compression.UNCOMPRESSED) {
      headers.put("Content-Encoding", compression.contentEncoding);
    }
    if (!kmsKey.isEmpty()) {
      headers.put("X-Amz-Server-Side-Encryption", "aws:kms");
      headers.put("X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id", kmsKey);
    }
    return headers;
  }
}
