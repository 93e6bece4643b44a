package io.tern.recording;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ServerSocketFactory;

/**
 * A forward proxy for tests, on a free loopback port. It knows only CONNECT, and every tunnel leads
 * to loopback, whatever host was asked for.
 */
public final class TunnelProxy implements AutoCloseable {
  private final ServerSocket listening;
  private final String authorization;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<String> requests = new ConcurrentLinkedQueue<>();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();

  /**
   * @param credentials the user and the password that it demands, with a colon between them
   */
  public TunnelProxy(String credentials, ServerSocketFactory sockets) {
    this.authorization =
        "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(ISO_8859_1));
    try {
      this.listening = sockets.createServerSocket(0, 256, InetAddress.getLoopbackAddress());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    threads.execute(this::accept);
  }

  public TunnelProxy(String credentials) {
    this(credentials, ServerSocketFactory.getDefault());
  }

  public int port() {
    return listening.getLocalPort();
  }

  public String authorization() {
    return authorization;
  }

  /** The method and the target of each request, also of the refused ones. */
  public List<String> requests() {
    return List.copyOf(requests);
  }

  /** The connections that clients have not closed yet. */
  public int open() {
    return clients.size();
  }

  /** From now on the open tunnels silently drop their bytes, like a firewall that forgot them. */
  public void forget() {
    forgotten.addAll(clients);
  }

  @Override
  public void close() throws IOException {
    listening.close();
    threads.shutdownNow();
    // The port takes connections until the accepting thread has noticed.
    threads.close();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        clients.add(client);
        threads.execute(() -> serve(client));
      }
    } catch (IOException _) {
      // The proxy was closed.
    }
  }

  private void serve(Socket client) {
    try (client) {
      String head = readHead(client.getInputStream());
      String request = head.substring(0, head.indexOf(" HTTP/1."));
      requests.add(request);
      if (!head.contains(": " + authorization + "\r\n")) {
        answer(client, "407 Proxy Authentication Required\r\nContent-Length: 0");
      } else if (!request.startsWith("CONNECT ")) {
        answer(client, "405 Method Not Allowed\r\nContent-Length: 0");
      } else {
        int port = Integer.parseInt(request.substring(request.lastIndexOf(':') + 1));
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
          answer(client, "200 Connection established");
          threads.execute(() -> copy(server, client, client));
          copy(client, server, client);
        }
      }
    } catch (IOException _) {
      // One side has closed.
    } finally {
      clients.remove(client);
    }
  }

  private void copy(Socket from, Socket to, Socket client) {
    byte[] bytes = new byte[16_384];
    try (to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        if (!forgotten.contains(client)) {
          to.getOutputStream().write(bytes, 0, count);
        }
      }
    } catch (IOException _) {
      // One side has closed.
    }
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void answer(Socket client, String status) throws IOException {
    client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(ISO_8859_1));
  }
}
