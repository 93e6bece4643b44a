package io.tern.state.partition;

import io.tern.state.Change;
import io.tern.state.Change.DeduplicationForgotten;
import io.tern.state.Change.MessageRemoved;
import io.tern.state.Change.MessagesExpired;
import io.tern.state.Decision;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueView;
import java.util.ArrayList;
import java.util.List;

/** Decides what time alone changes; called by the machine. */
final class TimeRules {
  private TimeRules() {}

  /** Expires the messages and forgets the sends of a bounded number of queues. */
  static Decision tick(PartitionView state) {
    List<Change> changes = new ArrayList<>();
    long work = 0;
    List<QueueView> expired = state.queuesWithExpired(Limits.TICK_QUEUES);
    int share = state.rules().stepShare(expired.size());
    for (QueueView queue : expired) {
      work += expire(state, queue, share, changes);
      if (work > state.rules().stepMessages()) {
        break;
      }
    }
    long sends = 0;
    for (QueueView queue : state.queuesWithForgettable(Limits.TICK_QUEUES)) {
      long upTo = queue.forgettableUpTo(state.clock().queueMillis());
      if (upTo > 0) {
        changes.add(new DeduplicationForgotten(queue.queue(), upTo));
      }
      sends += queue.rememberedSends();
      if (sends >= state.rules().stepSends()) {
        break;
      }
    }
    BodyRules.tick(state, changes);
    return Decision.done(changes);
  }

  /** Returns how many messages it has to visit. */
  private static long expire(
      PartitionView state, QueueView queue, int share, List<Change> changes) {
    long upTo = queue.expiryStep(queue.expiredUpTo(state.retentionMillis()), share);
    long work = queue.expiryWork(upTo);
    if (upTo > 0) {
      changes.add(new MessagesExpired(queue.queue(), upTo));
    }
    for (long number :
        queue.expiredArrivals(state.retentionMillis(), Math.min(share, Limits.TICK_QUEUES))) {
      if (number > upTo) {
        changes.add(new MessageRemoved(queue.queue(), number));
        work++;
      }
    }
    return work;
  }
}
