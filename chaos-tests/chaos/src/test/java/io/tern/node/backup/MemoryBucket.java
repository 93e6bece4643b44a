package io.tern.node.backup;

import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * As much of S3 as a backup set uses, on the loopback interface, with reads that a test can deny.
 */
final class MemoryBucket implements AutoCloseable {
  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /** The objects that cannot be read, and the prefixes that cannot be listed. */
  volatile Predicate<String> denied = _ -> false;

  private final RecordingServer server;

  MemoryBucket() throws IOException {
    server = RecordingServer.start();
    server.handle(
        "/",
        exchange -> {
          try (exchange) {
            serve(exchange);
          }
        });
  }

  BackupStore store() throws IOException {
    return BackupStore.of(
        server.url() + "/b",
        new BucketOptions()
            .access(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret")));
  }

  private void serve(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    String name =
        query == null
            ? exchange.getRequestURI().getPath().substring("/b/".length())
            : query.replaceFirst(".*prefix=", "");
    int status = 200;
    byte[] body = new byte[0];
    if (exchange.getRequestMethod().equals("PUT")) {
      objects.put(name, exchange.getRequestBody().readAllBytes());
    } else if (exchange.getRequestMethod().equals("DELETE")) {
      objects.remove(name);
    } else if (denied.test(name)) {
      status = 403;
    } else if (query != null) {
      body =
          objects.subMap(name, name + "~").keySet().stream()
              .map(key -> "<Key>" + key + "</Key>")
              .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
              .getBytes(UTF_8);
    } else {
      status = objects.containsKey(name) ? 200 : 404;
      body = objects.getOrDefault(name, body);
    }
    exchange.getResponseHeaders().set("Connection", "close");
    respond(exchange, status, body);
  }

  @Override
  public void close() {
    server.close();
  }
}
