package io.tern.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.proto.console.ConsoleGrpc;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Where a queue is affects its neighbours, so the cluster's operator decides it. */
@Tag("system")
@ExtendWith(SharedNode.class)
class PlacementRightsTest {
  private final ClosedNode node;

  PlacementRightsTest(ClosedNode node) {
    this.node = node;
  }

  @Test
  void aTenantSeesItsPlacementAndAnOperatorChangesIt() {
    Visitor tenant = node.user(ClosedNode.B, "placed_tenant", "*", List.of("*"));
    Visitor operator =
        node.user(ClosedNode.A, "placer", "*", List.of("tern:PlaceQueue", "tern:PinQueue"));
    String queue = "queue_url: '" + new Things(tenant, "placed").get("queue") + "'";

    tenant.grpc(ConsoleGrpc.getPlaceQueueMethod(), queue + " partitions: 2").refused();
    tenant.grpc(ConsoleGrpc.getPinQueueMethod(), queue + " pinned: true").refused();
    operator.grpc(ConsoleGrpc.getPlaceQueueMethod(), queue + " partitions: 2").done();
    assertThat(tenant.grpc(ConsoleGrpc.getGetQueuePlacementMethod(), queue).text())
        .contains("partition: 2", "pinned: true");
    operator.grpc(ConsoleGrpc.getPinQueueMethod(), queue).done();

    await()
        .atMost(ClosedNode.WITHIN)
        .untilAsserted(() ->
            assertThat(node.log())
                .content()
                .containsPattern("operation=PlaceQueue target=\\S+/placed .*=done .*partitions=2")
                .containsPattern("operation=PinQueue target=\\S+/placed .*=done .*pinned=false"));
  }
}
