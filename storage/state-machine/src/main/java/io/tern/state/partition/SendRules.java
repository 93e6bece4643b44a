package io.tern.state.partition;

import io.tern.state.Arrival;
import io.tern.state.Change;
import io.tern.state.Change.DeduplicationRemembered;
import io.tern.state.Change.MessageStored;
import io.tern.state.Command;
import io.tern.state.Command.SendMessage;
import io.tern.state.Decision;
import io.tern.state.Effect;
import io.tern.state.Effect.MessagesReady;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.Reply.MessageAccepted;
import io.tern.state.Reply.MessageRepeated;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.queue.Deduplication;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides what a send does; called by the machine. */
final class SendRules {
  private SendRules() {}

  static Decision send(PartitionView state, SendMessage command) {
    QueueView queue = state.liveQueue(command.queue());
    if (queue == null) {
      return Rejections.queueDoesNotExist();
    }
    if (queue.settings().fifo()) {
      return sendInOrder(state, queue, command);
    }
    long delayMillis =
        command.delayMillis() == Command.QUEUE_DEFAULT
            ? queue.settings().delayMillis()
            : command.delayMillis();
    if (delayMillis > 0 && queue.delayed() >= state.rules().mostDelayed()) {
      return tooManyDelayed();
    }
    return new Decision(
        new MessageAccepted(queue.nextNumber()),
        List.of(stored(state, queue, command, delayMillis)),
        effects(command, delayMillis));
  }

  /** A repetition is answered like the first send and stores nothing. The delay is the queue's. */
  private static Decision sendInOrder(PartitionView state, QueueView queue, SendMessage command) {
    Deduplication key = command.deduplication();
    if (key == null || command.group().isEmpty()) {
      return Rejections.of(
          ErrorCode.MISSING_PARAMETER, "The request must contain the parameter MessageGroupId.");
    }
    long now = state.clock().queueMillis();
    Reply repeated = repetition(state, queue.remembered(key));
    if (repeated != null) {
      return Decision.reply(repeated);
    }
    long delayMillis = queue.settings().delayMillis();
    if (delayMillis > 0 && queue.delayed() >= state.rules().mostDelayed()) {
      return tooManyDelayed();
    }
    if (isFullFifo(state, queue)) {
      return Rejections.of(ErrorCode.REQUEST_THROTTLED, "The queue holds too many messages.");
    }
    long number = queue.nextNumber();
    List<Change> changes =
        List.of(
            stored(state, queue, command, delayMillis),
            new DeduplicationRemembered(command.queue(), number, key, now));
    return new Decision(new MessageAccepted(number), changes, effects(command, delayMillis));
  }

  static boolean isFullFifo(PartitionView state, QueueView queue) {
    return queue.visible() + queue.inFlight() + queue.delayed() >= state.rules().mostFifoMessages()
        || queue.rememberedSends() >= state.rules().mostRememberedSends();
  }

  /** The answer to a repetition of that send or publish; null if there is none or it is too old. */
  static @Nullable Reply repetition(PartitionView state, @Nullable RememberedSend first) {
    return first != null
            && state.clock().queueMillis() - first.atMillis() < Limits.DEDUPLICATION_MILLIS
        ? new MessageRepeated(first.number(), first.deduplication().id())
        : null;
  }

  private static Change stored(
      PartitionView state, QueueView queue, SendMessage command, long delayMillis) {
    if (command.deadLetterSource() != null) {
      return new Change.MessageArrived(
          command.queue(),
          queue.nextNumber(),
          state.clock().queueMillis() + delayMillis,
          state.clock().wallMillis(),
          state.retentionMillis(),
          command.group(),
          new Arrival(command.deadLetterSource(), 0, 0),
          command.content());
    }
    return new MessageStored(
        command.queue(),
        queue.nextNumber(),
        state.clock().queueMillis() + delayMillis,
        state.clock().wallMillis(),
        state.retentionMillis(),
        command.group(),
        command.content());
  }

  private static List<Effect> effects(SendMessage command, long delayMillis) {
    return delayMillis > 0 ? List.of() : List.of(new MessagesReady(command.queue(), 1));
  }

  private static Decision tooManyDelayed() {
    return Rejections.of(ErrorCode.REQUEST_THROTTLED, "The queue has too many delayed messages.");
  }
}
