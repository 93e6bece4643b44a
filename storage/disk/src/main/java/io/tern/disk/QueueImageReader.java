package io.tern.disk;

import io.tern.disk.Keys.ImageList;
import io.tern.proto.rows.QueueImageRow;
import io.tern.state.Listing;
import io.tern.state.QueueId;
import io.tern.state.queue.QueueImage;
import io.tern.state.queue.QueueImage.GroupImage;
import io.tern.state.queue.QueueImage.RememberedSend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** One queue of an image, whose lists are read when somebody goes through them. */
record QueueImageReader(Database database, QueueId id, QueueImageRow row) {

  /** Remembered sends of one page. */
  private static final int PAGE_SENDS = 4_096;

  QueueImage image() {
    return new QueueImage(
        id,
        row.getVersion(),
        CommonCodec.settings(row.getSettings()),
        row.getNextNumber(),
        row.getPurgedAtMillis(),
        list("ready ranges", ImageList.READY, row.getReadyRanges(), ImageChunks::ready),
        list("touched messages", ImageList.TOUCHED, row.getTouchedMessages(), TouchedChunks::read),
        list("sent marks", ImageList.SENT_MARKS, row.getSentMarks(), ImageChunks::sentMarks),
        groups(),
        list("delayed messages", ImageList.DELAYED, row.getDelayedMessages(), ImageChunks::delayed),
        sends(database, id, id.toString(), row.getDeduplication()),
        list("receive attempts", ImageList.ATTEMPTS, row.getAttempts(), ImageChunks::attempts),
        row.getTasksList().stream().map(MoveCodec::task).toList(),
        CommonCodec.bytes(row.getHead()));
  }

  private <E> List<E> list(
      String what, ImageList list, long promised, BiConsumer<ByteBuffer, List<E>> chunk) {
    return RowPages.list(
        what + " of " + id,
        promised,
        () -> {
          int[] next = {0};
          return () -> {
            List<E> page = new ArrayList<>();
            byte[] bytes = database.get(Table.IMAGE, Keys.imageChunk(id, list, next[0]++));
            if (bytes != null) {
              chunk.accept(ByteBuffer.wrap(bytes), page);
            }
            return page;
          };
        });
  }

  /** A group that lies in several chunks comes in as many pieces. */
  private List<GroupImage> groups() {
    return row.getGroups() == 0
        ? List.of()
        : new Listing<>(
            (int) row.getGroups(),
            () ->
                new GroupPieces(
                    id,
                    row.getGroups(),
                    row.getGroupMessages(),
                    chunk ->
                        database.get(Table.IMAGE, Keys.imageChunk(id, ImageList.GROUPS, chunk))));
  }

  /**
   * What a FIFO queue or topic remembers of sends.
   *
   * @param owner the queue, or the topic as a queue's number: no queue has the number of a topic
   */
  static List<RememberedSend> sends(Database database, QueueId owner, String name, long promised) {
    return RowPages.list(
        "deduplication rows of " + name,
        promised,
        () -> {
          long[] from = {0};
          return () -> {
            List<RememberedSend> page = new ArrayList<>();
            database.walk(
                Table.DEDUPLICATION,
                Keys.message(owner, from[0]),
                (key, value) -> {
                  if (!Keys.queueOf(key).equals(owner) || page.size() == PAGE_SENDS) {
                    return null;
                  }
                  page.add(RowCodec.send(Keys.numberOf(key), value));
                  return Database.NEXT;
                });
            from[0] = page.isEmpty() ? from[0] : page.getLast().number() + 1;
            return page;
          };
        });
  }
}
