package io.tern.clients;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The one address before the nodes, as a load balancer gives it: each connection goes to the first
 * node that takes it, in an order that is asked for each time. Clients know only this address.
 */
public final class Front implements AutoCloseable {
  private static final int BACKLOG = 100;
  private static final int CONNECT_MILLIS = 1_000;

  private final ServerSocket door;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Supplier<List<Integer>> ports;
  private final Supplier<OutputStream> records;

  private Front(ServerSocket door, Supplier<List<Integer>> ports, Supplier<OutputStream> records) {
    this.records = records;
    this.door = door;
    this.ports = ports;
  }

  /** Opens the address; each connection is tried with the first of these ports first. */
  public static Front open(Supplier<List<Integer>> ports) {
    return open(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        ports,
        OutputStream::nullOutputStream);
  }

  /** The same at that address, with a record for each direction of each connection. */
  public static Front open(
      InetSocketAddress at, Supplier<List<Integer>> ports, Supplier<OutputStream> records) {
    try {
      Front front =
          new Front(new ServerSocket(at.getPort(), BACKLOG, at.getAddress()), ports, records);
      Thread.ofVirtual().name("front").start(front::accept);
      return front;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + door.getLocalPort());
  }

  @Override
  public void close() {
    closeQuietly(door);
    open.forEach(Front::closeQuietly);
  }

  private void accept() {
    while (!door.isClosed()) {
      try {
        Socket client = door.accept();
        Thread.ofVirtual().name("front-connection").start(() -> join(client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void join(Socket client) {
    open.add(client);
    Socket node = new Socket();
    try {
      node = connect();
      open.add(node);
      Socket connected = node;
      Thread back = Thread.ofVirtual().name("front-answers").start(() -> copy(connected, client));
      copy(client, node);
      back.join();
    } catch (IOException nobodyListens) {
      // The client sees its connection end, as with any load balancer.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closeQuietly(client);
      closeQuietly(node);
      open.remove(client);
      open.remove(node);
    }
  }

  private Socket connect() throws IOException {
    for (int port : ports.get()) {
      Socket socket = new Socket();
      try {
        socket.connect(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
        return socket;
      } catch (IOException dead) {
        socket.close();
      }
    }
    throw new IOException("no node takes the connection");
  }

  /** Copies until one side ends; then neither has anything more to say. */
  private void copy(Socket from, Socket to) {
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      OutputStream record = records.get();
      byte[] bytes = new byte[16_384];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        record.write(bytes, 0, count);
        out.write(bytes, 0, count);
      }
    } catch (IOException gone) {
      closeQuietly(from);
      closeQuietly(to);
    }
  }

  private static void closeQuietly(AutoCloseable socket) {
    try {
      socket.close();
    } catch (Exception alreadyGone) {
      // Nothing is left to be done with it.
    }
  }
}
