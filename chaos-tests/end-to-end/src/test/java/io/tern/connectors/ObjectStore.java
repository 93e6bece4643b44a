package io.tern.connectors;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.AwsClients;
import io.tern.chaos.FreePorts;
import io.tern.conformance.PrintedCommands;
import io.tern.setup.Checkout;
import io.tern.setup.CondaPackage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * A real object store on loopback, set up as docs/connectors/webhooks.md says: it posts the events
 * of its bucket to the webhook "uploads" of a node.
 */
final class ObjectStore implements AutoCloseable {
  static final String MINIO = "minio-server=2025.01.20.14.49.07";
  static final String SEAWEEDFS = "seaweedfs=4.18";
  static final Duration WITHIN = Duration.ofMinutes(3);
  static final String BUCKET = "photos";
  static final String TOKEN = "the-token-of-the-webhook";
  static final String KEY = "uploader";
  static final String SECRET = "the-secret-of-the-uploader";

  private static final Map<String, String> CREDENTIALS =
      Map.of("AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET);

  final int port;
  final S3Client s3;
  private final Process process;

  private ObjectStore(Path folder, int port, List<String> command, Map<String, String> variables)
      throws IOException {
    this.port = port;
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(
                Checkout.tests("target", Path.of(command.getFirst()).getFileName() + "-events.log")
                    .toFile());
    builder.environment().clear();
    builder.environment().put("HOME", folder.toString());
    builder.environment().putAll(variables);
    s3 =
        AwsClients.at(S3Client.builder(), url(port), AwsBasicCredentials.create(KEY, SECRET))
            .forcePathStyle(true)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(WITHIN))
            .build();
    process = builder.start();
  }

  static URI url(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  private static String printed(String heading, String language, URI node) throws IOException {
    return PrintedCommands.of("docs/connectors/webhooks.md")
        .block(heading, language, 1)
        .replace("http://localhost:9324", node.toString());
  }

  static ObjectStore minio(Path folder, int port, URI node) throws Exception {
    Map<String, String> variables = new HashMap<>();
    printed("### MinIO", "properties", node)
        .replace("/var/lib/minio", folder.toString())
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> variables.put(pair[0], pair[1]));
    variables.putAll(
        Map.of(
            "MINIO_ROOT_USER", KEY,
            "MINIO_ROOT_PASSWORD", SECRET,
            "MINIO_UPDATE", "off",
            "MINIO_BROWSER", "off",
            "MINIO_CALLHOME_ENABLE", "off"));
    String program = CondaPackage.install(MINIO).resolve("bin/minio").toString();
    List<String> command = List.of(program, "server", "--address=127.0.0.1:" + port, "objects");
    return new ObjectStore(folder, port, command, variables)
        .withBucket(
            printed("### MinIO", "sh", node)
                .replace("http://localhost:9000", url(port).toString()));
  }

  static ObjectStore seaweedFs(Path folder, URI node) throws Exception {
    Files.writeString(folder.resolve("notification.toml"), printed("### SeaweedFS", "toml", node));
    List<String> command =
        new ArrayList<>(
            List.of(
                CondaPackage.install(SEAWEEDFS).resolve("bin/weed").toString(),
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=16",
                "-volume.max=50",
                "-filer",
                "-s3",
                "-s3.port.iceberg=0",
                "-filer.localSocket=filer.sock",
                "-s3.localSocket=s3.sock"));
    List<Integer> ports = FreePorts.find(8);
    Iterator<Integer> free = ports.iterator();
    for (String part : List.of("s3", "master", "volume", "filer")) {
      command.add("-%s.port=%d".formatted(part, free.next()));
      command.add("-%s.port.grpc=%d".formatted(part, free.next()));
    }
    return new ObjectStore(folder, ports.getFirst(), command, CREDENTIALS).withBucket("true");
  }

  /** Waits for the server, creates the bucket, and runs the commands that set it up. */
  private ObjectStore withBucket(String commands) throws Exception {
    try {
      await().atMost(WITHIN).ignoreExceptions().untilAsserted(s3::listBuckets);
      s3.createBucket(bucket -> bucket.bucket(BUCKET));
      Map<String, String> variables = new HashMap<>(CREDENTIALS);
      variables.putAll(
          Map.of("AWS_DEFAULT_REGION", "us-east-1", "AWS_EC2_METADATA_DISABLED", "true"));
      var _ = PrintedCommands.run("bucket-events-" + port, commands, variables);
      return this;
    } catch (Exception | AssertionError failure) {
      close();
      throw failure;
    }
  }

  @Override
  public void close() {
    s3.close();
    process.destroyForcibly().onExit().join();
  }
}
