package io.tern.node.trace;

import io.tern.disk.PeekedRow;
import io.tern.disk.StoredContent;
import io.tern.disk.StoredMessage;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.Origins;
import io.tern.node.queues.PeekedMessages;
import io.tern.node.queues.QueueLeaderTask;
import io.tern.node.topics.PublishEvents;
import io.tern.proto.content.MessageContent;
import io.tern.proto.peer.BroadcastReading;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.MessageEventOrBuilder;
import io.tern.proto.trace.TraceState;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** Identifies the messages in the rows of a led partition. Its methods may read the disk. */
record Copies(LeaderTerm term, CatalogueMirror mirror) {
  private static final Set<TraceState> LEAVING =
      Set.of(
          TraceState.DEAD_LETTERED,
          TraceState.FILTERED_OUT,
          TraceState.DELIVERED,
          TraceState.DROPPED,
          TraceState.DELETED,
          TraceState.EXPIRED,
          TraceState.PURGED,
          TraceState.REDRIVEN);

  static boolean leavesQueue(TraceState event) {
    return LEAVING.contains(event);
  }

  /** Whether the event is about a copy of the message with this ID. */
  static boolean isOf(MessageEventOrBuilder event, String id) {
    return event.getId().equals(id) || Origins.includes(event.getOrigin(), id);
  }

  /**
   * Whether it is about a delivery of a rule, a schedule or an alarm that is in no queue or topic.
   */
  static boolean isInTimerStore(MessageEvent event) {
    return !event.getDestination().isEmpty();
  }

  static MessageEvent.Builder about(MessageContent message) {
    return MessageEvent.newBuilder().setId(Origins.id(message)).setOrigin(message.getOrigin());
  }

  /** An event with the IDs of this content; without any if its body is gone. */
  MessageEvent.Builder identify(StoredContent content) {
    return content instanceof StoredContent.Plain plain
        ? about(mirror.keyring().messages().ofQueue(plain.content()))
        : QueueLeaderTask.of(term)
            .notification(content)
            .map(PublishEvents::about)
            .orElseGet(MessageEvent::newBuilder);
  }

  /** The stand-in of the subscriber list whose broadcasts or retries wait in this queue. */
  Optional<SubscriptionDefinition> list(long queue) {
    return mirror
        .subscriptions()
        .ofDeliveryQueue(term.partition(), new QueueId(queue))
        .filter(SubscriberLists::isList);
  }

  /** The progress that the row of a broadcast holds. */
  BroadcastReading broadcast(StoredContent content) {
    BroadcastReading.Builder reading = BroadcastReading.newBuilder();
    QueueLeaderTask.of(term)
        .notification(content)
        .ifPresent(row -> {
          reading
              .setMessageId(Origins.of(row.getMessage(), 0).getPublishedId())
              .setPublishedMillis(row.getMessage().getPublishedMillis());
          if (row.hasProgress()) {
            reading.setProgress(row.getProgress());
          }
        });
    return reading.build();
  }

  /** The state of the message at this position, if it is still there. */
  Optional<MessageEvent> at(Position position) {
    return term.rows()
        .peek(new QueueId(position.queue()), position.number())
        .map(row -> describe(position, row));
  }

  private MessageEvent describe(Position position, PeekedRow row) {
    StoredMessage stored = row.message();
    PeekedMessages.Message peeked = PeekedMessages.of(row, stored, term.batcher().queueMillis());
    MessageEvent.Builder copy =
        identify(stored.content())
            .setQueue(position.queue())
            .setNumber(position.number())
            .setMillis(stored.sentMillis())
            .setState(TraceState.WAITING);
    StringJoiner summary = new StringJoiner(", ");
    if (row.receivesHere() > 0) {
      summary.add("receive count " + row.receivesHere());
    }
    if (peeked.hiddenMillis() > 0) {
      copy.setState(peeked.delayed() ? TraceState.DELAYED : TraceState.IN_FLIGHT);
      summary.add("visible in " + Math.ceilDiv(peeked.hiddenMillis(), 1_000) + " s");
    }
    QueueName source = stored.deadLetterSource();
    if (source != null) {
      copy.setSourceQueue(source.name()).setSourceReceives(row.earlierReceives());
    }
    return copy.setSummary(summary.toString()).build();
  }
}
