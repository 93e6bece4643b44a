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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The benchmark's figures can be believed: sqsload meets a broker whose behaviour is known. */
@Tag("benchmarks")
class LoadGeneratorTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REFUSED_BUT_KEPT = 1;
  private static final int ACKNOWLEDGED_BUT_LOST = 2;

  private final Set<String> sentTo = ConcurrentHashMap.newKeySet();

  // Used by the one thread of the server.
  private final Map<String, Queue<String>> queues = new HashMap<>();
  private int sends;

  @Test
  void a_message_that_came_without_an_acknowledgement_hides_no_lost_one() throws Exception {
    RecordingServer broker = RecordingServer.start();
    broker.handle("/", exchange -> answer(exchange, true));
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

  @Test
  void random_sends_reach_every_queue_through_the_relay_and_none_skips_its_delay()
      throws Exception {
    try (RecordingServer broker = RecordingServer.start()) {
      broker.handle("/", exchange -> answer(exchange, false));
      String output =
          PrintedCommands.run(
              "sqsload-random",
              """
              chaos-tests/load/bench.sh --help >/dev/null
              port=%d
              chaos-tests/load/target/relay 50000 $port 2>/dev/null &
              trap "kill $!" EXIT
              until ss -Hltn src 127.0.0.2:$port | grep -q .; do kill -0 $!; done
              chaos-tests/load/target/sqsload pc --random --rate 50 --queues 4 --consumers 4 --conns 20 \
                --duration 3 --warmup 0 --verify --url http://127.0.0.2:$port
              """
                  .formatted(broker.port()),
              Map.of("JAVA_HOME", System.getProperty("java.home")));
      assertThat(output).contains("\"unanswered\":0,\"duplicates\":0,\"lost\":0");
      assertThat(sentTo).hasSize(4);
      JsonNode report = JSON.readTree(output.substring(output.indexOf('{')));
      assertThat(report.at("/send_us/mean").asLong()).isGreaterThanOrEqualTo(100_000);
    }
  }

  private void answer(HttpExchange exchange, boolean lossy) throws IOException {
    JsonNode request = JSON.readTree(exchange.getRequestBody().readAllBytes());
    String operation = exchange.getRequestHeaders().getFirst("X-Amz-Target");
    String queue = request.path("QueueUrl").asText();
    Queue<String> bodies = queues.computeIfAbsent(queue, _ -> new ArrayDeque<>());
    int status = 200;
    Object answer = Map.of();
    if ("AmazonSQS.CreateQueue".equals(operation)) {
      answer =
          Map.of("QueueUrl", "http://127.0.0.1/000000000000/" + request.path("QueueName").asText());
    } else if ("AmazonSQS.SendMessage".equals(operation)) {
      sends++;
      sentTo.add(queue);
      status = lossy && sends == REFUSED_BUT_KEPT ? 503 : status;
      if (!lossy || sends != ACKNOWLEDGED_BUT_LOST) {
        bodies.add(request.path("MessageBody").asText());
      }
    } else if ("AmazonSQS.ReceiveMessage".equals(operation) && !bodies.isEmpty()) {
      answer = Map.of("Messages", List.of(Map.of("ReceiptHandle", "h", "Body", bodies.remove())));
    }
    byte[] bytes = JSON.writeValueAsBytes(answer);
    respond(exchange, status, bytes);
  }
}
