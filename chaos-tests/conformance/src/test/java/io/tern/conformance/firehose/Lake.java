package io.tern.conformance.firehose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.kinesis.Minio;
import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.jq.Json;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.BucketListing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** The bucket "lake" in a MinIO server, and what delivery streams have written to it. */
final class Lake implements AutoCloseable {
  static final String ARN = "arn:aws:s3:::lake";

  private static final String KEY = Minio.ENVIRONMENT.getOrDefault("AWS_ACCESS_KEY_ID", "");
  private static final String SECRET = Minio.ENVIRONMENT.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
  private static final Duration WITHIN = Duration.ofMinutes(5);

  private final Minio minio;
  private final String server;
  private final Bucket bucket;

  /** A line of the error output, with its record decoded. */
  record Failure(String record, String code, String message, int attempts) {}

  Lake(Path folder) throws IOException {
    minio = new Minio(folder);
    var _ = minio.create();
    server = minio.url.substring(0, minio.url.indexOf("/streams"));
    CredentialsSource credentials = () -> new Credentials(KEY, SECRET, "us-east-1");
    new Bucket(server, credentials, WITHIN, null).put("lake", new byte[0]);
    bucket = new Bucket(server + "/lake", credentials, WITHIN, null);
  }

  /** The options with which a node writes to it. */
  String[] options() {
    return new String[] {
      "--firehose-store=" + server,
      "--firehose-store-buckets=lake",
      "--delivery-access-key=" + KEY,
      "--delivery-secret-key=" + SECRET
    };
  }

  List<String> names(String prefix) throws IOException {
    List<String> names = new ArrayList<>();
    String token = "";
    do {
      BucketListing listing = bucket.list(prefix, token);
      names.addAll(listing.names());
      token = listing.next();
    } while (!token.isEmpty());
    return names;
  }

  byte[] get(String name) throws IOException {
    return bucket.get(name, 1 << 20);
  }

  /** Waits until the objects with that prefix have at least so many lines, and returns all. */
  List<String> awaitLines(String prefix, int count) {
    return patiently().until(() -> lines(prefix), lines -> lines.size() >= count);
  }

  List<Failure> awaitFailures(String prefix, int count) {
    return awaitLines(prefix, count).stream().map(Lake::failure).toList();
  }

  private List<String> lines(String prefix) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name : names(prefix)) {
      new String(get(name), UTF_8).lines().forEach(lines::add);
    }
    return lines;
  }

  private static Failure failure(String line) {
    JsonNode json = Json.readOrMissing(line.getBytes(UTF_8));
    return new Failure(
        new String(Base64.getDecoder().decode(json.path("rawData").asText()), UTF_8),
        json.path("errorCode").asText(),
        json.path("errorMessage").asText(),
        json.path("attemptsMade").asInt());
  }

  static ConditionFactory patiently() {
    return await().atMost(WITHIN).pollInterval(Duration.ofMillis(500));
  }

  @Override
  public void close() {
    minio.close();
  }
}
