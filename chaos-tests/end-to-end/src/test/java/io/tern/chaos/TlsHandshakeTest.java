package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handshakes must not hold up an event loop, or Raft misses heartbeats and leaders step down. */
@Tag("security")
class TlsHandshakeTest {
  /** Without the warm-up, the first handshakes load more than 1,000. */
  private static final int MAX_NEW_CLASSES = 100;

  @Test
  void firstHandshakesLoadFewClassesAndRunOffTheEventLoops(@TempDir Path folder) throws Exception {
    TlsFiles files = TlsFiles.make(folder, 1);
    Path classes = folder.resolve("classes.log");
    SSLContext caller = files.context(files.pair("node").keys());
    try (TernCluster cluster =
        TernCluster.startAfter(
            ClusterSpec.ofNodes("tls-handshake", 3)
                .partitions(1)
                .withFlags(files.flags("accept", "optional")),
            all -> all.node(0).reconfigure(line -> traced(line, classes)))) {
      NodeProcess node = cluster.node(0);
      NodeAddress address = node.address();
      long loadedAtStart = tlsClassesIn(classes);

      connect(caller, address.raftPort());
      assertThat(tlsClassesIn(classes) - loadedAtStart).isLessThan(MAX_NEW_CLASSES);

      for (int port : List.of(address.peerPort(), address.grpcPort(), address.port())) {
        connect(caller, port);
      }
      await()
          .untilAsserted(() ->
              assertThat(handshakeThreadsIn(node.log()))
                  .containsExactly(
                      "main", "tls-handshake", "tls-handshake", "tls-handshake", "tls-handshake"));
    }
  }

  private static List<String> traced(List<String> line, Path classes) {
    List<String> changed = new ArrayList<>(line);
    changed.addAll(
        1, List.of("-Djavax.net.debug=ssl,handshake", "-Xlog:class+load:file=" + classes));
    return changed;
  }

  /** Returns when the server has finished its side of the handshake. */
  private static void connect(SSLContext caller, int port) throws IOException {
    try (SSLSocket socket =
        (SSLSocket)
            caller.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      // In TLS 1.3 the client finishes before the server has checked its certificate.
      parameters.setProtocols(new String[] {"TLSv1.2"});
      socket.setSSLParameters(parameters);
      socket.startHandshake();
    }
  }

  private static long tlsClassesIn(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.matches(".*\\.(ssl|security|crypto|bouncycastle)\\..*"))
        .count();
  }

  /** The fourth field of the JDK's debug output is the thread's name. */
  private static List<String> handshakeThreadsIn(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains("Consuming ClientHello handshake message"))
        .map(line -> line.split("\\|", -1)[3].replaceAll("-\\d+$", ""))
        .toList();
  }
}
