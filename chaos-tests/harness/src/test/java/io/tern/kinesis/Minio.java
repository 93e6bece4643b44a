package io.tern.kinesis;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.FreePorts;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.outbound.Bucket;
import io.tern.node.outbound.BucketListing;
import io.tern.setup.Checkout;
import io.tern.setup.CondaPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A MinIO server on loopback with one bucket. It keeps its objects when it is killed. */
public final class Minio implements AutoCloseable {
  private static final String KEY = "tiering";
  private static final String SECRET = "tiering-secret";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  /** The server's key, for commands. */
  public static final Map<String, String> ENVIRONMENT =
      Map.of("AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET);

  private final Path program = install();
  private final String address = "127.0.0.1:" + FreePorts.find(1).getFirst();
  public final String url = "http://" + address + "/streams/tern=1";
  private final Path folder;
  private final List<Process> started = new ArrayList<>();

  final Bucket bucket = at(url);

  public Minio(Path folder) {
    this.folder = folder;
  }

  /** Returns the folder of its package. */
  public static Path install() {
    return CondaPackage.install("minio-server=2025.01.20.14.49.07");
  }

  /** Starts the server, and returns the options with which a node uses it. */
  public String[] create() throws IOException {
    start();
    Bucket server = at("http://" + address);
    await()
        .atMost(WITHIN)
        .ignoreExceptions()
        .untilAsserted(() -> server.put("streams", new byte[0]));
    Path credentials =
        Files.writeString(
            folder.resolve("credentials"),
            "AWS_ACCESS_KEY_ID=%s%nAWS_SECRET_ACCESS_KEY=%s%n".formatted(KEY, SECRET));
    return new String[] {
      "--tier-bucket=" + url, "--tier-region=us-east-1", "--tier-credentials-file=" + credentials
    };
  }

  public void start() throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                program.resolve("bin/minio").toString(),
                "server",
                "--address=" + address,
                "--certs-dir=" + folder.resolve("certificates"),
                folder.resolve("objects").toString())
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(Checkout.tests("target", "minio.log").toFile()));
    builder
        .environment()
        .putAll(
            Map.of(
                "MINIO_ROOT_USER", KEY,
                "MINIO_ROOT_PASSWORD", SECRET,
                "MINIO_UPDATE", "off",
                "MINIO_BROWSER", "off",
                "MINIO_CALLHOME_ENABLE", "off"));
    started.add(builder.start());
  }

  public void kill() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }

  /** The names of all objects but the markers. */
  public List<String> segments() throws IOException {
    List<String> names = new ArrayList<>();
    String token = "";
    do {
      BucketListing page = bucket.list("", token);
      page.names().stream().filter(name -> !name.endsWith("/tern-tier")).forEach(names::add);
      token = page.next();
    } while (!token.isEmpty());
    return names;
  }

  private static Bucket at(String url) {
    return new Bucket(url, () -> new Credentials(KEY, SECRET, "us-east-1"), WITHIN, null);
  }

  @Override
  public void close() {
    kill();
  }
}
