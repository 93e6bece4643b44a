package io.tern.disk.migration;

import io.tern.disk.CommonCodec;
import io.tern.disk.RowCodec;
import io.tern.proto.rows.TouchedChunk;
import io.tern.state.Arrival;
import io.tern.state.QueueName;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes the chunks of a queue's touched messages, which hold columns of differences. */
final class TouchedChunks {
  private static final TouchedMessage NONE = new TouchedMessage(0, 0, 0, 0, 0, "", null, 0);

  static void read(ByteBuffer bytes, List<TouchedMessage> into) {
    TouchedChunk chunk = RowCodec.parse(TouchedChunk.parser(), bytes, "touched chunk");
    List<QueueName> sources = CommonCodec.namesOf(chunk.getSourcesList());
    TouchedMessage before = NONE;
    Past past = new Past(chunk, sources);
    for (int i = 0; i < chunk.getNumberDeltaCount(); i++) {
      Arrival arrival = past.of(i);
      TouchedMessage message =
          new TouchedMessage(
              before.number() + chunk.getNumberDelta(i),
              before.visibleAtMillis() + chunk.getVisibleAtDelta(i),
              chunk.getReceiveCount(i),
              before.receivedAtMillis() + chunk.getReceivedAtDelta(i),
              before.firstReceivedMillis() + chunk.getFirstReceivedDelta(i),
              chunk.getGroupCount() == 0 ? "" : chunk.getGroup(i),
              arrival,
              arrival == null ? 0 : past.sentMillis);
      into.add(message);
      before = message;
    }
  }

  /** Goes through the arrivals of a chunk, beside its messages. */
  private static final class Past {
    private final TouchedChunk chunk;
    private final List<QueueName> sources;
    private int next;
    private int place;
    private long firstReceivedMillis;
    private long sentMillis;

    Past(TouchedChunk chunk, List<QueueName> sources) {
      this.chunk = chunk;
      this.sources = sources;
    }

    @Nullable Arrival of(int message) {
      if (next == chunk.getArrivalPlaceDeltaCount()
          || place + chunk.getArrivalPlaceDelta(next) != message) {
        return null;
      }
      place = message;
      firstReceivedMillis += chunk.getArrivalFirstReceivedDelta(next);
      sentMillis += chunk.getArrivalSentDelta(next);
      int source = chunk.getArrivalSource(next);
      int receiveCount = chunk.getArrivalReceiveCount(next);
      next++;
      return new Arrival(
          source == 0 ? null : sources.get(source - 1), receiveCount, firstReceivedMillis);
    }
  }

  private TouchedChunks() {}
}
