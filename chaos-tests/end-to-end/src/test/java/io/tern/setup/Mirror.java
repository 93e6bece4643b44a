package io.tern.setup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A web server on this machine with the files of one folder, in the place of the vendors' own. */
final class Mirror implements AutoCloseable {
  /** How much of a file is sent. */
  enum Answer {
    WHOLE,
    CUT,
    STALLED
  }

  private final Path folder;
  private final HttpServer server;
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private volatile Answer answer = Answer.WHOLE;

  Mirror(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  List<String> asked() {
    return List.copyOf(asked);
  }

  void answer(Answer next) {
    answer = next;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().substring(1);
    asked.add(name);
    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      exchange.sendResponseHeaders(404, -1);
      exchange.close();
      return;
    }
    exchange.sendResponseHeaders(200, Files.size(file));
    if (answer == Answer.WHOLE) {
      Files.copy(file, exchange.getResponseBody());
      exchange.close();
      return;
    }
    exchange.getResponseBody().write(Files.readAllBytes(file), 0, 10);
    exchange.getResponseBody().flush();
    if (answer == Answer.CUT) {
      throw new IOException("the server drops the connection");
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
