package io.tern.support.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connecting to ports that are closed, silent or slow. */
class ConnectionTest {
  /** An empty SETTINGS frame, which makes a connection of HTTP/2 ready. */
  private static final byte[] GREETING = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  private static final ChannelCredentials PLAIN = InsecureChannelCredentials.create();

  @Test
  void aRefusalIsNamed() throws IOException {
    ServerSocket closed = listen();
    closed.close();
    assertThatThrownBy(() -> open(PLAIN, 600, closed))
        .hasMessage("no node answers at " + endpoint(closed) + ": connection refused");
  }

  /** The first port greets only once the command has found it slow and tries the second. */
  @Test
  void aSlowNodeIsWaitedForWhileTheNextIsTried() throws IOException {
    try (ServerSocket slow = listen();
        ServerSocket silent = listen()) {
      CompletableFuture<Connection> opening =
          CompletableFuture.supplyAsync(() -> open(PLAIN, 600, slow, silent));
      try (Socket first = slow.accept();
          Socket _ = silent.accept()) {
        first.getOutputStream().write(GREETING);
        try (Connection connection = opening.join()) {
          assertThat(connection.channel().authority()).isEqualTo(endpoint(slow).toString());
        }
      }
    }
  }

  @Test
  @Tag("clients")
  void aHandshakeThatTimesOutIsRepeatedUntilTheTimeout() throws IOException {
    try (ServerSocket silent = listen()) {
      CompletableFuture<Connection> opening =
          CompletableFuture.supplyAsync(() -> open(TlsChannelCredentials.create(), 40, silent));
      try (Socket _ = silent.accept();
          Socket _ = silent.accept()) {
        assertThatThrownBy(opening::join)
            .hasMessageEndingWith(endpoint(silent) + ": no answer within 40 s; see --timeout");
      }
    }
  }

  private static ServerSocket listen() throws IOException {
    ServerSocket socket = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
    socket.setSoTimeout(120_000);
    return socket;
  }

  private static Endpoint endpoint(ServerSocket socket) {
    return new Endpoint("127.0.0.1", socket.getLocalPort());
  }

  private static Connection open(ChannelCredentials transport, int seconds, ServerSocket... ports) {
    return Connection.open(
        Stream.of(ports).map(ConnectionTest::endpoint).toList(), transport, List.of(), seconds);
  }
}
