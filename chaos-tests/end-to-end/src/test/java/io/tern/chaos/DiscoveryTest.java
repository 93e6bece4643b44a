package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes that know a DNS name only, as in a StatefulSet: real processes with an address each, and a
 * file of hosts in place of DNS.
 */
@Tag("cluster")
class DiscoveryTest {
  private static final String ALL = "tern-nodes";
  private static final int OWN_PORTS = 4;

  private final List<NodeProcess> nodes = new ArrayList<>();
  private final int peerPort = FreePorts.find(1).getFirst();

  @TempDir private Path folder = Path.of("");

  @AfterEach
  void endAll() {
    nodes.parallelStream().forEach(NodeProcess::end);
  }

  @Test
  void threeOfFourBeginOneClusterThatOutlivesTheName() throws IOException {
    hosts("127.0.0.1 localhost");
    for (int i = 1; i <= 4; i++) {
      start(address("n" + i, "127.0.0." + (10 + i)), "n" + i);
    }
    List<String> named =
        List.of("127.0.0.11 n1", "127.0.0.12 n2", "127.0.0.13 n3", "127.0.0.14 n4");
    hosts(named.stream().map(line -> line + " " + ALL).toArray(String[]::new));
    nodes.forEach(NodeProcess::awaitReady);
    assertThat(nodes.subList(0, 3))
        .allSatisfy(node -> assertThat(logOf(node)).contains("is creating a new cluster"));
    assertThat(logOf(nodes.get(3))).contains("the cluster exists: this node joins it");
    await("one leader of one catalogue")
        .atMost(Duration.ofSeconds(30))
        .until(() -> leadersOfTheCatalogue().size() == 1);

    NodeProcess twin = start(address("n1", "127.0.0.15"), "twin");
    assertThat(twin.awaitEnd()).isNotZero();
    assertThat(logOf(twin)).contains("another node is called n1");

    // Its own name leads elsewhere now, and the name of all leads nowhere.
    NodeProcess former = nodes.get(1);
    former.kill();
    hosts("127.0.0.11 n1", "127.0.0.16 n2", "127.0.0.13 n3", "127.0.0.14 n4");
    start(former.address().movedTo("127.0.0.16"), "n2").awaitReady();
  }

  private List<NodeProcess> leadersOfTheCatalogue() {
    return nodes.stream()
        .filter(node ->
            node.replicas().stream()
                .anyMatch(replica -> replica.partition() == 0 && replica.leads()))
        .toList();
  }

  private NodeAddress address(String nodeId, String host) {
    List<Integer> ports = FreePorts.find(OWN_PORTS);
    return new NodeAddress(
        nodeId,
        "zone-" + nodeId,
        host,
        ports.get(0),
        ports.get(1),
        peerPort,
        ports.get(2),
        ports.get(3));
  }

  private NodeProcess start(NodeAddress address, String data) {
    List<String> flags =
        new ArrayList<>(List.of("--host", address.host(), "--zone", address.zone()));
    flags.addAll(List.of("--cluster-dns", ALL, "--cluster-size", "3"));
    flags.addAll(List.of("--advertise", address.nodeId()));
    NodeProcess node =
        new NodeProcess(
            address,
            ServerCommand.fromBuild().line(address, List.of(address), folder.resolve(data), flags),
            folder.resolve(address.host() + ".log"),
            HttpClient.newHttpClient());
    nodes.add(node);
    node.startWith("-Djdk.net.hosts.file=" + folder.resolve("hosts"));
    return node;
  }

  /** What DNS says from now on. */
  private void hosts(String... lines) throws IOException {
    Path next = Files.write(folder.resolve("hosts.next"), List.of(lines));
    Files.move(next, folder.resolve("hosts"), StandardCopyOption.REPLACE_EXISTING);
  }

  private static String logOf(NodeProcess node) {
    try {
      return Files.readString(node.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
