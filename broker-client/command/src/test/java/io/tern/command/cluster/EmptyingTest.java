package io.tern.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.Node;
import io.tern.proto.cluster.NodeState;
import org.junit.jupiter.api.Test;

/** What a removal says when no replica moves. */
class EmptyingTest {
  @Test
  void itNamesANodeThatIsDown() {
    assertThat(Emptying.noProgress(withNodeDown("n2"), "n5", 1))
        .isEqualTo(
            "no progress: 1 replica stays on \"n5\" while \"n2\" is down; start that node, or"
                + " remove it first: tern cluster remove n2");
  }

  @Test
  void itDoesNotBlameTheNodeThatIsBeingEmptied() {
    assertThat(Emptying.noProgress(withNodeDown("n5"), "n5", 2))
        .isEqualTo("no progress: 2 replicas stay on \"n5\" until another node can accept them");
  }

  private static DescribeClusterResult withNodeDown(String down) {
    Node.Builder node = Node.newBuilder().setState(NodeState.ACTIVE).setReplicas(2);
    return DescribeClusterResult.newBuilder()
        .addNodes(node.setId("n1").setReachable(true))
        .addNodes(node.setId(down).setReachable(false))
        .build();
  }
}
