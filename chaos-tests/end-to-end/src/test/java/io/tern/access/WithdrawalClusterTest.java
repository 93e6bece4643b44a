package io.tern.access;

import static io.tern.access.ClosedNode.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.access.WithdrawalTest.Way;
import io.tern.chaos.NodeProcess;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.sqs.SqsGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of access on three nodes, of which callers reach the first. */
@Tag("security")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WithdrawalClusterTest {
  private final ClosedNode node;

  WithdrawalClusterTest() throws Exception {
    node = new ClosedNode("withdrawal", 3);
    // Otherwise the first node may lead the queues, or get their leadership while the polls wait.
    assertThat(node.tern("cluster", "settings", "--leader-zone=zone-b")).contains("zone-b");
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({"KEY_DISABLED, InvalidClientTokenId", "PERMISSION_REMOVED, AccessDenied"})
  void pollsThatWaitAtAnotherNodeEnd(Way way, String refusal) {
    Visitor user = node.user(A, way.name(), "*", List.of("*"));
    List<String> queues =
        IntStream.range(0, 2)
            .mapToObj(i -> new Things(node.owner, way.name() + i).get("queue"))
            .toList();
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> queues.stream().allMatch(this::isLedByTheSecondNode));
    try (UnderWay calls = new UnderWay(node, queues.get(0), queues.get(1))) {
      calls.beginOnQueues(user, refusal);
      calls.endAfter(() -> way.withdraw(node, way.name()));
    }
  }

  private boolean isLedByTheSecondNode(String queue) {
    String leader =
        node.owner.grpc(MessagingGrpc.getLocateMethod(), "queue_url: '" + queue + "'").text();
    return leader.contains("\"n2\"");
  }

  @Test
  void aNewKeyWorksAtOnceOnEveryNode() {
    for (int i = 0; i < 20; i++) {
      Visitor user = node.user(A, "newcomer" + i, "*", List.of("*"));
      NodeProcess other = node.nodes().get(1 + i % 2);
      assertThat(user.page(other.address(), "/metrics").statusCode()).isEqualTo(200);
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aNodeThatIsCutOffCallsNoKeyWrong() throws IOException, InterruptedException {
    Visitor unknown = node.with("unknown");
    unknown.call("sqs ListQueues").is("InvalidClientTokenId");
    node.nodes().get(1).kill();
    node.nodes()
        .get(2)
        .pausedFor(() -> {
          // For a moment a leader still knows that nobody else can have taken over.
          await()
              .atMost(ClosedNode.WITHIN)
              .untilAsserted(() -> unknown.call("sqs ListQueues").is("ServiceUnavailable"));
          unknown.grpc(SqsGrpc.getListQueuesMethod(), "").is("ServiceUnavailable");
          assertThat(unknown.page("/metrics").statusCode()).isEqualTo(503);
          assertThat(ConsoleCalls.signIn(unknown).statusCode()).isEqualTo(503);
          assertThat(node.owner.page("/metrics").statusCode()).isEqualTo(200);
        });
  }
}
