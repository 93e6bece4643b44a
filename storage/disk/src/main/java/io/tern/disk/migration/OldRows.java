package io.tern.disk.migration;

import io.tern.state.QueueId;
import io.tern.state.queue.QueueImage.RememberedSend;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of an old checkpoint that {@link OldLists} reads. */
public interface OldRows {

  /** Null after the list's last chunk. */
  byte @Nullable [] chunk(QueueId queue, QueueList list, int chunk);

  /** At most so many deduplication IDs of a queue or topic, from that number on. */
  List<RememberedSend> sends(QueueId owner, long from, int most);

  /** The lists of a queue's image. Their numbers are in the keys of the chunks. */
  enum QueueList {
    READY(1),
    TOUCHED(2),
    SENT_MARKS(3),
    GROUPS(4),
    DELAYED(5),
    ATTEMPTS(6);

    private final byte number;

    QueueList(int number) {
      this.number = (byte) number;
    }

    public byte number() {
      return number;
    }
  }
}
