package io.tern.node.raft.workarounds;

import static org.awaitility.Awaitility.await;

import io.tern.node.raft.MachineFactory;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.TestCluster;
import io.tern.node.raft.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader replaces connections that have gone silent without being closed. */
@Tag("cluster")
class RaftConnectionsTest {
  private static final String BEHIND_PROXY = "127.0.0.2";
  private static final int DAY_MILLIS = 86_400_000;

  @TempDir Path folder;

  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final Set<Socket> silent = ConcurrentHashMap.newKeySet();

  @Test
  void aFollowerGetsEntriesAgainAfterItsConnectionsWentSilent() throws Exception {
    try (TestCluster cluster =
            new TestCluster(folder, 3, RaftConnectionsTest::lastBehindProxy, MachineFactory::real);
        ServerSocket proxy =
            new ServerSocket(
                cluster.peers().getLast().raftPort(), 0, InetAddress.getLoopbackAddress())) {
      TestNode follower = cluster.start("n2");
      Thread.startVirtualThread(() -> forward(proxy));
      cluster.start("n0");
      cluster.start("n1");
      cluster.write(TestNode::installQueue);
      cluster.untilEqual();

      silent.addAll(sockets);
      cluster.write(leader -> leader.send(new byte[10]));

      long written = cluster.leader().applied();
      await().atMost(Duration.ofMinutes(1)).until(() -> follower.applied() >= written);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private void forward(ServerSocket proxy) {
    try {
      while (!proxy.isClosed()) {
        Socket caller = proxy.accept();
        Socket node = new Socket(InetAddress.ofLiteral(BEHIND_PROXY), proxy.getLocalPort());
        sockets.addAll(List.of(caller, node));
        Thread.startVirtualThread(() -> copy(caller, node));
        Thread.startVirtualThread(() -> copy(node, caller));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] bytes = new byte[8_192];
    try {
      for (int count = 0;
          count >= 0 && !silent.contains(from);
          count = from.getInputStream().read(bytes)) {
        to.getOutputStream().write(bytes, 0, count);
      }
    } catch (IOException closed) {
      // The other end is not told, as when a machine vanishes.
    }
  }

  /** That node never stands for election. */
  private static RaftSettings lastBehindProxy(RaftSettings usual) {
    return usual.data().endsWith("n2")
        ? new RaftSettings(
            usual.data(), 500, 1_000, 500, 1_000, 64 << 20, 600_000, BEHIND_PROXY, DAY_MILLIS)
        : usual;
  }
}
