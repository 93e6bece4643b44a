package io.tern.node.streams;

import com.google.protobuf.ByteString;
import io.tern.disk.SegmentFrame;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.Shards;
import io.tern.proto.streams.Frames;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardDefinition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of one read of a shard.
 *
 * @param next where the following read begins
 * @param caughtUp whether the shard had no further record
 * @param children empty unless the shard is closed and has been read to its end
 */
public record RecordPage(
    List<StoredRecord> records, Position next, boolean caughtUp, List<ShardDefinition> children) {

  /** Unpacks the records that a request asked for. It leaves the children to its caller. */
  static RecordPage of(Chunks chunks, ReadRequest request, ReadResult result) {
    ShardKey shard = new ShardKey(request.getStream(), request.getShard());
    Position.Builder next = request.getPosition().toBuilder();
    List<StoredRecord> records = new ArrayList<>();
    long bytes = 0;
    for (Frames frames : result.getFramesList()) {
      ByteBuffer buffer = frames.getContent().asReadOnlyByteBuffer().slice();
      while (buffer.hasRemaining()) {
        int start = buffer.position();
        next.setSegment(frames.getSegment()).setOffset(frames.getOffset() + start);
        SegmentFrame frame = SegmentFrame.reread(buffer);
        long clockMillis =
            frames.hasBlock()
                ? Shards.clockMillis(frames.getBlock(), frame.millis())
                : frame.millis();
        if (frame.endNumber() > next.getNumber()
            && clockMillis >= result.getHorizonMillis()
            && frame.millis() >= next.getFromMillis()) {
          ByteString content =
              frames.getContent().substring(start + SegmentFrame.HEADER_BYTES, buffer.position());
          for (StoredRecord record : chunks.unpack(shard, frame, clockMillis, content)) {
            if (record.number() >= next.getNumber()) {
              bytes += (long) record.key().size() + record.data().size();
              if (records.size() == request.getMaxRecords()
                  || (bytes > StreamLimits.CALL_BYTES && !records.isEmpty())) {
                next.setNumber(record.number());
                return new RecordPage(records, next.build(), false, List.of());
              }
              records.add(record);
            }
          }
        }
        next.setNumber(Math.max(next.getNumber(), frame.endNumber()))
            .setOffset(frames.getOffset() + buffer.position());
      }
    }
    if (result.getAtEnd()) {
      next.setNumber(Math.max(next.getNumber(), result.getNextNumber()));
    }
    return new RecordPage(records, next.build(), result.getAtEnd(), List.of());
  }

  /** How far the reader is behind the newest record. It is zero only if it has caught up. */
  public long millisBehind(long nowMillis) {
    if (caughtUp) {
      return 0;
    }
    return records.isEmpty() ? 1 : Math.max(1, nowMillis - records.getLast().arrivalMillis());
  }
}
