package io.tern.links;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The connection to one port of a remote, which a test can cut. It forwards TCP on loopback. */
final class Line implements AutoCloseable {
  private final ServerSocket listener;
  private final int port;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean isCut;
  private volatile boolean isSilent;

  Line(URI remote) {
    try {
      this.listener = new ServerSocket(0, 1_024, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.port = remote.getPort();
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** Breaks the open connections, whatever is under way on them, and every new one. */
  void cut() {
    isCut = true;
    sockets.forEach(this::close);
  }

  /** Drops all bytes and keeps connections open, as a network does that loses packets. */
  void silence() {
    isSilent = true;
  }

  void repair() {
    cut();
    isSilent = false;
    isCut = false;
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket near = listener.accept();
        Thread.startVirtualThread(() -> connect(near));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void connect(Socket near) {
    Socket far = new Socket();
    sockets.add(near);
    sockets.add(far);
    try {
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      far.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      Thread.startVirtualThread(() -> forward(far, near));
      forward(near, far);
    } catch (IOException remoteIsAway) {
      close(near);
      close(far);
    }
  }

  private void forward(Socket from, Socket to) {
    byte[] buffer = new byte[16_384];
    try {
      for (int read = 0; read >= 0 && !isCut; read = from.getInputStream().read(buffer)) {
        if (!isSilent) {
          to.getOutputStream().write(buffer, 0, read);
        }
      }
    } catch (IOException broken) {
      // Both ends are closed below.
    }
    close(from);
    close(to);
  }

  private void close(Socket socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException alreadyBroken) {
      // It is of no use either way.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }
}
