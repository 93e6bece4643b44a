package io.tern.links;

import static io.tern.recording.RecordingServer.respond;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands before a real server, and fails as SQS may: the first entry of every other send, while the
 * later entries are stored, and the first delete, after which its messages come again at once.
 */
final class UnreliableRemote implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI real;
  private final RecordingServer server;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AtomicInteger sends = new AtomicInteger();
  private final AtomicInteger deletes = new AtomicInteger();

  UnreliableRemote(URI real) throws IOException {
    this.real = real;
    this.server = RecordingServer.concurrent();
    server.handle("/", this::answer);
  }

  String url() {
    return server.url();
  }

  /** The requests to send that it has had. */
  int sends() {
    return sends.get();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String target = exchange.getRequestHeaders().getFirst("X-Amz-Target");
    ObjectNode request = (ObjectNode) JSON.readTree(exchange.getRequestBody());
    ObjectNode response;
    if (target.endsWith("SendMessageBatch") && sends.incrementAndGet() % 2 == 1) {
      JsonNode first = request.withArray("Entries").remove(0);
      response =
          request.path("Entries").isEmpty() ? JSON.createObjectNode() : forward(target, request);
      fail(response, first, false, "InternalError");
    } else if (target.endsWith("DeleteMessageBatch") && deletes.incrementAndGet() == 1) {
      response = JSON.createObjectNode();
      for (JsonNode entry : request.path("Entries")) {
        ((ObjectNode) entry).put("VisibilityTimeout", 0);
        fail(response, entry, true, "ReceiptHandleIsInvalid");
      }
      var _ = forward("AmazonSQS.ChangeMessageVisibilityBatch", request);
    } else {
      response = forward(target, request);
    }
    byte[] body = JSON.writeValueAsBytes(response);
    respond(exchange, response.has("__type") ? 400 : 200, body);
  }

  private static void fail(ObjectNode response, JsonNode entry, boolean isSenders, String code) {
    response
        .withArray("Failed")
        .addObject()
        .put("Id", entry.path("Id").asText())
        .put("SenderFault", isSenders)
        .put("Code", code);
  }

  private ObjectNode forward(String target, JsonNode request) throws IOException {
    HttpRequest forwarded =
        HttpRequest.newBuilder(real)
            .header("X-Amz-Target", target)
            .header("Content-Type", "application/x-amz-json-1.0")
            .POST(HttpRequest.BodyPublishers.ofString(request.toString()))
            .build();
    return (ObjectNode)
        JSON.readTree(
            http.sendAsync(forwarded, HttpResponse.BodyHandlers.ofString()).join().body());
  }

  @Override
  public void close() {
    server.close();
    http.shutdownNow();
  }
}
