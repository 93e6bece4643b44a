package io.tern.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.console.GetQueuePlacementRequest;
import io.tern.proto.console.PinQueueRequest;
import io.tern.proto.console.PlaceQueueRequest;
import io.tern.proto.console.PlacedPart;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.Message;

/** A queue that moves to another partition stays the same queue to whoever uses it. */
@OnEachDeployment
class MovedQueueTest {
  private final Deployment service;

  MovedQueueTest(Deployment service) {
    this.service = service;
  }

  @Test
  void orderCountsAndReceiptHandlesSurviveAMoveAndTheWayBack() {
    TestQueue queue = pinned("moved");
    service.endpoints().forEach(_ -> queue.send("in flight"));
    List<Message> held = service.endpoints().stream().map(_ -> queue.next()).toList();
    sendDelayed(queue);
    queue.send("first");
    int home = openPartition(service.grpc(), queue);

    moveAway(queue);
    queue.send("second");

    assertThat(queue.counts()).isEqualTo(new QueueCounts(2, held.size(), 1));
    for (URI node : service.endpoints()) {
      String handle = held.get(service.endpoints().indexOf(node)).receiptHandle();
      service.at(node).deleteMessage(r -> r.queueUrl(queue.url()).receiptHandle(handle));
    }
    assertThat(queue.counts()).isEqualTo(new QueueCounts(2, 0, 1));
    assertThat(queue.next().body()).isEqualTo("first");

    place(queue, home);
    queue.send("third");

    assertThat(Stream.of(queue.next(), queue.next()).map(Message::body))
        .containsExactly("second", "third");
  }

  @Test
  void aLongPollFromBeforeAMoveGetsAMessageFromAfterIt() {
    TestQueue queue = pinned("polled");
    CompletableFuture<List<Message>> poll =
        CompletableFuture.supplyAsync(
            () -> queue.receive(TestQueue.LONG, 20), Thread::startVirtualThread);

    moveAway(queue);
    queue.send("after");

    // A poll that watched only the old part would end without a message.
    assertThat(TestQueue.bodiesOf(poll.join())).containsExactly("after");
  }

  @Test
  void aPurgeEmptiesBothParts() {
    TestQueue queue = pinned("purged");
    sendDelayed(queue);
    queue.send("old");
    moveAway(queue);
    queue.send("new");

    service.sqs().purgeQueue(r -> r.queueUrl(queue.url()));

    assertThat(queue.counts()).isEqualTo(new QueueCounts(0, 0, 0));
    assertThat(queue.bodies()).isEmpty();
  }

  @Test
  void deadLettersFollowTheirQueue() {
    TestQueue source = pinned("failing");
    TestQueue dead = pinned("dead");
    source.redrive(dead, 1);
    source.send("poison");
    moveAway(source);
    moveAway(dead);

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> source.receive(0, 0).isEmpty() && dead.counts().visible() == 1);

    assertThat(dead.next().body()).isEqualTo("poison");
  }

  /** The planner of a cluster that all classes share must not move it meanwhile. */
  private TestQueue pinned(String label) {
    TestQueue queue = TestQueue.standard(service, label);
    var _ =
        ConsoleGrpc.newBlockingStub(service.grpc())
            .pinQueue(
                PinQueueRequest.newBuilder().setQueueUrl(queue.url()).setPinned(true).build());
    return queue;
  }

  private void sendDelayed(TestQueue queue) {
    service.sqs().sendMessage(r -> r.queueUrl(queue.url()).messageBody("late").delaySeconds(900));
  }

  private void moveAway(TestQueue queue) {
    place(queue, openPartition(service.grpc(), queue) == 1 ? 2 : 1);
  }

  private void place(TestQueue queue, int partition) {
    var _ =
        ConsoleGrpc.newBlockingStub(service.grpc())
            .placeQueue(
                PlaceQueueRequest.newBuilder()
                    .setQueueUrl(queue.url())
                    .addPartitions(partition)
                    .build());
    assertThat(service.grpcOfEach()).allMatch(node -> openPartition(node, queue) == partition);
  }

  private static int openPartition(ManagedChannel node, TestQueue queue) {
    return ConsoleGrpc.newBlockingStub(node)
        .getQueuePlacement(GetQueuePlacementRequest.newBuilder().setQueueUrl(queue.url()).build())
        .getPartsList()
        .stream()
        .filter(part -> part.getState() == PlacedPart.State.OPEN)
        .findFirst()
        .orElseThrow()
        .getPartition();
  }
}
