package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.tern.node.edge.BodyBudgetTest.StoppedClock;
import io.tern.proto.kinesis.SubscribeToShardEvent;
import io.tern.protocols.TernException;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A client that does not read holds one event, and only for as long as there is room. */
class EventStreamsTest {
  private static final int EVENT_BYTES = 1_000_000;

  private final StoppedClock clock = new StoppedClock();
  private final EventStreams streams =
      new EventStreams(clock, ConnectionLimits.SMALL_REQUEST_BYTES_HELD + 2 * EVENT_BYTES);

  @Test
  void theNextEventIsMadeWhenTheLastHasBeenRead() {
    Client client = new Client();
    assertThat(client.made).isEqualTo(1);
    client.read.complete(null);
    assertThat(client.made).isEqualTo(2);
    assertThat(client.outcome).isEmpty();
  }

  @Test
  void aClientThatStopsReadingIsDropped() {
    Client client = new Client();
    clock.pass(Limits.EXCHANGE_MILLIS - 1);
    streams.abortStalled();
    assertThat(client.outcome).isEmpty();
    clock.pass(1);
    streams.abortStalled();
    assertThat(client.outcome).isEqualTo("aborted");
    assertThat(client.gone).isDone();
  }

  @Test
  void theLongestStalledGivesWayWhenRoomIsShort() {
    Client first = new Client();
    Client second = new Client();
    assertThat(new Client().outcome).contains("too many events");
    clock.pass(ConnectionLimits.CROWDED_STEP_MILLIS);
    assertThat(new Client().outcome).isEmpty();
    assertThat(first.outcome).isEqualTo("aborted");
    assertThat(second.outcome).isEmpty();
  }

  /** Subscribes to an endless source, and reads only when the test says so. */
  private final class Client implements EventStreams.Outlet {
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private CompletableFuture<Void> read = new CompletableFuture<>();
    private int made;
    private String outcome = "";

    Client() {
      Optional<Message> event = Optional.of(SubscribeToShardEvent.getDefaultInstance());
      streams.send(() -> CompletableFuture.completedFuture(event), this, Runnable::run, gone);
    }

    @Override
    public EventStreams.Encoded encode(Message event) {
      made++;
      read = new CompletableFuture<>();
      return new EventStreams.Encoded(EVENT_BYTES, () -> read);
    }

    @Override
    public void end(@Nullable TernException error) {
      outcome = error == null ? "ended" : error.detail();
    }

    @Override
    public void abort() {
      outcome = "aborted";
    }
  }
}
