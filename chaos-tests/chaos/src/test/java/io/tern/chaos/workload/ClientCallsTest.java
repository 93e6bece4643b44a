package io.tern.chaos.workload;

import static io.tern.recording.RecordingServer.respond;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.tern.chaos.ClusterClients;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.QueueFact;
import io.tern.chaos.history.Recorder;
import io.tern.recording.RecordingServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of a call by how the server answers; above all that it is sent once. */
class ClientCallsTest {
  private static final int HANG_UP = 0;
  private static final int CLOCK_SKEW = 1;
  private static final int SEEDS = 12;
  private static final Outgoing MESSAGE = Outgoing.of("m1");

  private final AtomicInteger requests = new AtomicInteger();

  /** The next statuses; OK when there is none. */
  private final BlockingQueue<Integer> statuses = new LinkedBlockingQueue<>();

  private final Recorder recorder = new Recorder();
  private final LoadQueue queue =
      new LoadQueue(
          new QueueFact("w", "q", false, 5, 0, null, 0, false, false),
          "http://localhost/000000000000/q",
          "arn:aws:sqs:us-east-1:000000000000:q");
  private final RecordingServer server;

  ClientCallsTest() throws IOException {
    server = RecordingServer.start();
  }

  @BeforeEach
  void start() {
    server.handle("/", this::answer);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void anAnswerIsRecordedWithTheNodeThatGaveIt() {
    try (NodeClients node = node()) {
      Operation sent = sqs(node).send(queue, MESSAGE);
      assertThat(sent.outcome()).isEqualTo(Outcome.OK);
      assertThat(sent.node()).isEqualTo("n1");
      assertThat(sent.answer()).isEqualTo(new Answer.Stored("id", "md5", null));
      assertThat(recorder.history().operations()).containsExactly(sent);
    }
  }

  @Test
  void aRequestWithoutAnswerIsUnknownAndNotSentAgain() {
    try (NodeClients node = node()) {
      RecordingSqs sqs = sqs(node);
      // The second request goes over the connection of the first: there the JDK might repeat it.
      sqs.send(queue, MESSAGE);
      statuses.add(HANG_UP);
      assertThat(sqs.send(queue, MESSAGE).outcome()).isEqualTo(Outcome.UNKNOWN);
      assertThat(requests).hasValue(2);
    }
  }

  @Test
  void anErrorOfTheServerIsUnknownAndNotSentAgain() {
    try (NodeClients node = node()) {
      statuses.add(503);
      assertThat(sqs(node).send(queue, MESSAGE).outcome()).isEqualTo(Outcome.UNKNOWN);
      assertThat(requests).hasValue(1);
    }
  }

  @Test
  void aRefusalIsFail() {
    try (NodeClients node = node()) {
      statuses.addAll(List.of(400, 403, 404));
      RecordingSqs sqs = sqs(node);
      for (int i = 0; i < 3; i++) {
        assertThat(sqs.send(queue, MESSAGE).outcome()).isEqualTo(Outcome.FAIL);
      }
      assertThat(requests).hasValue(3);
    }
  }

  @Test
  void aRequestRefusedForClockSkewIsSentOnceMore() {
    try (NodeClients node = node()) {
      statuses.addAll(List.of(CLOCK_SKEW, CLOCK_SKEW, CLOCK_SKEW));
      RecordingSqs sqs = sqs(node);
      assertThat(sqs.send(queue, MESSAGE).outcome()).isEqualTo(Outcome.FAIL);
      assertThat(sqs.send(queue, MESSAGE).outcome()).isEqualTo(Outcome.OK);
      assertThat(requests).hasValue(4);
    }
  }

  @Test
  void entriesThatTheAnswerLeavesOutAreUnknown() {
    try (NodeClients node = node()) {
      List<Operation> ends = sqs(node).sendBatch(queue, List.of(MESSAGE, Outgoing.of("m2")));
      assertThat(ends).extracting(Operation::outcome).containsOnly(Outcome.UNKNOWN);
      assertThat(recorder.history().operations()).containsExactlyElementsOf(ends);
    }
  }

  @Test
  void whatWasNeverSentIsFailAndTheNextNodeIsAsked() throws IOException {
    int nobody;
    try (ServerSocket closed = new ServerSocket(0)) {
      nobody = closed.getLocalPort();
    }
    try (NodeClients down =
            NodeClients.of("n2", URI.create("http://127.0.0.1:" + nobody), ClusterClients.PLAIN);
        NodeClients node = node()) {
      List<Operation> first = new ArrayList<>();
      for (int seed = 0; seed < SEEDS; seed++) {
        RecordingSqs sqs = sqs(seed, down, node);
        Operation sent = sqs.send(queue, MESSAGE);
        first.add(sent);
        assertThat(sent.isOk()).isEqualTo(sent.node().equals("n1"));
        if (!sent.isOk()) {
          assertThat(sent.outcome()).isEqualTo(Outcome.FAIL);
          assertThat(sqs.send(queue, MESSAGE).node()).isEqualTo("n1");
        }
      }
      assertThat(first).extracting(Operation::node).contains("n1", "n2");
    }
  }

  private NodeClients node() {
    return NodeClients.of("n1", URI.create(server.url()), ClusterClients.PLAIN);
  }

  private RecordingSqs sqs(NodeClients node) {
    return sqs(0, node);
  }

  private RecordingSqs sqs(int seed, NodeClients... nodes) {
    return new RecordingSqs(
        new ClientCalls(
            recorder, "w", "c", List.of(nodes), Pace.unlimited(), Load.random(seed, "c")));
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    requests.incrementAndGet();
    Integer status = statuses.poll();
    if (status != null && status == HANG_UP) {
      exchange.close();
      return;
    }
    if (status != null && status == CLOCK_SKEW) {
      respond(
          exchange, 403, "{\"__type\":\"RequestInTheFuture\"}".getBytes(StandardCharsets.UTF_8));
      return;
    }
    byte[] body =
        "{\"MessageId\":\"id\",\"MD5OfMessageBody\":\"md5\"}".getBytes(StandardCharsets.UTF_8);
    respond(exchange, status == null ? 200 : status, body);
  }
}
