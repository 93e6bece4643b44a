package io.tern.console;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.NodeAddress;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.commandline.Archiver;
import io.tern.commandline.Outcome;
import io.tern.commandline.Tern;
import io.tern.recording.RecordingServer;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Starts and ends nodes for nodes.mjs, which posts a verb, a cluster's name and more, a word a
 * line.
 */
final class RemoteControl implements AutoCloseable {
  private final Map<String, TernCluster> clusters = new ConcurrentHashMap<>();
  private final RecordingServer server;

  RemoteControl() throws IOException {
    server = RecordingServer.start();
    server.handle("/", this::answer);
  }

  String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
    clusters.values().forEach(TernCluster::close);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      List<String> words = bodyOf(exchange).lines().toList();
      String answer;
      int status = 200;
      try {
        answer = obey(words.get(0), words.get(1), words.subList(2, words.size()));
      } catch (IOException | RuntimeException failure) {
        answer = failure.toString();
        status = 500;
      }
      respond(exchange, status, answer);
    }
  }

  private String obey(String verb, String name, List<String> words) throws IOException {
    if (verb.equals("tern")) {
      return tern(words);
    }
    TernCluster cluster =
        clusters.computeIfAbsent(
            name,
            _ ->
                verb.equals("prepare")
                    ? TernCluster.prepare(spec(words))
                    : TernCluster.start(spec(words)));
    switch (verb) {
      case "found", "prepare" -> {}
      case "join" -> cluster.join(words.getFirst());
      case "archive" -> archiveUntilNow(cluster);
      case "close" -> {
        clusters.remove(name);
        cluster.close();
      }
      default ->
          tell(
              cluster.node(Integer.parseInt(words.getFirst())),
              verb,
              words.subList(1, words.size()));
    }
    return cluster.nodes().stream().map(RemoteControl::described).toList().toString();
  }

  private static void archiveUntilNow(TernCluster cluster) throws IOException {
    Path place = Files.createTempDirectory(Checkout.tests("target", "console"), "archive");
    try (Archiver archiver = new Archiver(new Tern(Map.of()), cluster, place.toString())) {
      var _ = archiver.awaitNow();
    }
  }

  private static void tell(NodeProcess node, String verb, List<String> flags) {
    switch (verb) {
      case "kill" -> node.kill();
      case "stop" -> node.stop();
      case "ended" -> node.awaitEnd();
      case "ready" -> node.awaitReady();
      case "launch" -> {
        if (!node.isAlive()) {
          node.reconfigure(line -> Stream.concat(line.stream(), flags.stream()).toList());
          node.start();
          node.reconfigure(line -> line.subList(0, line.size() - flags.size()));
        }
      }
      default -> throw new IllegalArgumentException(verb);
    }
  }

  private static ClusterSpec spec(List<String> words) {
    return ClusterSpec.ofNodes("console", Integer.parseInt(words.getFirst()))
        .deliversToLoopback()
        .leavesAtOnce()
        .withFlags(words.stream().skip(1).toArray(String[]::new));
  }

  /** Runs the command with the key that the cases' SDKs have. */
  private static String tern(List<String> given) throws IOException {
    Path key =
        Files.writeString(
            Checkout.tests("target", "console", "key"),
            "AWS_ACCESS_KEY_ID=test\nAWS_SECRET_ACCESS_KEY=test\n");
    Stream<String> words = Stream.concat(given.stream(), Stream.of("--credentials=" + key));
    Outcome outcome = Tern.execute(words.toArray(String[]::new));
    if (outcome.exit() != 0) {
      throw new IllegalStateException(outcome.out());
    }
    return outcome.out();
  }

  private static String described(NodeProcess node) {
    NodeAddress at = node.address();
    return """
    {"id": "%s", "zone": "%s", "aws": "%s", "admin": "%s", "grpc": "%s", "peerPort": %d,
     "raftPort": %d, "logFile": "%s", "pid": %d}\
    """
        .formatted(
            at.nodeId(),
            at.zone(),
            at.endpoint(),
            at.admin(""),
            at.grpc(),
            at.peerPort(),
            at.raftPort(),
            node.log(),
            node.isAlive() ? node.pid() : 0);
  }
}
