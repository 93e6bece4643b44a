package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.TlsFiles;
import io.tern.client.TernClient;
import io.tern.conformance.ClosedRun;
import io.tern.conformance.PrintedCommands;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.Policy;
import io.tern.proto.access.User;
import io.tern.recording.RecordingServer;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Three nodes that require authentication, behind one address that takes TLS and plaintext, and the
 * programs of chaos-tests/clients/kinesis that run against them. Logs stay in the folder.
 */
final class ApplicationCluster implements AutoCloseable {
  /** Users, and their access keys and secrets. */
  static final String CONSUMER = "consumer";

  static final String PRODUCER = "producer";
  static final String BOTH = "both";

  private static final int BUILD_SECONDS = 900;
  static final Path PROGRAMS = Checkout.tests("clients", "kinesis");

  private static final String STORE_PASSWORD = "changeit";
  private static final Pattern REQUESTS =
      Pattern.compile(
          "tern_requests_seconds_count\\{.*error=\"(\\w+)\".*operation=\"(\\w+)\".*} (\\d+)");

  final Path folder;
  final TlsFiles tls;

  private final TernCluster cluster;
  private final Front front;
  private final List<Process> processes = new CopyOnWriteArrayList<>();

  /** Stands where the programs are told that EC2's metadata service is. Nobody may call it. */
  private final RecordingServer metadata;

  /**
   * @param leasePolicy what consumers are allowed beyond TernReceive
   * @param metricsPolicy what KCL and KPL are allowed beyond that
   */
  ApplicationCluster(String leasePolicy, String metricsPolicy)
      throws IOException, GeneralSecurityException {
    Path clients = Files.createDirectories(Checkout.tests("target", "clients"));
    folder = Files.createTempDirectory(clients, "kinesis-applications-");
    tls = TlsFiles.make(folder.resolve("certificates"), 30);
    writeTrustStore();
    // With one data partition, one node leads all shards and all lease tables.
    cluster =
        ClosedRun.startClosed(
            ClusterSpec.ofNodes("kinesis-applications", 3)
                .partitions(1)
                .leavesAtOnce()
                .withFlags(
                    "--tls-clients=optional",
                    "--tls-certificate=" + tls.file("tls.crt"),
                    "--tls-key=" + tls.file("tls.key")));
    declareUsers(leasePolicy, metricsPolicy);
    AtomicInteger connections = new AtomicInteger();
    front =
        Front.open(() -> {
          List<Integer> ports = new ArrayList<>();
          cluster.nodes().forEach(node -> ports.add(node.address().port()));
          Collections.rotate(ports, connections.incrementAndGet());
          return ports;
        });
    metadata = RecordingServer.start();
    metadata.handle("/", HttpExchange::close);
  }

  /** Under a lock, because two classes may need the programs at the same time. */
  static void buildPrograms() throws IOException, InterruptedException {
    PrintedCommands.run(
        "kinesis-applications",
        "flock chaos-tests/target/kinesis.lock ./mvnw -q -f chaos-tests/clients/kinesis",
        Map.of("JAVA_HOME", System.getProperty("java.home")),
        BUILD_SECONDS);
  }

  private void writeTrustStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream in = Files.newInputStream(tls.file("ca.crt"));
        OutputStream out = Files.newOutputStream(tls.file("trust.p12"))) {
      store.setCertificateEntry(
          "tern", CertificateFactory.getInstance("X.509").generateCertificate(in));
      store.store(out, STORE_PASSWORD.toCharArray());
    }
  }

  private void declareUsers(String leasePolicy, String metricsPolicy) {
    Declaration.Builder declared =
        Declaration.newBuilder()
            .addPolicies(Policy.newBuilder().setName("leases").setDocument(leasePolicy))
            .addPolicies(Policy.newBuilder().setName("metrics").setDocument(metricsPolicy));
    Map.of(
            CONSUMER, List.of("TernReceive", "leases", "metrics"),
            PRODUCER, List.of("TernSend", "metrics"),
            BOTH, List.of("TernSend", "TernReceive", "leases"))
        .forEach((name, policies) ->
            declared
                .addUsers(User.newBuilder().setName(name).addAllPolicies(policies))
                .addKeys(AccessKey.newBuilder().setId(name).setUser(name).setSecret(name)));
    for (String node : cluster.grpcTargets()) {
      try (TernClient owner = owner(node)) {
        owner.call(
            AccessGrpc.getApplyAccessMethod(),
            ApplyAccessRequest.newBuilder().setDeclaration(declared).build());
      }
    }
  }

  private static TernClient owner(String node) {
    return TernClient.builder().endpoints(node).accessKey(ClosedRun.OWNER, ClosedRun.OWNER).build();
  }

  URI endpoint() {
    return front.endpoint();
  }

  URI tlsEndpoint() {
    return TlsFiles.https(endpoint().getPort());
  }

  /** The node that leads all shards and lease tables. */
  NodeProcess leader() {
    return ClientCluster.leader(cluster);
  }

  /**
   * Starts a program with nothing of this machine's AWS settings.
   *
   * @param module where its libraries are
   * @param command its main class and arguments
   */
  Process start(String name, String user, String module, List<String> command) throws IOException {
    Path built = PROGRAMS.resolve(module).resolve("target");
    List<String> line =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-Djava.io.tmpdir=" + folder,
                "-Djavax.net.ssl.trustStore=" + tls.file("trust.p12"),
                "-Djavax.net.ssl.trustStorePassword=" + STORE_PASSWORD,
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-cp",
                built.resolve("classes") + ":" + Files.readString(built.resolve("class-path"))));
    line.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".log").toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder
        .environment()
        .putAll(
            Map.of(
                "AWS_ACCESS_KEY_ID", user,
                "AWS_SECRET_ACCESS_KEY", user,
                "AWS_REGION", "us-east-1",
                "AWS_DEFAULT_REGION", "us-east-1",
                "AWS_ENDPOINT_URL", endpoint().toString(),
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_EC2_METADATA_SERVICE_ENDPOINT", metadata.url()));
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  /** How many requests the running nodes have answered, by "Operation error"; no error is none. */
  Map<String, Long> requests() {
    Map<String, Long> counts = new TreeMap<>();
    for (NodeProcess node : cluster.nodes()) {
      if (node.isAlive()) {
        REQUESTS
            .matcher(node.metrics())
            .results()
            .forEach(row ->
                counts.merge(
                    row.group(2) + " " + row.group(1), Long.valueOf(row.group(3)), Long::sum));
      }
    }
    return counts;
  }

  /** kill -9 for a program and what it has started. */
  static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /** Ends all programs, and starts the nodes that were killed. */
  void reset() {
    processes.forEach(ApplicationCluster::kill);
    processes.clear();
    for (NodeProcess node : cluster.nodes()) {
      if (!node.isAlive()) {
        node.start();
        node.awaitReady();
      }
    }
    assertThat(metadata.requests()).as("calls of the EC2 metadata service").isEmpty();
  }

  @Override
  public void close() {
    metadata.close();
    front.close();
    cluster.close();
  }
}
