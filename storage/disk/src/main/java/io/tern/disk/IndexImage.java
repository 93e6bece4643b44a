package io.tern.disk;

import io.tern.proto.rows.CatalogueHead;
import io.tern.proto.rows.DeletionsChunk;
import io.tern.proto.rows.ImageHead;
import io.tern.proto.rows.InboxMark;
import io.tern.proto.rows.OutboxHead;
import io.tern.proto.rows.PartitionHead;
import io.tern.proto.rows.QueueImageRow;
import io.tern.state.CatalogueImage;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.PartitionImage;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.crossing.CrossingImage;
import io.tern.state.queue.MoveTask;
import io.tern.state.queue.QueueImage;
import io.tern.state.service.ServiceImage;
import io.tern.state.topic.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksDBException;

/**
 * Writes a machine's image into the rows of {@link Table#IMAGE}: one head, and one row for each
 * queue and topic. Definitions and what waits in outboxes have rows of their own, and are only
 * counted.
 */
final class IndexImage {

  /** Deletions of one chunk; a name is at most 200 bytes or so. */
  static final int CHUNK_DELETIONS = 2_048;

  /** Takes the rows, in the order of their keys. */
  @FunctionalInterface
  interface RowSink {
    void put(byte[] key, byte[] value) throws RocksDBException;
  }

  static void write(MachineImage image, RowSink sink) throws RocksDBException {
    switch (image) {
      case PartitionImage partition -> write(partition, sink);
      case CatalogueImage catalogue -> write(catalogue, sink);
    }
  }

  private static void write(PartitionImage image, RowSink sink) throws RocksDBException {
    ImageHead head =
        head(image.clock(), image.retentionMillis(), image.hash(), image.crossing())
            .setPartition(
                PartitionHead.newBuilder()
                    .setQueues(image.queues().size())
                    .setTopics(TopicImages.head(image.topics()))
                    .setLogic(image.logic())
                    .setSkippedNumbers(image.firstNumber() - 1)
                    .addAllServices(ServiceImages.heads(image.services()))
                    .setSizes(CommonCodec.bytes(image.sizes()))
                    .setRestored(image.restored()))
            .build();
    sink.put(Keys.imageHead(), head.toByteArray());
    for (QueueImage queue : image.queues()) {
      write(queue, sink);
    }
    for (TopicImage topic : image.topics().topics()) {
      TopicImages.write(topic, sink);
    }
    for (ServiceImage service : image.services()) {
      ServiceImages.write(service, sink);
    }
  }

  private static void write(CatalogueImage image, RowSink sink) throws RocksDBException {
    ImageHead head =
        head(image.clock(), image.retentionMillis(), image.hash(), image.crossing())
            .setCatalogue(catalogue(image))
            .build();
    sink.put(Keys.imageHead(), head.toByteArray());
    int chunk = 0;
    for (int from = 0; from < image.deletions().size(); from += CHUNK_DELETIONS) {
      DeletionsChunk.Builder words = DeletionsChunk.newBuilder();
      for (CatalogueImage.Deletion deletion : part(image.deletions(), from, CHUNK_DELETIONS)) {
        words
            .addNames(CommonCodec.name(deletion.name()))
            .addDeletedAtMillis(deletion.deletedAtMillis());
      }
      sink.put(Keys.imageDeletions(chunk++), words.build().toByteArray());
    }
  }

  private static CatalogueHead.Builder catalogue(CatalogueImage image) {
    CatalogueHead.Builder head =
        CatalogueHead.newBuilder()
            .setSealingKey(CommonCodec.bytes(image.sealingKey()))
            .setDataPartitions(image.dataPartitions())
            .setNextQueue(image.nextQueue())
            .setDefinitions(image.queues().size())
            .setDeletions(image.deletions().size())
            .setTopics(image.topics().size())
            .setSubscriptions(image.subscriptions().size())
            .setResources(image.resources().size())
            .setLogic(image.logic())
            .setRestored(image.restored())
            .setMembership(MembershipCodec.head(image.membership()));
    for (SigningKey key : image.signingKeys()) {
      head.addSigningKeys(TopicCodec.signingKey(key));
    }
    return head;
  }

  private static ImageHead.Builder head(
      EntryTime clock, long retentionMillis, long hash, CrossingImage crossing) {
    ImageHead.Builder head =
        ImageHead.newBuilder()
            .setHash(hash)
            .setQueueMillis(clock.queueMillis())
            .setWallMillis(clock.wallMillis())
            .setRetentionMillis(retentionMillis);
    for (CrossingImage.OutboxImage outbox : crossing.outboxes()) {
      head.addOutboxes(
          OutboxHead.newBuilder()
              .setDestination(outbox.destination().number())
              .setLastNumber(outbox.lastNumber())
              .setWaiting(outbox.waiting().size()));
    }
    for (CrossingImage.InboxMark inbox : crossing.inboxes()) {
      head.addInboxes(
          InboxMark.newBuilder().setSource(inbox.source().number()).setNumber(inbox.number()));
    }
    return head;
  }

  private static void write(QueueImage queue, RowSink sink) throws RocksDBException {
    requireNoLists(
        queue.queue(),
        queue.ready(),
        queue.touched(),
        queue.sentMarks(),
        queue.groups(),
        queue.delayed(),
        queue.deduplication(),
        queue.attempts());
    sink.put(Keys.imageQueue(queue.queue()), row(queue).toByteArray());
  }

  /** Only a complete image lists messages, and a checkpoint would lose them. */
  static void requireNoLists(Object owner, List<?>... lists) {
    if (!Arrays.stream(lists).allMatch(List::isEmpty)) {
      throw new IllegalArgumentException("The index of " + owner + " is not in rows.");
    }
  }

  private static QueueImageRow row(QueueImage queue) {
    QueueImageRow.Builder row =
        QueueImageRow.newBuilder()
            .setVersion(queue.version())
            .setSettings(CommonCodec.settings(queue.settings()))
            .setNextNumber(queue.nextNumber())
            .setPurgedAtMillis(queue.purgedAtMillis())
            .setHead(CommonCodec.bytes(queue.head().roots()))
            .setLastUnboundedSend(queue.head().lastUnboundedSend());
    for (MoveTask task : queue.tasks()) {
      row.addTasks(MoveCodec.task(task));
    }
    return row.build();
  }

  /** The list in parts of that many elements; no part of an empty list. */
  static <E> List<List<E>> parts(List<E> list, int size) {
    List<List<E>> parts = new ArrayList<>();
    for (int from = 0; from < list.size(); from += size) {
      parts.add(part(list, from, size));
    }
    return parts;
  }

  private static <E> List<E> part(List<E> list, int from, int size) {
    return list.subList(from, Math.min(list.size(), from + size));
  }

  private IndexImage() {}
}
