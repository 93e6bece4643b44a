package io.tern.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.peer.EventsAnswer;
import io.tern.proto.peer.EventsQuestion;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.trace.TraceState;
import io.tern.state.PartitionId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which events the buffer keeps, and which belong to a message. */
class EventBufferTest {
  private static final PartitionId PARTITION = new PartitionId(1);
  private final EventBuffer buffer = new EventBuffer(100_000);

  @Test
  void trafficDisplacesOldEventsButNoFailure() {
    add(event(TraceState.FAILED, 1).setId("failed"));
    for (int number = 2; number <= 10_000; number++) {
      add(event(TraceState.ENQUEUED, number).setId("m" + number));
    }

    assertThat(states("m2")).isEmpty();
    assertThat(find("m2").getDiscardedMillis()).isBetween(9_000L, 9_999L);
    assertThat(states("m10000")).containsExactly(TraceState.ENQUEUED);
    assertThat(states("failed")).containsExactly(TraceState.FAILED);
  }

  @Test
  void aRangeEndsOnlyTheCopiesThatWereCertainlyThere() {
    add(event(TraceState.ENQUEUED, 1).setId("before a gap"));
    add(event(TraceState.ENQUEUED, 2).setId("deleted"));
    add(event(TraceState.ENQUEUED, 3).setId("expired"));
    add(event(TraceState.ENQUEUED, 4).setId("purged"));
    add(event(TraceState.DELETED, 2));
    add(event(TraceState.EXPIRED, 3).setWatchedSinceMillis(2));
    add(event(TraceState.PURGED, 9).setWatchedSinceMillis(2));

    assertThat(states("before a gap")).containsExactly(TraceState.ENQUEUED);
    assertThat(states("deleted")).containsExactly(TraceState.ENQUEUED, TraceState.DELETED);
    assertThat(states("expired")).containsExactly(TraceState.ENQUEUED, TraceState.EXPIRED);
    assertThat(states("purged")).containsExactly(TraceState.ENQUEUED, TraceState.PURGED);
  }

  @Test
  void theFailuresOfABroadcastDisplaceNoOthersAndAreFoundOnlyOneByOne() {
    add(event(TraceState.FAILED, 1).setId("failed"));
    for (int number = 2; number <= 10_000; number++) {
      MessageEvent.Builder event = event(TraceState.FAILED, number).setId("m" + number);
      event.getOriginBuilder().setPublishedId("published").setSubscription((1L << 61) + number);
      add(event);
    }

    assertThat(states("failed")).containsExactly(TraceState.FAILED);
    assertThat(states("m10000")).containsExactly(TraceState.FAILED);
    assertThat(find("published")).isEqualTo(EventsAnswer.getDefaultInstance());
  }

  private static MessageEvent.Builder event(TraceState state, long number) {
    return MessageEvent.newBuilder()
        .setState(state)
        .setQueue(7)
        .setNumber(number)
        .setMillis(number);
  }

  private void add(MessageEvent.Builder event) {
    buffer.add(PARTITION, event.build());
  }

  private EventsAnswer find(String id) {
    return buffer.find(PARTITION, EventsQuestion.newBuilder().setId(id).build()).build();
  }

  private List<TraceState> states(String id) {
    return find(id).getEventsList().stream().map(MessageEvent::getState).toList();
  }
}
