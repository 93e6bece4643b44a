package io.tern.node;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * What the health check of the image runs in a small JVM of its own: ends with 0 when the node in
 * this container is ready, else with 1 and the node's reason. It uses as few classes as it can,
 * because Docker starts it again and again.
 */
public final class HealthCheck {
  private static final int PATIENCE_MILLIS = 5_000;

  private HealthCheck() {}

  /** Asks the admin port, which the environment may have moved. */
  public static void main(String[] arguments) throws IOException {
    String moved = System.getenv("TERN_ADMIN_PORT");
    int port =
        moved == null || moved.startsWith(PortOptions.OF_SERVICE)
            ? PortOptions.ADMIN_PORT
            : Integer.parseInt(moved.replaceAll("[\\s\"']", ""));
    String answer = ask(new Socket(), port);
    if (answer.startsWith("HTTP/1.1 400 ")) {
      // So says a port that takes TLS only.
      answer = ask(LoopbackTls.sockets().createSocket(), port);
    }
    // Docker keeps what is printed here, and shows it with the container's state.
    System.out.println(answer.substring(answer.lastIndexOf("\r\n") + 2).strip());
    System.exit(isReady(answer) ? 0 : 1);
  }

  static boolean isReady(String answer) {
    return answer.startsWith("HTTP/1.1 200 ");
  }

  static String ask(Socket socket, int port) throws IOException {
    try (socket) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
      socket.setSoTimeout(PATIENCE_MILLIS);
      OutputStream request = socket.getOutputStream();
      request.write(
          "GET /health/ready HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
              .getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
