package io.tern.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.command.output.Console;
import io.tern.disk.Folders;
import io.tern.node.config.AccessConfig;
import io.tern.node.config.MasterKeyConfig;
import io.tern.node.config.Member;
import io.tern.node.config.Security;
import io.tern.node.config.TernConfig;
import io.tern.node.config.TlsConfig;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.tls.Certificates;
import io.tern.node.tls.PemFile;
import io.tern.node.tls.PortTls;
import io.tern.node.training.TrainingLoad;
import io.tern.node.users.SecretKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Three nodes in this process, for the code that a node alone never meets: that of elections, of
 * replication and of calls between nodes. A step of a start whose classes and profiles the JVM is
 * to keep.
 */
final class ClusterTraining {
  private static final int NODES = 3;
  private static final int PORTS = 5;
  private static final int MASTER_KEY_BYTES = 32;
  private static final long STOP_MILLIS = 60_000;
  private static final String HOST = "127.0.0.1";

  /** So little that the load meets checkpoints. */
  private static final long SNAPSHOT_LOG_BYTES = 4 << 20;

  private final TernConfig alone;
  private final Supplier<NodeMetrics> metrics;

  /**
   * @param alone the node that trains; the others differ from it in names, ports and folders
   */
  ClusterTraining(TernConfig alone, Supplier<NodeMetrics> metrics) {
    this.alone = alone;
    this.metrics = metrics;
  }

  /**
   * @param loadSeconds of load, so that the JVM keeps profiles too; 0 for the classes alone
   */
  void run(int loadSeconds) throws Exception {
    List<TernConfig> configs = configs(loadSeconds > 0 ? asInProduction() : _ -> alone.security());
    // Each waits for the others before it is there.
    List<TernNode> nodes = together(configs, this::started);
    try {
      for (TernConfig config : configs) {
        new ServeTraining(config).run();
      }
      if (loadSeconds > 0) {
        TrainingLoad.run(configs, folder().resolve("ca.crt"), loadSeconds);
        // As in a rolling upgrade: hand over, begin from what is on disk, catch up.
        stopped(nodes.removeFirst());
        nodes.add(started(configs.getFirst()));
        new ServeTraining(configs.getFirst()).run();
      }
    } finally {
      together(nodes, ClusterTraining::stopped);
    }
    // It would become a part of the image.
    Folders.delete(folder());
  }

  private Path folder() {
    return alone.dataDirectory().resolve("cluster");
  }

  private TernNode started(TernConfig config) throws Exception {
    TernNode node =
        new TernNode(
            config,
            null,
            List.of(),
            new StopTimes(0, STOP_MILLIS),
            metrics.get(),
            WallClock.system());
    node.start(null);
    return node;
  }

  private static TernNode stopped(TernNode node) throws Exception {
    node.stop();
    node.awaitStop();
    return node;
  }

  /**
   * With signatures, policies, encryption and TLS. Unsigned requests and plaintext are served too,
   * and the first node calls the others in plaintext, so that both ways are trained.
   */
  private IntFunction<Security> asInProduction() throws IOException, GeneralSecurityException {
    Instant now = Instant.ofEpochMilli(WallClock.system().wallMillis());
    var _ =
        CommandLine.populateCommand(
                new CertificatesCommand(Console.ofProcess(), now), "--out=" + folder())
            .call();
    PortTls clients = new PortTls(new Certificates(pem("tls.crt"), pem("tls.key"), null), true);
    PortTls nodes =
        new PortTls(new Certificates(pem("node.crt"), pem("node.key"), pem("ca.crt")), true);
    AccessConfig access =
        new AccessConfig("log", TrainingLoad.ACCESS_KEY, SecretKeys.secret(), null, "", false);
    byte[] key = Arrays.copyOf(SecretKeys.secret().getBytes(UTF_8), MASTER_KEY_BYTES);
    MasterKeyConfig masterKey =
        new MasterKeyConfig(
            Base64.getEncoder().encodeToString(key), null, "", MasterKeyConfig.NONE.service());
    return number ->
        new Security(
            access,
            new TlsConfig(clients, null, nodes, number == 0 ? null : nodes.certificates()),
            masterKey);
  }

  private PemFile pem(String name) {
    return new PemFile("the training's file", folder().resolve(name));
  }

  private List<TernConfig> configs(IntFunction<Security> security) throws IOException {
    List<Integer> ports = freePorts();
    List<Member> members = new ArrayList<>();
    for (int number = 0; number < NODES; number++) {
      List<Integer> own = ports.subList(number * PORTS, (number + 1) * PORTS);
      members.add(
          new Member("n" + number, "zone-" + number, HOST, own.get(0), own.get(1), own.get(2)));
    }
    List<TernConfig> configs = new ArrayList<>();
    for (int number = 0; number < NODES; number++) {
      Member self = members.get(number);
      Path folder = folder().resolve(self.id());
      configs.add(
          new TernConfig(
              self.id(),
              members,
              null,
              new TernConfig.Listen(
                  HOST,
                  ports.get(number * PORTS + 3),
                  ports.get(number * PORTS + 4),
                  self.grpcPort()),
              folder,
              alone.dataPartitions(),
              alone.identity(),
              true,
              SNAPSHOT_LOG_BYTES,
              alone.delivery(),
              security.apply(number)));
    }
    return configs;
  }

  static List<Integer> freePorts() throws IOException {
    List<ServerSocket> probes = new ArrayList<>();
    try {
      while (probes.size() < NODES * PORTS) {
        probes.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return probes.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket probe : probes) {
        probe.close();
      }
    }
  }

  /** What is done for each node, at the same time. */
  private interface Step<T> {
    TernNode of(T each) throws Exception;
  }

  /**
   * Uses platform threads. Virtual threads that initialize the same classes can deadlock in JDK 25:
   * they pin every carrier while the one that holds a class loader's lock waits for a carrier.
   */
  private static <T> List<TernNode> together(List<T> all, Step<T> step) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(NODES)) {
      List<Callable<TernNode>> steps =
          all.stream().<Callable<TernNode>>map(each -> () -> step.of(each)).toList();
      List<TernNode> done = new ArrayList<>();
      for (Future<TernNode> ended : threads.invokeAll(steps)) {
        done.add(ended.get());
      }
      return done;
    }
  }
}
