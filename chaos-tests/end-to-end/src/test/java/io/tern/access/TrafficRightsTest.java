package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.console.ConsoleGrpc;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status of the cluster names a busy queue only to those who may describe it. */
@Tag("security")
class TrafficRightsTest {
  @Test
  void othersSeeTheLoadWithoutTheName() throws Exception {
    try (ClosedNode node = new ClosedNode("traffic-rights", 1)) {
      Things things = new Things(node.owner, "payroll");
      Visitor operator =
          node.user(
              ClosedNode.A, "operator", "*", List.of("tern:DescribeCluster", "sqs:ListQueues"));

      assertThat(mapUnderLoad(things, node.owner)).contains("payroll");
      assertThat(mapUnderLoad(things, operator)).doesNotContain("payroll");
    }
  }

  private static String mapUnderLoad(Things things, Visitor viewer) {
    return await()
        .atMost(ClosedNode.WITHIN)
        .until(
            () -> {
              things.call("sqs SendMessage QueueUrl={queue} MessageBody=load").done();
              return viewer.grpc(ConsoleGrpc.getGetClusterMapMethod(), "").text();
            },
            map -> map.contains("kind: \"queue\""));
  }
}
