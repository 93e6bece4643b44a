package io.tern.state.partition;

import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.QueueId;
import io.tern.state.Rejections;
import io.tern.state.TopicChange.BodiesChecked;
import io.tern.state.TopicChange.BodiesForgotten;
import io.tern.state.TopicChange.BodiesFreed;
import io.tern.state.TopicChange.PublishesForgotten;
import io.tern.state.TopicCommand;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueView;
import io.tern.state.sizes.BodyReferences;
import io.tern.state.topic.TopicView;
import java.util.List;

/**
 * Decides what time alone makes topics forget: publishes of FIFO topics, and bodies that no queue,
 * outbox, archive or replay needs any more. Called by {@link TimeRules}.
 */
final class BodyRules {
  private static final long SAW_ALL = 0;

  private BodyRules() {}

  static void tick(PartitionView state, List<Change> changes) {
    long now = state.clock().queueMillis();
    long publishes = 0;
    for (TopicView topic : state.topics().withForgettable(now, Limits.TICK_QUEUES)) {
      long upTo = topic.forgettableUpTo(now);
      if (upTo > 0) {
        changes.add(new PublishesForgotten(topic.topic(), upTo));
      }
      publishes += topic.rememberedPublishes();
      if (publishes >= state.rules().stepSends()) {
        break;
      }
    }
    if (state.topics().nextCheckMillis() <= now) {
      check(state, changes);
    }
  }

  /** The archive shares a body with the notifications of its partition, which must leave first. */
  static Decision deleteArchived(PartitionView state, TopicCommand.DeleteArchived command) {
    TopicView topic = state.topics().topic(command.topic());
    BodyReferences references = state.sizes().bodies();
    long number = command.number();
    if (topic == null
        || number < Math.max(topic.firstBody(), topic.archivedFrom(state.retentionMillis()))
        || number >= topic.nextBody()
        || references.isFreed(topic.topic(), number)) {
      return Rejections.of(ErrorCode.RESOURCE_NOT_FOUND, "The archive has no such message.");
    }
    boolean isHeld =
        references.isCounted(topic.topic(), number)
            ? references.isReferenced(topic.topic(), number)
            : topic.heldFrom(queue -> oldestNumber(state, queue)) <= number;
    return isHeld || state.crossing().lowestBody(topic.topic()) <= number
        ? Rejections.of(
            ErrorCode.UNSUPPORTED_OPERATION,
            "The message is still in a subscribed queue, or on its way to one. Delete it there first."
                + " If that queue was deleted, erase it.")
        : Decision.done(List.of(new BodiesFreed(topic.topic(), number, number)));
  }

  /** Goes on where the last look ended, as far as one tick may. */
  private static void check(PartitionView state, List<Change> changes) {
    int visits = 0;
    int room = IndexLimits.STEP_BODIES;
    long upTo = SAW_ALL;
    long finished = SAW_ALL;
    for (TopicView topic : state.topics().keepingBodies(state.topics().checkedUpTo())) {
      room = forget(state, topic, room, changes);
      if (room <= 0 && finished == SAW_ALL) {
        // The look stays due, and the next tick begins with this topic again.
        return;
      }
      visits += 1 + topic.holders();
      finished = room <= 0 ? finished : topic.topic().number();
      if (room <= 0 || visits >= Limits.BODIES_CHECK_VISITS) {
        upTo = finished;
        break;
      }
    }
    changes.add(new BodiesChecked(state.clock().queueMillis(), upTo));
  }

  /**
   * Forgets the topic's bodies before the first needed one at once, and frees later ones singly.
   *
   * @return the room that is left in this step; if there is none, more may be left to free
   */
  private static int forget(PartitionView state, TopicView topic, int room, List<Change> changes) {
    BodyReferences references = state.sizes().bodies();
    long end = Math.min(keptFrom(state, topic), topic.nextBody());
    List<BodyReferences.Range> unreferenced = references.unreferenced(topic.topic(), end, room);
    long referenced =
        Math.min(
            topic.heldFrom(queue -> oldestNumber(state, queue)),
            references.firstReferenced(topic.topic()));
    long first =
        Math.min(referenced, unreferenced.size() < room ? end : unreferenced.getLast().last() + 1);
    if (first > topic.firstBody()) {
      changes.add(new BodiesForgotten(topic.topic(), first - 1));
    }
    int left = room;
    for (int i = 0; i < unreferenced.size() && left > 0; i++) {
      long from = Math.max(first, unreferenced.get(i).first());
      int bodies = Math.clamp(unreferenced.get(i).last() - from + 1, 0, left);
      if (bodies > 0) {
        changes.add(new BodiesFreed(topic.topic(), from, from + bodies - 1));
      }
      left -= Math.max(1, bodies);
    }
    return left;
  }

  /** An outbox, the archive or a replay needs the bodies from this one on. */
  private static long keptFrom(PartitionView state, TopicView topic) {
    long waiting =
        state.rules().keepsMessagesInTransit()
            ? state.crossing().lowestBody(topic.topic())
            : state.crossing().oldestBody(topic.topic());
    return Math.min(waiting, topic.archivedFrom(state.retentionMillis()));
  }

  private static long oldestNumber(PartitionView state, QueueId queue) {
    QueueView held = state.queue(queue);
    return held == null ? Long.MAX_VALUE : held.oldestNumber();
  }
}
