package io.tern.disk;

import static io.tern.disk.RowPages.requireCount;

import io.tern.disk.Keys.ImageKey;
import io.tern.disk.migration.OldLists;
import io.tern.proto.rows.CatalogueHead;
import io.tern.proto.rows.DeletionsChunk;
import io.tern.proto.rows.ImageHead;
import io.tern.proto.rows.OutboxHead;
import io.tern.proto.rows.PartitionHead;
import io.tern.proto.rows.QueueImageRow;
import io.tern.proto.rows.TopicsHead;
import io.tern.state.CatalogueImage;
import io.tern.state.EntryTime;
import io.tern.state.MachineImage;
import io.tern.state.PartitionId;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.MembershipImage;
import io.tern.state.crossing.CrossingImage;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.index.IndexHead;
import io.tern.state.queue.QueueImage;
import io.tern.state.topic.TopicImage;
import io.tern.state.topic.TopicsImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads back what {@link IndexImage} wrote, together with the tables it leaves out. Queues, topics
 * and what they hold are read while a machine goes through them, so that a start needs little more
 * memory than the machine itself. Used by {@link PartitionStore} at a start.
 */
final class ImageReader {

  /** Queues, or topics, of one page. */
  private static final int PAGE = 1_000;

  private final Database database;

  private ImageReader(Database database) {
    this.database = database;
  }

  /** The image; empty when the database was never part of a checkpoint. */
  static Optional<MachineImage> read(Database database) {
    byte[] head = database.get(Table.IMAGE, Keys.imageHead());
    return head == null
        ? Optional.empty()
        : Optional.of(
            new ImageReader(database)
                .image(RowCodec.parse(ImageHead.parser(), ByteBuffer.wrap(head), "image head")));
  }

  private MachineImage image(ImageHead head) {
    EntryTime clock = new EntryTime(head.getQueueMillis(), head.getWallMillis());
    CrossingImage crossing = crossing(head);
    return switch (head.getMachineCase()) {
      case PARTITION -> {
        new OldTables(database).requireOwners();
        boolean hasTimes = OldLists.headsHaveTimes(head.getPartition().getLogic());
        yield new PartitionImage(
            clock,
            head.getRetentionMillis(),
            head.getHash(),
            RowPages.list("queues", head.getPartition().getQueues(), () -> queues(hasTimes)),
            topics(head.getPartition(), hasTimes),
            crossing,
            head.getPartition().getLogic(),
            head.getPartition().getSkippedNumbers() + 1,
            head.getPartition().getRestored(),
            head.getPartition().getServicesList().stream()
                .map(service -> ServiceImages.read(database, service))
                .toList(),
            CommonCodec.bytes(head.getPartition().getSizes()));
      }
      case CATALOGUE -> catalogue(head, clock, crossing);
      case MACHINE_NOT_SET ->
          throw new UnreadableBytes("The state image belongs to an unknown type of state machine.");
    };
  }

  private RowPages.Pages<QueueImage> queues(boolean hasTimes) {
    long[] from = {0};
    return () -> {
      List<QueueImage> page = new ArrayList<>();
      database.walk(
          Table.IMAGE,
          Keys.imageQueue(new QueueId(from[0])),
          (key, value) ->
              switch (Keys.imageKey(key)) {
                case ImageKey.Queue(QueueId id) when page.size() < PAGE -> {
                  QueueImageRow row = RowCodec.parse(QueueImageRow.parser(), value, "queue image");
                  page.add(queue(id, row, hasTimes));
                  from[0] = id.number() + 1;
                  yield Keys.imageQueue(new QueueId(from[0]));
                }
                case ImageKey.Chunk chunk ->
                    throw new UnreadableBytes(
                        "The image has a list of " + chunk.queue() + " without its row.");
                default -> null;
              });
      return page;
    };
  }

  private QueueImage queue(QueueId id, QueueImageRow row, boolean hasTimes) {
    OldLists old = new OldLists(new OldTables(database), id, row);
    return new QueueImage(
        id,
        row.getVersion(),
        CommonCodec.settings(row.getSettings()),
        row.getNextNumber(),
        row.getPurgedAtMillis(),
        old.ready(),
        old.touched(),
        old.sentMarks(),
        old.groups(),
        old.delayed(),
        old.sends(),
        old.attempts(),
        row.getTasksList().stream().map(MoveCodec::task).toList(),
        new IndexHead(CommonCodec.bytes(row.getHead()), hasTimes, row.getLastUnboundedSend()));
  }

  private TopicsImage topics(PartitionHead partition, boolean hasTimes) {
    if (!partition.hasTopics()) {
      return TopicsImage.EMPTY;
    }
    TopicsHead words = partition.getTopics();
    return new TopicsImage(
        words.getCheckedMillis(),
        words.getCheckedUpTo(),
        words.getFreshBody(),
        RowPages.list("topics", words.getTopics(), () -> topicPages(hasTimes)));
  }

  private RowPages.Pages<TopicImage> topicPages(boolean hasTimes) {
    long[] from = {0};
    return () -> {
      List<TopicBeingRead> page = new ArrayList<>();
      database.walk(
          Table.IMAGE,
          Keys.imageTopic(new TopicId(from[0])),
          (key, value) ->
              switch (Keys.imageKey(key)) {
                case ImageKey.Topic(TopicId id) when page.size() < PAGE -> {
                  page.add(new TopicBeingRead(id, value));
                  from[0] = id.number() + 1;
                  yield Database.NEXT;
                }
                case ImageKey.TopicChunk chunk -> {
                  if (page.isEmpty() || !page.getLast().topic().equals(chunk.topic())) {
                    throw new UnreadableBytes(
                        "The image has a list of " + chunk.topic() + " without its row.");
                  }
                  page.getLast().chunk(chunk.list(), value);
                  yield Database.NEXT;
                }
                default -> null;
              });
      return page.stream().map(topic -> topic.image(database, hasTimes)).toList();
    };
  }

  private CatalogueImage catalogue(ImageHead head, EntryTime clock, CrossingImage crossing) {
    CatalogueHead catalogue = head.getCatalogue();
    DefinitionRows rows = DefinitionRows.read(database);
    List<CatalogueImage.Deletion> deletions = deletions();
    requireCount("definitions", catalogue.getDefinitions(), rows.queues().size());
    requireCount("deletions", catalogue.getDeletions(), deletions.size());
    requireCount("topics", catalogue.getTopics(), rows.topics().size());
    requireCount("subscriptions", catalogue.getSubscriptions(), rows.subscriptions().size());
    requireCount("resources", catalogue.getResources(), rows.resources().size());
    return new CatalogueImage(
        clock,
        head.getRetentionMillis(),
        head.getHash(),
        CommonCodec.bytes(catalogue.getSealingKey()),
        catalogue.getDataPartitions(),
        catalogue.getNextQueue(),
        rows.queues(),
        deletions,
        rows.topics(),
        rows.subscriptions(),
        rows.resources(),
        catalogue.getSigningKeysList().stream().map(TopicCodec::signingKey).toList(),
        crossing,
        catalogue.hasMembership()
            ? MembershipCodec.image(catalogue.getMembership())
            : MembershipImage.EMPTY,
        catalogue.getLogic(),
        catalogue.getRestored());
  }

  private List<CatalogueImage.Deletion> deletions() {
    List<CatalogueImage.Deletion> deletions = new ArrayList<>();
    int next = 0;
    byte[] row = database.get(Table.IMAGE, Keys.imageDeletions(next++));
    while (row != null) {
      DeletionsChunk chunk =
          RowCodec.parse(DeletionsChunk.parser(), ByteBuffer.wrap(row), "deletions chunk");
      for (int i = 0; i < chunk.getNamesCount(); i++) {
        deletions.add(
            new CatalogueImage.Deletion(
                CommonCodec.name(chunk.getNames(i)), chunk.getDeletedAtMillis(i)));
      }
      row = database.get(Table.IMAGE, Keys.imageDeletions(next++));
    }
    return deletions;
  }

  private CrossingImage crossing(ImageHead head) {
    Map<PartitionId, List<OutboxEntry>> waiting = outboxRows(database);
    List<CrossingImage.OutboxImage> outboxes = new ArrayList<>(head.getOutboxesCount());
    for (OutboxHead outbox : head.getOutboxesList()) {
      PartitionId destination = new PartitionId(outbox.getDestination());
      List<OutboxEntry> entries = waiting.getOrDefault(destination, List.of());
      requireCount("outbox rows for " + destination, outbox.getWaiting(), entries.size());
      outboxes.add(new CrossingImage.OutboxImage(destination, outbox.getLastNumber(), entries));
    }
    List<CrossingImage.InboxMark> inboxes =
        head.getInboxesList().stream()
            .map(mark ->
                new CrossingImage.InboxMark(new PartitionId(mark.getSource()), mark.getNumber()))
            .toList();
    return new CrossingImage(outboxes, inboxes);
  }

  /** What waits in the outboxes, in order of destination and number. */
  static Map<PartitionId, List<OutboxEntry>> outboxRows(Database database) {
    Map<PartitionId, List<OutboxEntry>> waiting = new TreeMap<>();
    database.scan(
        Table.OUTBOX,
        (key, value) ->
            waiting
                .computeIfAbsent(Keys.destinationOf(key), _ -> new ArrayList<>())
                .add(new OutboxEntry(Keys.outboxNumberOf(key), RowCodec.outbox(value))));
    return waiting;
  }
}
