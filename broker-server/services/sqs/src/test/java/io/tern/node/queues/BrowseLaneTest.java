package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.tern.node.partition.OtherNode;
import io.tern.proto.content.MessageContent;
import io.tern.proto.peer.BrowseAnswer;
import io.tern.proto.peer.BrowseCall;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.BrowseLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bounds of browsing at a leader; the test gives the turns. */
class BrowseLaneTest {
  private final ConcurrentLinkedQueue<Runnable> turns = new ConcurrentLinkedQueue<>();
  private final LedPartition partition;
  private final QueueId orders;
  private final BrowseCall.Builder search =
      BrowseCall.newBuilder().setQueue(1).setMaxMessages(100).setContains("coffee");

  BrowseLaneTest(@TempDir Path folder) {
    partition = new LedPartition(folder, new BrowseLane(turns::add));
    partition.lead();
    orders = partition.install(1, false, null).queue();
  }

  @AfterEach
  void close() {
    partition.close();
  }

  @Test
  void aLongSearchFromAnotherNodeGoesOnWhereItStopped() throws IOException {
    for (int sent = 0; sent < BrowseLimits.BROWSE_ROWS; sent += 500) {
      send(500, "tea");
    }
    send(1, "coffee");
    try (OtherNode other = new OtherNode(partition.term(), QueueCalls.ALL)) {
      long lookedAt = 0;
      BrowseAnswer page;
      do {
        page =
            answer(other.router().ask(LedPartition.PARTITION, QueueCalls.BROWSE, search.build()));
        assertThat(page.getLookedAt()).isBetween(1L, (long) BrowseLimits.BROWSE_ROWS);
        lookedAt += page.getLookedAt();
        search.setBeyond(page.getNext());
      } while (page.getNext() > 0);
      assertThat(lookedAt).isEqualTo(BrowseLimits.BROWSE_ROWS + 1).isEqualTo(page.getTotal());
      assertThat(page.getMessagesCount()).isOne();
    }
  }

  @Test
  void largeMessagesEndACallEarly() {
    for (int i = 0; i < 65; i++) {
      send(1, "x".repeat(1_048_576));
    }
    assertThat(answer(browse()).getNext()).as("what is read").isBetween(1L, 64L);
    search.clearContains();
    assertThat(answer(browse()).getNext()).as("what is answered").isOne();
  }

  @Test
  void tooManyAreRefusedAndThoseWhoLeaveMakeRoom() {
    send(500, "tea");
    List<CompletableFuture<BrowseAnswer>> running =
        Stream.generate(this::browse).limit(BrowseLimits.BROWSE_CALLS).toList();
    assertThat(browse().join().getBusy()).isTrue();

    running.forEach(call -> call.cancel(false));
    running.forEach(_ -> turns.remove().run());
    assertThat(turns).isEmpty();
    assertThat(answer(browse()).getLookedAt()).isPositive();
  }

  private CompletableFuture<BrowseAnswer> browse() {
    return partition.queues().browse(search.build());
  }

  private BrowseAnswer answer(CompletableFuture<BrowseAnswer> call) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          while (!turns.isEmpty()) {
            turns.remove().run();
          }
          return call.isDone();
        });
    return call.join();
  }

  private void send(int count, String body) {
    Bytes content =
        Bytes.of(
            MessageContent.newBuilder()
                .setBodyUtf8(ByteString.copyFromUtf8(body))
                .build()
                .toByteArray());
    Command send = new Command.SendMessage(orders, 0, "", null, content);
    assertThat(partition.term().execute(Collections.nCopies(count, send)).join())
        .hasOnlyElementsOfType(Reply.MessageAccepted.class);
  }
}
