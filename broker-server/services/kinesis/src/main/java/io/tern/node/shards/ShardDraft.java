package io.tern.node.shards;

import io.tern.disk.SegmentFrame;
import io.tern.proto.streams.Chunk;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.NumberRange;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.ShardStateOrBuilder;
import io.tern.state.service.ServiceContext;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The changes of one shard while a command is being decided. The rules decide here where segments
 * and index rows end, so the files are the same on every replica.
 */
final class ShardDraft {
  private final ShardKey key;
  private final ShardState.Builder state;
  private final List<ShardChange> changes;

  /**
   * @param changes where the draft adds its changes
   */
  ShardDraft(ShardState before, List<ShardChange> changes) {
    this.key = ShardKey.of(before);
    this.state = before.toBuilder();
    this.changes = changes;
  }

  /** Adds a chunk to the end of the shard, and returns its frame. */
  SegmentFrame append(Chunk chunk, ByteBuffer content, long retentionMillis, ServiceContext now) {
    long millis = Math.max(now.time().wallMillis(), state.getLastMillis());
    SegmentFrame frame =
        new SegmentFrame(
            state.getNextNumber(),
            chunk.getRecords(),
            millis,
            chunk.getEncrypted(),
            chunk.getCrc(),
            content);
    long spanMillis = millis - state.getSegmentMillis();
    if (state.getSegmentClockMillis() != 0) {
      // Arrival times stand still after the wall clock has gone back.
      spanMillis = Math.max(spanMillis, now.retentionMillis() - state.getSegmentClockMillis());
    }
    if (state.getSegmentBytes() + frame.bytes() > ShardLimits.SEGMENT_BYTES
        || spanMillis >= retentionMillis / ShardLimits.SEGMENTS_PER_RETENTION) {
      closeSegment();
    }
    if (state.getSegment() == 0) {
      state
          .setSegment(frame.firstNumber())
          .setSegmentMillis(millis)
          .setBlockNumber(frame.firstNumber());
    }
    if (now.rules().hasStreamClock()) {
      noteClock(now.retentionMillis(), millis);
    }
    changes.add(
        new ShardChange.FrameAppended(key, state.getSegment(), state.getSegmentBytes(), frame));
    state
        .setNextNumber(frame.endNumber())
        .setLastMillis(millis)
        .setLastClockMillis(now.retentionMillis())
        .setSegmentBytes(state.getSegmentBytes() + frame.bytes())
        .setStoredBytes(state.getStoredBytes() + frame.bytes());
    if (state.getSegmentBytes() - state.getBlockOffset() >= ShardLimits.BLOCK_BYTES) {
      indexBlock();
    }
    return frame;
  }

  /** Keeps what {@link Shards#clockMillis} needs, unless the block began at an earlier level. */
  private void noteClock(long clockMillis, long arrivalMillis) {
    if (state.getSegmentClockMillis() == 0) {
      state.setSegmentClockMillis(clockMillis);
    }
    long offsetMillis = clockMillis - arrivalMillis;
    if (state.getSegmentBytes() == state.getBlockOffset()
        || (state.hasBlockClockOffsetMillis()
            && offsetMillis > state.getBlockClockOffsetMillis())) {
      state.setBlockClockOffsetMillis(offsetMillis);
    }
  }

  /** Closes the open segment, if there is one. */
  void closeSegment() {
    if (state.getSegment() == 0) {
      return;
    }
    if (state.getSegmentBytes() > state.getBlockOffset()) {
      indexBlock();
    }
    changes.add(new ShardChange.SegmentClosed(key, Shards.openSegment(state)));
    state
        .clearSegment()
        .clearSegmentMillis()
        .clearSegmentClockMillis()
        .clearBlockClockOffsetMillis()
        .clearSegmentBytes()
        .clearBlockOffset()
        .clearBlockNumber();
  }

  /** Deletes the oldest segment, which is closed. */
  void deleteSegment(Extent segment, ServiceContext now) {
    long expected = Math.max(1, state.getTrimmedNumber());
    if (now.rules().hasStreamClock() && segment.getFirstNumber() > expected) {
      if (state.getGapsCount() == ShardLimits.GAPS) {
        state.removeGaps(0);
      }
      state.addGaps(NumberRange.newBuilder().setFirst(expected).setEnd(segment.getFirstNumber()));
    }
    changes.add(new ShardChange.SegmentDeleted(key, segment));
    state
        .setStoredBytes(state.getStoredBytes() - segment.getLength())
        .setUploadedBytes(Math.max(0, state.getUploadedBytes() - segment.getLength()))
        .setEvictedBytes(Math.max(0, state.getEvictedBytes() - segment.getLength()))
        .setInheritedBytes(Math.max(0, state.getInheritedBytes() - segment.getLength()))
        .setTrimmedNumber(segment.getEndNumber());
  }

  /** Notes the object of the oldest segment that had none. */
  void uploaded(Extent segment) {
    changes.add(new ShardChange.SegmentUploaded(key, segment));
    state
        .setUploadedNumber(segment.getEndNumber())
        .setUploadedBytes(state.getUploadedBytes() + segment.getLength());
  }

  /** Deletes the oldest file, whose segment has been uploaded. */
  void evict(Extent segment) {
    changes.add(new ShardChange.SegmentEvicted(key, segment));
    state
        .setEvictedNumber(segment.getEndNumber())
        .setEvictedBytes(state.getEvictedBytes() + segment.getLength());
  }

  /** The objects belong to another cluster, so segments that are still on disk need new ones. */
  void inheritObjects() {
    state
        .setUploadedNumber(state.getEvictedNumber())
        .setUploadedBytes(state.getEvictedBytes())
        .setInheritedBytes(state.getEvictedBytes());
  }

  /** Lets the numbers continue at this one or later. No segment may be open. */
  void skipTo(long number) {
    state.setNextNumber(Math.max(number, state.getNextNumber()));
  }

  ShardStateOrBuilder state() {
    return state;
  }

  /** Adds the change that makes the draft the shard's state. */
  void finish() {
    changes.add(new ShardChange.ShardChanged(state.build()));
  }

  private void indexBlock() {
    changes.add(new ShardChange.BlockIndexed(key, Shards.openBlock(state)));
    state.setBlockOffset(state.getSegmentBytes()).setBlockNumber(state.getNextNumber());
  }
}
