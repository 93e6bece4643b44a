package io.tern.disk.migration;

import io.tern.disk.RowPages;
import io.tern.disk.migration.OldRows.QueueList;
import io.tern.proto.rows.QueueImageRow;
import io.tern.state.FeatureLevel;
import io.tern.state.Listing;
import io.tern.state.QueueId;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.DelayedMessage;
import io.tern.state.queue.QueueImage.GroupImage;
import io.tern.state.queue.QueueImage.MessageRange;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueImage.SentMark;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The lists of one queue in an old checkpoint, which are read chunk by chunk while somebody goes
 * through them. The counts in the queue's row say which exist, not the level: a checkpoint of level
 * 33 can still list deduplication IDs and receive attempts from before.
 */
public record OldLists(OldRows rows, QueueId id, QueueImageRow row) {
  private static final int PAGE_SENDS = 4_096;

  /** Whether the heads in a checkpoint of that level have roots for send times and attempts. */
  public static boolean headsHaveTimes(int level) {
    return !FeatureLevel.INDEX_ROWS.in(level) || FeatureLevel.MESSAGE_SIZES.in(level);
  }

  public List<MessageRange> ready() {
    return list("ready ranges", QueueList.READY, row.getReadyRanges(), ImageChunks::ready);
  }

  public List<TouchedMessage> touched() {
    return list(
        "touched messages", QueueList.TOUCHED, row.getTouchedMessages(), TouchedChunks::read);
  }

  public List<SentMark> sentMarks() {
    return list("sent marks", QueueList.SENT_MARKS, row.getSentMarks(), ImageChunks::sentMarks);
  }

  /** The same kind of chunk holds the ages of a topic's archive. */
  public static void sentMarks(ByteBuffer chunk, List<SentMark> into) {
    ImageChunks.sentMarks(chunk, into);
  }

  public List<DelayedMessage> delayed() {
    return list(
        "delayed messages", QueueList.DELAYED, row.getDelayedMessages(), ImageChunks::delayed);
  }

  public List<Attempt> attempts() {
    return list("receive attempts", QueueList.ATTEMPTS, row.getAttempts(), ImageChunks::attempts);
  }

  /** A group that lies in several chunks comes in as many pieces. */
  public List<GroupImage> groups() {
    return row.getGroups() == 0
        ? List.of()
        : new Listing<>(
            (int) row.getGroups(),
            () ->
                new GroupPieces(
                    id,
                    row.getGroups(),
                    row.getGroupMessages(),
                    chunk -> rows.chunk(id, QueueList.GROUPS, chunk)));
  }

  public List<RememberedSend> sends() {
    return sends(rows, id, id.toString(), row.getDeduplication());
  }

  /**
   * The deduplication IDs of a FIFO queue or topic.
   *
   * @param owner the queue, or the topic as a queue's number: no queue has the number of a topic
   */
  public static List<RememberedSend> sends(
      OldRows rows, QueueId owner, String name, long promised) {
    return RowPages.list(
        "deduplication rows of " + name,
        promised,
        () -> {
          long[] from = {0};
          return () -> {
            List<RememberedSend> page = rows.sends(owner, from[0], PAGE_SENDS);
            from[0] = page.isEmpty() ? from[0] : page.getLast().number() + 1;
            return page;
          };
        });
  }

  private <E> List<E> list(
      String what, QueueList list, long promised, BiConsumer<ByteBuffer, List<E>> chunk) {
    return RowPages.list(
        what + " of " + id,
        promised,
        () -> {
          int[] next = {0};
          return () -> {
            List<E> page = new ArrayList<>();
            byte[] bytes = rows.chunk(id, list, next[0]++);
            if (bytes != null) {
              chunk.accept(ByteBuffer.wrap(bytes), page);
            }
            return page;
          };
        });
  }
}
