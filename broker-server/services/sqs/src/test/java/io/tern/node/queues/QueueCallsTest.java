package io.tern.node.queues;

import static io.tern.node.queues.LedPartition.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.CallForm;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.OtherNode;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.RaftFailure;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls to the leader from another node: those of queues, and one that a component adds. */
class QueueCallsTest {
  private static final Codec<String> TEXT =
      new Codec<>(ByteString::copyFromUtf8, ByteString::toStringUtf8);
  private static final LeaderCall<String, String> TAIL =
      LeaderCall.of(
          "test.tail",
          TEXT,
          TEXT,
          (_, text, _) -> CompletableFuture.completedFuture(text.substring(1)));

  private final LedPartition partition;
  private final QueueDefinition queue;
  private final QueueId orders;
  private final OtherNode other;
  private final PartitionRouter router;

  QueueCallsTest(@TempDir Path folder) throws IOException {
    partition = new LedPartition(folder);
    partition.lead();
    orders = partition.install(1, false, null).queue();
    queue =
        new QueueDefinition(
            orders,
            new QueueName("000000000000", "orders"),
            1,
            List.of(PARTITION),
            new TreeMap<>(),
            new TreeMap<>(),
            0,
            0);
    other =
        new OtherNode(
            partition.term(), Stream.concat(QueueCalls.ALL.stream(), Stream.of(TAIL)).toList());
    router = other.router();
  }

  @AfterEach
  void close() {
    other.close();
    partition.close();
  }

  @Test
  void theCallsOfTheFirstReleaseKeepTheirFields() {
    send();

    assertThat(
            other
                .call(PARTITION, call -> call.getInspectBuilder().setQueue(1))
                .getInspected()
                .getVisible())
        .isOne();
    assertThat(
            other
                .call(PARTITION, call -> call.getPeekBuilder().setQueue(1).setMaxMessages(1))
                .getPeeked()
                .getMessagesCount())
        .isOne();
    assertThat(
            other
                .call(PARTITION, call -> call.getReceiveBuilder().setQueue(1))
                .getReceived()
                .getReady())
        .isTrue();
    assertThat(
            other
                .call(PARTITION, call -> call.getReceiveBuilder().setQueue(1).setMaxMessages(1))
                .getReceived()
                .getMessagesCount())
        .isOne();
  }

  @Test
  void aNewCallTravelsUnderItsName() {
    assertThat(router.ask(PARTITION, TAIL, "stern").join()).isEqualTo("tern");
    assertThat(router.ask(PARTITION, TAIL, "s").join()).as("no bytes are an answer").isEmpty();
  }

  @Test
  void aLeaderThatDoesNotKnowACallSaysSoWithoutAnEntry() {
    var _ = partition.takeEntries();
    LeaderCall<String, String> newer = LeaderCall.of("test.newer", TEXT, TEXT, TAIL.handler());

    assertThatThrownBy(() -> router.ask(PARTITION, newer, "stern").join())
        .hasRootCauseMessage("The leader's version does not support the call test.newer");
    assertThat(partition.takeEntries()).isEmpty();
  }

  @Test
  void aHandlerThatFailsEndsNoOtherCall() {
    CompletableFuture<ReceivedMessages> poll = parked(router);
    assertThatThrownBy(() -> router.ask(PARTITION, TAIL, "").join())
        .hasCauseInstanceOf(RaftFailure.class);
    send();

    assertThat(((ReceivedMessages.Messages) poll.join()).messages()).hasSize(1);
  }

  @Test
  void aWaitEndsWhenItsCallerOrItsNodeLeaves() {
    parked(router).cancel(false);
    await().until(() -> partition.queues().parkedPolls() == 0);

    CompletableFuture<ReceivedMessages> poll = parked(router);
    router.shortenWaits(0);
    await().until(poll::isDone);
    assertThat(poll.join()).isEqualTo(ReceivedMessages.Messages.none(orders));
  }

  @Test
  void aWaitThatIsEndedGetsAnAnswerAndTheOthersGoOn() {
    QueueRouter queues = queues(router);
    ReceiveRequest request = new ReceiveRequest(orders, 1, 600_000, 600_000, "");
    CompletableFuture<ReceivedMessages> ended = queues.receive(queue, request);
    CompletableFuture<ReceivedMessages> staying = queues.receive(queue, request);
    await().until(() -> partition.queues().parkedPolls() == 2);

    queues.endWait(queue, ended);

    assertThat(ended.join()).isEqualTo(ReceivedMessages.Messages.none(orders));
    send();
    assertThat(((ReceivedMessages.Messages) staying.join()).messages()).hasSize(1);
  }

  @Test
  void aMessageGoesBackIfItsReceiverLeavesWhileTheAnswerTravels() throws IOException {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    CallForm<ReceiveRequest, ReceivedMessages> form = QueueCalls.RECEIVE.form();
    LeaderCall<ReceiveRequest, ReceivedMessages> observed =
        new LeaderCall<>(
            QueueCalls.RECEIVE.name(),
            new CallForm<>(
                call -> call.hasReceive(),
                form.writeQuestion(),
                form.readQuestion(),
                form.writeAnswer().andThen((_, _) -> answered.complete(null)),
                form.readAnswer()),
            QueueCalls.RECEIVE.handler());
    try (OtherNode node = new OtherNode(partition.term(), List.of(observed))) {
      CompletableFuture<ReceivedMessages> poll = parked(node.router());
      var _ = answered.thenRun(() -> poll.cancel(false));
      send();
      await().until(poll::isCancelled);
      await()
          .until(() ->
              router.ask(PARTITION, QueueCalls.INSPECT, orders).join().orElseThrow().visible()
                  == 1);
    }
  }

  private static QueueRouter queues(PartitionRouter from) {
    return new QueueRouter(
        from,
        new CatalogueMirror(_ -> number -> new UUID(0, number)),
        () -> CompletableFuture.completedFuture(null),
        ForkJoinPool.commonPool(),
        Recorder.OFF);
  }

  private CompletableFuture<ReceivedMessages> parked(PartitionRouter from) {
    CompletableFuture<ReceivedMessages> poll =
        queues(from).receive(queue, new ReceiveRequest(orders, 1, 600_000, 600_000, ""));
    await().until(() -> partition.queues().parkedPolls() == 1);
    return poll;
  }

  private void send() {
    Command send = new Command.SendMessage(orders, 0, "", null, Bytes.of(new byte[0]));
    assertThat(router.send(PARTITION, send).join()).isInstanceOf(Reply.MessageAccepted.class);
  }
}
