package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Command;
import io.tern.state.Delivery;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.PollLimits;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Whose delete may wait for the next entry. */
class IdleConsumersTest {
  private static final QueueId ORDERS = new QueueId(1);
  private static final long LONG_MILLIS = PollLimits.IDLE_CONSUMER_MILLIS;

  private final IdleConsumers idle = new IdleConsumers();

  @Test
  void onlyTheAwaitedMessageCountsAndOnlyOnce() {
    idle.received(ORDERS, messages(7), LONG_MILLIS);
    assertThat(idle.take(delete(ORDERS, 6))).isFalse();
    assertThat(idle.take(delete(new QueueId(2), 7))).isFalse();
    assertThat(idle.take(delete(ORDERS, 7))).isTrue();
    assertThat(idle.take(delete(ORDERS, 7))).isFalse();
  }

  @Test
  void aConsumerThatHardlyWaitedIsBusy() {
    idle.received(ORDERS, messages(7), LONG_MILLIS - 1);
    assertThat(idle.take(delete(ORDERS, 7))).isFalse();
  }

  @Test
  void aConsumerWithSeveralMessagesIsBusy() {
    idle.received(ORDERS, messages(7, 8), LONG_MILLIS);
    assertThat(idle.take(delete(ORDERS, 7))).isFalse();
    assertThat(idle.take(delete(ORDERS, 8))).isFalse();
  }

  @Test
  void theOldestIsForgottenAtTheLimit() {
    for (int queue = 1; queue <= PollLimits.IDLE_CONSUMERS + 1; queue++) {
      idle.received(new QueueId(queue), messages(7), LONG_MILLIS);
    }
    assertThat(idle.take(delete(new QueueId(1), 7))).isFalse();
    assertThat(idle.take(delete(new QueueId(2), 7))).isTrue();
  }

  private static Reply messages(long... numbers) {
    return new Reply.MessagesReceived(
        Arrays.stream(numbers).mapToObj(number -> new Delivery(number, 1, 0)).toList());
  }

  private static Command.DeleteMessage delete(QueueId queue, long number) {
    return new Command.DeleteMessage(queue, number, 1);
  }
}
