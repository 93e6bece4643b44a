package io.tern.node.queues;

import io.tern.disk.PeekedRow;
import io.tern.disk.PeekedRows;
import io.tern.disk.StoredBody;
import io.tern.disk.StoredContent;
import io.tern.disk.StoredMessage;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.proto.content.NotificationContent;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Delivery;
import io.tern.state.QueueId;
import io.tern.state.TopicChange;
import io.tern.state.TopicId;
import io.tern.state.topic.Notification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives received messages their bodies: from memory, or else from the disk and on its pool, where
 * notifications become plain messages too. A part of {@link QueueLeaderTask}.
 */
final class MessageBodies {
  private static final Logger LOG = LoggerFactory.getLogger(MessageBodies.class);

  private final LeaderTerm term;
  private final Executor diskReads;
  private final QueuePorts ports;
  private final RecentMessages recent;
  private final RecentBodies bodies;

  MessageBodies(LeaderTerm term, QueuePorts ports) {
    this.term = term;
    this.diskReads = term.ports().diskReads();
    this.ports = ports;
    long halfBytes = term.ports().memory().recentMessageBytes() / 2;
    this.recent = new RecentMessages(halfBytes);
    this.bodies = new RecentBodies(halfBytes);
  }

  void stored(Change.MessageStored stored) {
    recent.stored(stored);
  }

  void stored(Change.MessageArrived arrived) {
    recent.stored(arrived);
  }

  void stored(TopicChange.NotificationStored stored) {
    recent.stored(stored);
  }

  void stored(TopicChange.BodyStored stored) {
    bodies.stored(stored);
  }

  void removed(QueueId queue, long number) {
    recent.removed(queue, number);
  }

  Optional<Bytes> recentBody(TopicId topic, long number) {
    return bodies.find(topic, number);
  }

  /** The messages as receivers get them; see {@link ReceiveRequest#contentBytes}. */
  CompletableFuture<ReceivedMessages> plain(
      QueueId queue, List<Delivery> deliveries, int contentBytes) {
    List<ReceivedMessages.Message> messages = new ArrayList<>(deliveries.size());
    for (Delivery delivery : deliveries) {
      Optional<StoredMessage> stored = recent.find(queue, delivery.number());
      if (stored.isEmpty() || !(stored.get().content() instanceof StoredContent.Plain)) {
        return CompletableFuture.supplyAsync(
            () -> new ReceivedMessages.Messages(queue, read(queue, deliveries, contentBytes)),
            diskReads);
      }
      add(messages, new ReceivedMessages.Message(delivery, stored.get()), contentBytes);
    }
    return CompletableFuture.completedFuture(new ReceivedMessages.Messages(queue, messages));
  }

  /** A message deleted in the meantime is left out: its receiver is too late. */
  private List<ReceivedMessages.Message> read(
      QueueId queue, List<Delivery> deliveries, int contentBytes) {
    List<ReceivedMessages.Message> messages = new ArrayList<>(deliveries.size());
    for (Delivery delivery : deliveries) {
      find(queue, delivery.number())
          .flatMap(stored -> plain(queue, stored))
          .ifPresent(stored ->
              add(messages, new ReceivedMessages.Message(delivery, stored), contentBytes));
    }
    return messages;
  }

  private static void add(
      List<ReceivedMessages.Message> messages, ReceivedMessages.Message next, int contentBytes) {
    boolean fits =
        contentBytes == 0
            || messages.stream().mapToInt(ReceivedMessages.Message::contentBytes).sum()
                    + next.contentBytes()
                <= contentBytes;
    messages.add(fits ? next : next.withoutContent());
  }

  /**
   * Messages as they lie in their queue, each as a receiver would get it; reads the disk, on its
   * pool.
   *
   * @param queueMillis says which of them are hidden
   */
  CompletableFuture<PeekedMessages> peek(PeekedRows.Look look, long queueMillis) {
    return CompletableFuture.supplyAsync(
        () -> {
          PeekedRows found = term.rows().peek(look);
          List<PeekedMessages.Message> messages = new ArrayList<>(found.rows().size());
          for (PeekedRow row : found.rows()) {
            plain(look.queue(), row.message())
                .ifPresent(stored -> messages.add(PeekedMessages.of(row, stored, queueMillis)));
          }
          return new PeekedMessages(messages, found.complete());
        },
        diskReads);
  }

  /** The message as a receiver would get it; may read the disk. */
  Optional<StoredMessage> plain(QueueId queue, StoredMessage stored) {
    return stored.content() instanceof StoredContent.Plain
        ? Optional.of(stored)
        : whole(queue, stored).map(content -> with(stored, ports.rendering().plain(content)));
  }

  /**
   * The notifications for delivery to the world, whole; reads the disk, on its pool. Plain messages
   * are left out: nobody sends them to such queues.
   */
  CompletableFuture<List<ReceivedNotification>> whole(QueueId queue, List<Delivery> deliveries) {
    return CompletableFuture.supplyAsync(
        () -> {
          List<ReceivedNotification> notifications = new ArrayList<>(deliveries.size());
          for (Delivery delivery : deliveries) {
            find(queue, delivery.number())
                .flatMap(stored ->
                    whole(queue, stored)
                        .map(content ->
                            new ReceivedNotification(
                                delivery, stored.sentMillis(), stored.group(), content)))
                .ifPresent(notifications::add);
          }
          return notifications;
        },
        diskReads);
  }

  private Optional<NotificationContent> whole(QueueId queue, StoredMessage stored) {
    Optional<NotificationContent> whole = notification(stored.content());
    if (whole.isEmpty()
        && stored.content() instanceof StoredContent.Reference(Notification notification)) {
      LOG.error(
          "a notification's body is missing queue={} number={} topic={} body={}",
          queue.number(),
          stored.number(),
          notification.topic().number(),
          notification.body());
    }
    return whole;
  }

  /** Empty for a plain message, and if the body is gone. It may read the disk. */
  Optional<NotificationContent> notification(StoredContent content) {
    EncryptedMessages messages = ports.keyring().messages();
    return switch (content) {
      case StoredContent.Plain _ -> Optional.empty();
      case StoredContent.Inline inline ->
          Optional.of(messages.open(StoredNotifications.content(inline.content())));
      case StoredContent.Reference(Notification notification) ->
          body(notification)
              .map(found -> StoredNotifications.content(notification, messages.ofTopic(found)));
    };
  }

  private Optional<StoredMessage> find(QueueId queue, long number) {
    return recent.find(queue, number).or(() -> term.rows().read(queue, number));
  }

  private Optional<Bytes> body(Notification notification) {
    return bodies
        .find(notification.topic(), notification.body())
        .or(() ->
            term.rows().body(notification.topic(), notification.body()).map(StoredBody::content));
  }

  static StoredMessage with(StoredMessage stored, Bytes content) {
    return new StoredMessage(
        stored.number(),
        stored.sentMillis(),
        stored.group(),
        stored.deadLetterSource(),
        new StoredContent.Plain(content));
  }
}
