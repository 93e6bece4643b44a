package io.tern.setup;

import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A web server on this machine with the files of one folder, in the place of the vendors' own. */
final class Mirror implements AutoCloseable {
  /** How much of a file is sent. */
  enum Answer {
    WHOLE,
    CUT,
    STALLED
  }

  private final Path folder;
  private final RecordingServer server;

  private volatile Answer answer = Answer.WHOLE;

  Mirror(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    server = RecordingServer.start();
    server.handle("/", this::serve);
  }

  String url() {
    return server.url();
  }

  List<String> asked() {
    return server.requests().stream().map(request -> request.replace("GET /", "")).toList();
  }

  void answer(Answer next) {
    answer = next;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().substring(1);

    Path file = folder.resolve(name);
    if (!Files.exists(file)) {
      respond(exchange, 404, "");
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
    server.close();
  }
}
