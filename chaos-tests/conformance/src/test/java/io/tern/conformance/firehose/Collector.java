package io.tern.conformance.firehose;

import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An HTTP endpoint on loopback that speaks Firehose's protocol. Below /down it answers 503, and
 * below /silent never.
 */
final class Collector implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final RecordingServer server = RecordingServer.start();
  private final Map<String, Request> accepted = Collections.synchronizedMap(new LinkedHashMap<>());
  private final Set<String> refusedIds = ConcurrentHashMap.newKeySet();

  private final AtomicInteger unanswered = new AtomicInteger();
  private volatile boolean isRefusing;

  record Request(String id, String accessKey, List<String> records) {}

  Collector() throws IOException {
    server.handle("/", this::take);
    server.handle("/silent", _ -> unanswered.incrementAndGet());
  }

  String url(String path) {
    return server.url() + path;
  }

  /** In order, and each request id once. */
  List<Request> requests() {
    synchronized (accepted) {
      return List.copyOf(accepted.values());
    }
  }

  List<String> records() {
    return requests().stream().flatMap(request -> request.records().stream()).toList();
  }

  /** Makes every path answer as /down does, or ends that. */
  void refuse(boolean isRefusing) {
    this.isRefusing = isRefusing;
  }

  int unanswered() {
    return unanswered.get();
  }

  Set<String> refusedIds() {
    return refusedIds;
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode body = JSON.readTree(exchange.getRequestBody());
      String id = body.get("requestId").asText();
      boolean isDown = isRefusing || exchange.getRequestURI().getPath().startsWith("/down");
      List<String> records = new ArrayList<>();
      body.get("records")
          .forEach(each ->
              records.add(
                  new String(Base64.getDecoder().decode(each.get("data").asText()), UTF_8)));
      if (isDown) {
        refusedIds.add(id);
      } else {
        String key = exchange.getRequestHeaders().getFirst("X-Amz-Firehose-Access-Key");
        accepted.put(id, new Request(id, Objects.requireNonNullElse(key, ""), records));
      }
      byte[] answer =
          "{\"requestId\":\"%s\",\"timestamp\":1%s}"
              .formatted(id, isDown ? ",\"errorMessage\":\"closed for repairs\"" : "")
              .getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      respond(exchange, isDown ? 503 : 200, answer);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
