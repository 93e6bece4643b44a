package io.tern.conformance.sns;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;

/** A web server that notifications are sent to, on loopback; tests read what came, by path. */
public final class WebReceiver implements AutoCloseable {
  private static final int PATIENT_SECONDS = 30;
  private static final int OK = 200;

  private final RecordingServer server = RecordingServer.concurrent();
  private final Map<String, BlockingQueue<Request>> requests = new ConcurrentHashMap<>();
  private final Map<String, Deque<Integer>> answers = new ConcurrentHashMap<>();

  /** What came. */
  public record Request(String method, Headers headers, String body) {
    /** A header, or the empty text. */
    public String header(String name) {
      String value = headers.getFirst(name);
      return value == null ? "" : value;
    }

    JsonNode document() {
      return JsonNode.parser().parse(body);
    }

    /** A text member of the document, or the empty text. */
    public String text(String member) {
      return document().field(member).map(JsonNode::text).orElse("");
    }

    /** The address in a member of the document. */
    URI link(String member) {
      return URI.create(text(member));
    }
  }

  private WebReceiver() {
    server.handle("/", this::take);
  }

  public static WebReceiver start() {
    return new WebReceiver();
  }

  public String url(String path) {
    return server.url() + path;
  }

  /** Answers requests to the path with these statuses, the last of them for good. */
  public void answer(String path, Integer... statuses) {
    Deque<Integer> deque = new ArrayDeque<>(List.of(statuses));
    answers.put(path, deque);
  }

  /** The next request to the path, which must come within seconds. */
  public Request next(String path) {
    try {
      Request request = queue(path).poll(PATIENT_SECONDS, TimeUnit.SECONDS);
      if (request == null) {
        throw new AssertionError("nothing came to " + path);
      }
      return request;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** The bodies that nobody has read of all paths that begin so, as of the objects in a bucket. */
  public List<String> bodiesUnder(String prefix) {
    return requests.entrySet().stream()
        .filter(path -> path.getKey().startsWith(prefix))
        .flatMap(path -> path.getValue().stream())
        .map(Request::body)
        .toList();
  }

  /** How many requests to the path are here that nobody has read. */
  int waiting(String path) {
    return queue(path).size();
  }

  @Override
  public void close() {
    server.close();
  }

  private BlockingQueue<Request> queue(String path) {
    return requests.computeIfAbsent(path, key -> new LinkedBlockingQueue<>());
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = bodyOf(exchange);
      queue(path).add(new Request(exchange.getRequestMethod(), exchange.getRequestHeaders(), body));
      int status = statusFor(path);
      if (exchange.getRequestMethod().equals("PUT")) {
        exchange.getResponseHeaders().add("ETag", "\"stored\"");
      }
      if (status / 100 == 3) {
        exchange.getResponseHeaders().add("Location", url(path + "/elsewhere"));
      }
      respond(exchange, status, "");
    }
  }

  private int statusFor(String path) {
    Deque<Integer> statuses = answers.get(path);
    if (statuses == null) {
      return OK;
    }
    synchronized (statuses) {
      return statuses.size() > 1 ? statuses.removeFirst() : statuses.getFirst();
    }
  }
}
