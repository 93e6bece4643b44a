package io.tern.functions;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Serves Lambda's Invoke API for the functions of a test. Each call has a thread of its own. */
public final class FunctionServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PATH = "/2015-03-31/functions/%s/invocations";

  /** One call. */
  public record Event(String requestId, String payload) {
    public List<JsonNode> records() {
      return json(payload).get("Records").valueStream().toList();
    }

    /** The bodies of its messages, or the data of its records as text. */
    public List<String> bodies() {
      return records().stream()
          .map(each ->
              each.has("body")
                  ? each.get("body").asText()
                  : new String(
                      Base64.getDecoder().decode(each.at("/kinesis/data").asText()), UTF_8))
          .toList();
    }

    /** The response that reports the records with these bodies as failed. */
    public Response failing(List<String> failed) {
      List<String> bodies = bodies();
      List<JsonNode> records = records();
      return Response.ok(
          failed.stream()
              .filter(bodies::contains)
              .map(body -> records.get(bodies.indexOf(body)))
              .map(each ->
                  each.has("body") ? each.get("messageId") : each.at("/kinesis/sequenceNumber"))
              .map(id -> "{\"itemIdentifier\":" + id + "}")
              .collect(Collectors.joining(",", "{\"batchItemFailures\":[", "]}")));
    }
  }

  /**
   * @param functionError the header X-Amz-Function-Error, or empty for none
   */
  public record Response(int status, String functionError, String body) {
    private static final String ERROR = "{\"errorMessage\":\"no tea\",\"errorType\":\"Error\"}";

    public static final Response SUCCESS = ok("null");

    /** An exception as Lambda reports it, and as its emulator does. */
    public static final Response EXCEPTION = new Response(200, "Unhandled", ERROR);

    public static final Response EMULATED_EXCEPTION = ok(ERROR);
    public static final Response EMULATED_TIMEOUT = ok("Task timed out after 3.00 seconds");

    public static Response ok(String body) {
      return new Response(200, "", body);
    }
  }

  /** A function. It may block. */
  @FunctionalInterface
  public interface Handler {
    Response handle(Event event) throws InterruptedException;
  }

  private final RecordingServer server;
  private final Map<String, Handler> functions = new ConcurrentHashMap<>();

  /** On loopback. */
  public FunctionServer() {
    this(InetAddress.getLoopbackAddress());
  }

  public FunctionServer(InetAddress address) {
    this(new InetSocketAddress(address, 0));
  }

  public FunctionServer(InetSocketAddress address) {
    server = RecordingServer.concurrent(address);
    server.handle("/", this::serve);
  }

  /** For --lambda-url. */
  public String baseUrl() {
    return server.url();
  }

  /** Adds or replaces a function, and returns its URL. */
  public String define(String name, Handler function) {
    functions.put(PATH.formatted(name), function);
    return baseUrl() + PATH.formatted(name);
  }

  /** Serves something else than functions below that path. */
  public void route(String path, HttpHandler handler) {
    server.handle(path, handler);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Event event =
          new Event(
              String.valueOf(exchange.getRequestHeaders().getFirst("X-Tern-Request-Id")),
              bodyOf(exchange));
      Response response =
          functions
              .getOrDefault(
                  exchange.getRequestURI().getPath(),
                  _ -> new Response(404, "", "no such function"))
              .handle(event);
      if (!response.functionError().isEmpty()) {
        exchange.getResponseHeaders().add("X-Amz-Function-Error", response.functionError());
      }
      respond(exchange, response.status(), response.body());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  public static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
