package io.tern.node.raft.transport;

import static io.tern.node.raft.TestCluster.until;
import static io.tern.node.raft.TestNode.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.identity.PeerNames;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replication needs the name server only to find an address that it does not know. */
class NameServerTest {

  private final Set<String> resolved = ConcurrentHashMap.newKeySet();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile boolean fails;
  private volatile InetAddress address = InetAddress.getLoopbackAddress();

  @Test
  void leadersChangeAndANodeStopsWhileLookupsFail(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = TestCluster.of(folder, 3)) {
      cluster.names = this::names;
      cluster.startAll().write(TestNode::installQueue);
      while (resolved.size() < 6) {
        handOver(cluster);
      }
      fails = true;

      for (int i = 0; i < 3; i++) {
        handOver(cluster);
      }
      cluster.stop(cluster.leader());
      cluster.write(leader -> leader.send(new byte[10]));

      cluster.untilEqual();
      until(() -> failures.get() > 0);
    }
  }

  @Test
  void aChannelHearsOfAFailureOnlyWithoutAnAddressAndThenOfEachChange() {
    PeerNames names = names("n0");
    List<Object> heard = new ArrayList<>();
    fails = true;
    Runnable lookUp = names.follow("n1:1", Runnable::run, heard::addAll, _ -> heard.add("unknown"));
    fails = false;
    lookUp.run();
    fails = true;
    lookUp.run();
    fails = false;
    address = InetAddress.ofLiteral("127.0.0.2");
    lookUp.run();
    SocketAddress moved = new InetSocketAddress(address, 1);
    SocketAddress first = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    assertThat(heard).containsExactly("unknown", first, moved);

    heard.clear();
    var _ = names.follow("n1:1", _ -> {}, heard::addAll, heard::add);
    assertThat(heard).as("of a new channel whose lookup hangs").containsExactly(moved);
  }

  private PeerNames names(String node) {
    return new PeerNames((host, port) -> {
      if (fails) {
        failures.incrementAndGet();
        throw new UnknownHostException(host);
      }
      resolved.add(node + ":" + port);
      return List.of(new InetSocketAddress(address, port));
    });
  }

  /** Gives each node its turn. */
  private static void handOver(TestCluster cluster) throws Exception {
    String next = "n" + (Integer.parseInt(cluster.leader().id.substring(1)) + 1) % 3;
    until(() -> {
      cluster.leader().raft().handovers().transfer(PARTITION, next).handle((_, _) -> true).join();
      return cluster.running(next).leads();
    });
    cluster.write(leader -> leader.send(new byte[10]));
    cluster.untilEqual();
  }
}
