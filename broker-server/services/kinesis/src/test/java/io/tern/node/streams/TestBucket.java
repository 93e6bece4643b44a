package io.tern.node.streams;

import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.outbound.Bucket;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** A server with as much of S3 as tiered storage uses, whose objects a test can see and change. */
final class TestBucket implements AutoCloseable {
  private static final String ROOT = "/bucket/tern/";
  private static final int PAGE_KEYS = 2;

  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
  final TierStore store;

  /** The HTTP methods that are answered with an error. */
  volatile Set<String> refused = Set.of();

  private final RecordingServer server;

  TestBucket() {
    server = RecordingServer.start();
    server.handle("/", this::serve);
    store =
        new TierStore(
            new Bucket(
                server.url() + ROOT,
                () -> new Credentials("key", "secret", "us-east-1"),
                Duration.ofMinutes(2),
                null));
  }

  /** The names of all objects but the markers. */
  List<String> segments() {
    return objects.keySet().stream().filter(name -> !name.endsWith("/tern-tier")).toList();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String method = exchange.getRequestMethod();
      String name = exchange.getRequestURI().getPath().replace(ROOT, "");
      String query = exchange.getRequestURI().getQuery();
      if (refused.contains(method)) {
        respond(exchange, 503, "<Error><Code>SlowDown</Code></Error>".getBytes(UTF_8));
      } else if (query != null) {
        respond(exchange, 200, list(query).getBytes(UTF_8));
      } else if (method.equals("GET")) {
        get(exchange, name);
      } else {
        var _ = method.equals("PUT") ? objects.put(name, body) : objects.remove(name);
        respond(exchange, 200, new byte[0]);
      }
    }
  }

  private void get(HttpExchange exchange, String name) throws IOException {
    byte[] object = objects.get(name);
    String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]", -1);
    int from = Integer.parseInt(range[1]);
    if (object == null || from >= object.length) {
      respond(exchange, object == null ? 404 : 416, new byte[0]);
    } else {
      int to = Math.min(object.length, Integer.parseInt(range[2]) + 1);
      respond(exchange, 206, Arrays.copyOfRange(object, from, to));
    }
  }

  private String list(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : query.split("&", -1)) {
      parameters.put(parameter.split("=", 2)[0], parameter.split("=", 2)[1]);
    }
    List<String> keys =
        objects.tailMap(parameters.getOrDefault("continuation-token", ""), true).keySet().stream()
            .filter(name -> ("tern/" + name).startsWith(parameters.getOrDefault("prefix", "")))
            .toList();
    String more =
        keys.size() <= PAGE_KEYS
            ? ""
            : "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
                .formatted(keys.get(PAGE_KEYS));
    return keys.stream()
        .limit(PAGE_KEYS)
        .map(name -> "<Contents><Key>tern/" + name + "</Key></Contents>")
        .collect(Collectors.joining("", "<ListBucketResult>" + more, "</ListBucketResult>"));
  }

  @Override
  public void close() {
    server.close();
  }
}
