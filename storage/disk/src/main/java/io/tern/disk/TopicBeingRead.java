package io.tern.disk;

import io.tern.disk.Keys.TopicList;
import io.tern.disk.migration.OldLists;
import io.tern.proto.rows.TopicImageRow;
import io.tern.state.QueueId;
import io.tern.state.TopicId;
import io.tern.state.index.IndexHead;
import io.tern.state.queue.QueueImage.SentMark;
import io.tern.state.topic.Replay;
import io.tern.state.topic.TopicImage;
import io.tern.state.topic.TopicImage.Holder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A topic of an image whose lists are still coming in. Used by {@link ImageReader}. */
final class TopicBeingRead {
  private final TopicId topic;
  private final TopicImageRow row;
  private final List<SentMark> archiveMarks = new ArrayList<>();
  private final List<Holder> holders = new ArrayList<>();
  private final List<Replay> replays = new ArrayList<>();

  TopicBeingRead(TopicId topic, ByteBuffer row) {
    this.topic = topic;
    this.row = RowCodec.parse(TopicImageRow.parser(), row, "topic image");
  }

  TopicId topic() {
    return topic;
  }

  void chunk(TopicList list, ByteBuffer value) {
    switch (list) {
      case ARCHIVE_MARKS -> OldLists.sentMarks(value, archiveMarks);
      case HOLDERS -> TopicImages.holders(value, holders);
      case REPLAYS -> TopicImages.replays(value, replays);
    }
  }

  TopicImage image(Database database, boolean hasTimes) {
    RowPages.requireCount("archive marks of " + topic, row.getArchiveMarks(), archiveMarks.size());
    RowPages.requireCount("holders of " + topic, row.getHolders(), holders.size());
    RowPages.requireCount(
        "holders' marks of " + topic, row.getHolderMarks(), TopicImages.marks(holders));
    RowPages.requireCount("replays of " + topic, row.getReplays(), replays.size());
    return new TopicImage(
        topic,
        row.getVersion(),
        row.hasSettings() ? TopicCodec.settings(row.getSettings()) : null,
        row.getNextBody(),
        row.getFirstBody(),
        row.getArchivedFrom(),
        row.getArchivedSinceMillis(),
        archiveMarks,
        holders,
        // Rows of what is remembered are keyed alike, and no queue has the number of a topic.
        OldLists.sends(
            new OldTables(database),
            new QueueId(topic.number()),
            topic.toString(),
            row.getPublishes()),
        replays,
        new IndexHead(CommonCodec.bytes(row.getHead()), hasTimes, row.getLastUnboundedSend()));
  }
}
