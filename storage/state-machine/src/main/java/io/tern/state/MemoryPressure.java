package io.tern.state;

import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.ServiceCrossing;
import io.tern.state.crossing.TopicCrossing;
import io.tern.state.queue.QueueGauge;
import io.tern.state.topic.FanOutTarget;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How much room the memory of a partition's nodes has, and what enters the log then. An index holds
 * all that clients make grow, on every replica alike: one that outgrew its heap would end each node
 * and each start. So new work is refused early, while whatever makes room goes on. The leader asks
 * before a command enters the log; the machine knows nothing of it, for replicas may have different
 * heaps.
 */
public enum MemoryPressure {
  /** Everything is taken. */
  NORMAL,

  /** Nothing that grows the index is taken; what is there is received, moved and deleted. */
  HIGH,

  /**
   * Of receives, only those that make the index no larger are taken; messages arrive only in queues
   * that have few.
   */
  CRITICAL;

  /**
   * Messages that every queue may have in flight, and that may arrive in it, so that its consumers
   * can always go on.
   */
  private static final int FEW = 30;

  /** The part of the limit by which receives and arrivals may exceed it. */
  private static final int RESERVE = 5;

  /** The room of a node that holds so much and may hold so much. */
  public static MemoryPressure of(long heldBytes, long limitBytes) {
    if (heldBytes < limitBytes) {
      return NORMAL;
    }
    return heldBytes < limitBytes + limitBytes / RESERVE ? HIGH : CRITICAL;
  }

  /**
   * Whether the command may enter the log; a receive is asked for with {@link #takesReceive}.
   *
   * @param gauges what is known of the partition's queues
   */
  public boolean takes(Command command, Function<QueueId, Optional<QueueGauge>> gauges) {
    return this == NORMAL
        || switch (command) {
          case Command.SendMessage _, TopicCommand.Publish _ -> false;
          case Command.CreateQueue _, Command.SetQueueAttributes _ -> false;
          case Command.TagQueue _, Command.ReplacePolicy _, LayoutCommand.MoveQueue _ -> false;
          case TopicDefinitionCommand c -> isReduction(c);
          case TopicCommand.AdvanceReplay _ -> this != CRITICAL;
          case Command.AdvanceMoveTask _, Command.StartMoveTask _ -> this != CRITICAL;
          case Command.TakeOut c ->
              this != CRITICAL
                  || c.messages().stream().allMatch(message -> message.target() == null);
          case Command.ServiceCommand c -> c.onlyFreesSpace();
          case Command.AcceptDeliveries c -> this != CRITICAL || areAwaited(c, gauges);
          case Command.QueueCommand _, TopicCommand _ -> true;
          case Command.CatalogueCommand _, Command.CommonCommand _ -> true;
        };
  }

  /**
   * Whether a receive of the queue may enter the log. One that can only find messages which were
   * received before makes the index no larger, and one that finds nothing neither.
   *
   * @param gauge what is known of the queue, or null
   */
  public boolean takesReceive(@Nullable QueueGauge gauge) {
    return this != CRITICAL
        || gauge == null
        || gauge.receivable() == 0
        || gauge.returned() >= gauge.visible()
        || gauge.inFlight() < FEW;
  }

  private static boolean isReduction(TopicDefinitionCommand command) {
    return switch (command) {
      case TopicDefinitionCommand.DeleteTopic _, TopicDefinitionCommand.Unsubscribe _ -> true;
      case TopicDefinitionCommand.RemoveResource _, TopicDefinitionCommand.AddSigningKey _ -> true;
      case TopicDefinitionCommand.SealSecret _ -> true;
      case TopicDefinitionCommand.ChangeResources c ->
          c.steps().stream().anyMatch(TopicDefinitionCommand.RemoveResource.class::isInstance);
      case TopicDefinitionCommand.CreateTopic _, TopicDefinitionCommand.ReplaceTopic _ -> false;
      case TopicDefinitionCommand.Subscribe _, TopicDefinitionCommand.ConfirmSubscription _ ->
          false;
      case TopicDefinitionCommand.ReplaceSubscription _, TopicDefinitionCommand.PutResource _ ->
          false;
    };
  }

  /**
   * Whether each queue that gets messages has few. What waits in an outbox takes memory too, and
   * nobody can receive it there: if nothing arrived, a node full of dead letters would stay full.
   * Definitions always arrive: a queue that is deleted makes room.
   */
  private static boolean areAwaited(
      Command.AcceptDeliveries command, Function<QueueId, Optional<QueueGauge>> gauges) {
    return command.entries().stream()
        .flatMap(entry -> targets(entry.crossing()))
        .allMatch(queue -> gauges.apply(queue).stream().allMatch(MemoryPressure::hasFew));
  }

  private static Stream<QueueId> targets(Crossing crossing) {
    return switch (crossing) {
      case Crossing.MovedMessage c -> Stream.of(c.parked().target());
      case TopicCrossing.CarriedFanOut c -> c.fanOut().targets().stream().map(FanOutTarget::queue);
      case Crossing.InstallQueue _, Crossing.RemoveQueue _, Crossing.ParkedMessage _ -> Stream.of();
      case TopicCrossing _, ServiceCrossing _ -> Stream.of();
    };
  }

  private static boolean hasFew(QueueGauge gauge) {
    return gauge.visible() + gauge.delayed() + gauge.inFlight() < FEW;
  }
}
