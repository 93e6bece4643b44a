package io.tern.chaos;

import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import io.tern.conformance.PrintedCommands;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bench's "lost" can be believed: sqsload meets a broker that does lose a message. */
@Tag("benchmarks")
class LoadGeneratorTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REFUSED_BUT_KEPT = 1;
  private static final int ACKNOWLEDGED_BUT_LOST = 2;

  // Used by the one thread of the server.
  private final Queue<String> bodies = new ArrayDeque<>();
  private int sends;

  @Test
  void a_message_that_came_without_an_acknowledgement_hides_no_lost_one() throws Exception {
    RecordingServer broker = RecordingServer.start();
    broker.handle("/", this::answer);
    try {
      String report =
          PrintedCommands.run(
              "sqsload-lost",
              """
              chaos-tests/load/bench.sh --help >/dev/null
              chaos-tests/load/target/sqsload cycle --conns 1 --duration 3 --warmup 0 --verify \
                --url http://127.0.0.1:%d || echo "status $?"
              """
                  .formatted(broker.port()),
              Map.of("JAVA_HOME", System.getProperty("java.home")));
      assertThat(report).contains("\"duplicates\":0,\"lost\":1", "status 1");
    } finally {
      broker.close();
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    JsonNode request = JSON.readTree(exchange.getRequestBody().readAllBytes());
    String operation = exchange.getRequestHeaders().getFirst("X-Amz-Target");
    int status = 200;
    Object answer = Map.of();
    if ("AmazonSQS.CreateQueue".equals(operation)) {
      answer = Map.of("QueueUrl", "http://127.0.0.1/000000000000/lossy");
    } else if ("AmazonSQS.SendMessage".equals(operation)) {
      sends++;
      status = sends == REFUSED_BUT_KEPT ? 503 : status;
      if (sends != ACKNOWLEDGED_BUT_LOST) {
        bodies.add(request.path("MessageBody").asText());
      }
    } else if ("AmazonSQS.ReceiveMessage".equals(operation) && !bodies.isEmpty()) {
      answer = Map.of("Messages", List.of(Map.of("ReceiptHandle", "h", "Body", bodies.remove())));
    }
    byte[] bytes = JSON.writeValueAsBytes(answer);
    respond(exchange, status, bytes);
  }
}
