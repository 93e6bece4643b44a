package io.tern.links;

import static io.tern.recording.RecordingServer.bodyOf;
import static io.tern.recording.RecordingServer.respond;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Stands for functions, a store and a remote. Until it is repaired it answers 503 to everything
 * that moves messages, except for messages that are called healthy.
 */
final class DownstreamServer implements AutoCloseable {
  private static final Pattern NAME = Pattern.compile("<<([\\w-]+)>>");
  private static final ObjectMapper JSON = new ObjectMapper();

  final Set<String> delivered = ConcurrentHashMap.newKeySet();
  final Set<String> refused = ConcurrentHashMap.newKeySet();

  private final RecordingServer server = RecordingServer.concurrent();
  private final Set<String> emptied = ConcurrentHashMap.newKeySet();
  private volatile boolean isUp;

  DownstreamServer() throws IOException {
    server.handle("/", this::serve);
  }

  /** A body of 1 MB that the server knows by this name. */
  static String message(String name) {
    return "<<" + name + ">>" + "x".repeat(1_000_000);
  }

  String url() {
    return server.url();
  }

  void repair() {
    isUp = true;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = bodyOf(exchange);
      String action = String.valueOf(exchange.getRequestHeaders().getFirst("X-Amz-Target"));
      List<String> names = NAME.matcher(body).results().map(found -> found.group(1)).toList();
      boolean works =
          isUp
              || action.contains("GetQueue")
              || names.stream().anyMatch(name -> name.startsWith("healthy"));
      (works ? delivered : refused).addAll(names);
      byte[] answer =
          works && action.startsWith("AmazonSQS")
              ? JSON.writeValueAsBytes(sqs(action, JSON.readTree(body)))
              : new byte[0];
      exchange.getResponseHeaders().add("ETag", "\"1\"");
      respond(exchange, works ? 200 : 503, answer);
    }
  }

  /** Each of the remote's queues has one message, until that is deleted. */
  private ObjectNode sqs(String action, JsonNode request) {
    ObjectNode answer = JSON.createObjectNode();
    String queue = request.path("QueueUrl").asText();
    request
        .path("Entries")
        .forEach(entry ->
            answer.withArray("Successful").addObject().put("Id", entry.path("Id").asText()));
    if (action.endsWith("GetQueueUrl")) {
      answer.put("QueueUrl", url() + "/" + request.path("QueueName").asText());
    } else if (action.endsWith("GetQueueAttributes")) {
      answer.putObject("Attributes").put("ApproximateNumberOfMessages", "0");
    } else if (action.endsWith("DeleteMessageBatch")) {
      emptied.add(queue);
    } else if (action.endsWith("ReceiveMessage") && !emptied.contains(queue)) {
      answer
          .withArray("Messages")
          .addObject()
          .put("MessageId", queue)
          .put("ReceiptHandle", queue)
          .put("Body", message("pulled"));
    }
    return answer;
  }

  @Override
  public void close() {
    server.close();
  }
}
