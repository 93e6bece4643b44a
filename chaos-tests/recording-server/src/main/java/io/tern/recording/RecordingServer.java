package io.tern.recording;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server for tests, on a free loopback port unless another address is given. It records the
 * method and target of each request; the test's handlers answer.
 */
public final class RecordingServer implements AutoCloseable {
  private static final int BACKLOG = 1_024;

  /** Long runs keep only the latest. */
  private static final int RECORDED_REQUESTS = 10_000;

  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final Deque<String> requests = new ArrayDeque<>();
  private final HttpServer server;
  private final ExecutorService threads;

  private RecordingServer(
      InetSocketAddress address, @Nullable SSLContext tls, ExecutorService threads) {
    this.threads = threads;
    try {
      server =
          tls == null ? HttpServer.create(address, BACKLOG) : HttpsServer.create(address, BACKLOG);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (server instanceof HttpsServer https) {
      https.setHttpsConfigurator(new HttpsConfigurator(tls));
    }
    server.setExecutor(threads);
    server.start();
  }

  /** Handles one request at a time, so handlers need no locks. */
  public static RecordingServer start() {
    return new RecordingServer(ANY_PORT, null, Executors.newSingleThreadExecutor());
  }

  /** The same with TLS. */
  public static RecordingServer start(SSLContext tls) {
    return new RecordingServer(ANY_PORT, tls, Executors.newSingleThreadExecutor());
  }

  /** Gives each request a thread, so handlers may block. */
  public static RecordingServer concurrent() {
    return concurrent(ANY_PORT);
  }

  /** The same at an address that containers can reach. */
  public static RecordingServer concurrent(InetSocketAddress address) {
    return new RecordingServer(address, null, Executors.newVirtualThreadPerTaskExecutor());
  }

  /** Handles the paths that begin with the prefix. A path without a handler gets a 404. */
  public void handle(String prefix, HttpHandler handler) {
    server.createContext(
        prefix,
        exchange -> {
          record(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          handler.handle(exchange);
        });
  }

  private synchronized void record(String request) {
    if (requests.size() == RECORDED_REQUESTS) {
      requests.removeFirst();
    }
    requests.addLast(request);
  }

  /** The handled requests in their order, such as {@code GET /a?b}. */
  public synchronized List<String> requests() {
    return List.copyOf(requests);
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Without a slash at the end. */
  public String url() {
    return server instanceof HttpsServer
        ? "https://localhost:" + port()
        : "http://" + server.getAddress().getAddress().getHostAddress() + ":" + port();
  }

  /** Reads the body of the request. */
  public static String bodyOf(HttpExchange exchange) throws IOException {
    return new String(exchange.getRequestBody().readAllBytes(), UTF_8);
  }

  /** Sends the whole answer, and ends the exchange. */
  public static void respond(HttpExchange exchange, int status, String body) throws IOException {
    respond(exchange, status, body.getBytes(UTF_8));
  }

  /** The same with bytes. */
  public static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  /** Closes all connections, and interrupts handlers that still wait. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
