package io.tern.node.shards;

import io.tern.disk.SegmentFrame;
import io.tern.proto.streams.DeletedStream;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Piece;
import io.tern.proto.streams.Release;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamState;
import io.tern.state.Attributed;

/** One fact about the streams of a partition, decided by {@link ShardMachine}. */
public sealed interface ShardChange {
  /** The partition has learned of a stream, or of a newer version of it. */
  record StreamSynced(StreamState state) implements ShardChange {}

  /** A stream and all its records are deleted. */
  record StreamDropped(DeletedStream stream) implements ShardChange {}

  /** No late command can name the deleted stream any more. */
  record DeletionForgotten(long stream) implements ShardChange {}

  /** A shard has a new end, or fewer segments. It follows the changes of its segments. */
  record ShardChanged(ShardState state) implements ShardChange {}

  /** A shard and all its records are deleted. */
  record ShardDropped(ShardKey shard) implements ShardChange {}

  /** Records were added to the end of a segment. */
  record FrameAppended(ShardKey shard, long segment, long offset, SegmentFrame frame)
      implements ShardChange, Attributed {
    @Override
    public Attributed.Source trafficSource() {
      return ShardKey.source(shard.stream());
    }
  }

  /** Some frames have an index row. */
  record BlockIndexed(ShardKey shard, Extent block) implements ShardChange {}

  /** A segment will not grow any more. */
  record SegmentClosed(ShardKey shard, Extent segment) implements ShardChange {}

  /** A segment has expired. */
  record SegmentDeleted(ShardKey shard, Extent segment) implements ShardChange {}

  /** The partition has a folder in the bucket, or none if this is zero. */
  record TierChanged(long tier) implements ShardChange {}

  /** A closed segment has a copy in the bucket. */
  record SegmentUploaded(ShardKey shard, Extent segment) implements ShardChange {}

  /** A segment is only in the bucket. */
  record SegmentEvicted(ShardKey shard, Extent segment) implements ShardChange {}

  /** Some objects are no longer needed. */
  record ObjectsReleased(Release release) implements ShardChange {}

  /** Released objects have been deleted. */
  record ReleaseForgotten(Release release) implements ShardChange {}

  /** The next piece of a large chunk has arrived. */
  record PieceAdded(Piece piece) implements ShardChange {}

  /** An upload was completed or abandoned. */
  record UploadEnded(long upload) implements ShardChange {}
}
