package io.tern.node.shards;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.tern.disk.MessageCodec;
import io.tern.disk.ServiceRows;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.streams.DeletedStream;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Release;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamImagePart;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.StreamState;
import io.tern.state.Bytes;

/** The bytes of streams in the log and between nodes, and the rows and segments of each change. */
final class StreamCodec
    extends MessageCodec<StreamCommand, ShardChange, StreamReply, StreamImagePart> {

  StreamCodec() {
    super(StreamCommand.parser(), StreamReply.parser(), StreamImagePart.parser());
  }

  @Override
  protected <M> M decode(Parser<M> parser, Bytes bytes) {
    return parse(parser, bytes);
  }

  /** A sync counts as free, because readers need it and the number of streams is limited. */
  @Override
  public boolean onlyFreesSpace(StreamCommand command) {
    return !appendsToSegments(command);
  }

  @Override
  public boolean appendsToSegments(StreamCommand command) {
    return command.hasAppend() || command.hasPiece();
  }

  @Override
  public void writeRows(ShardChange change, ServiceRows.Writer rows) {
    switch (change) {
      case ShardChange.StreamSynced(StreamState state) ->
          rows.put(StreamKeys.stream(state.getId()), bytes(state));
      case ShardChange.StreamDropped(DeletedStream stream) -> {
        rows.deleteRange(StreamKeys.stream(stream.getId()), StreamKeys.afterStream(stream.getId()));
        rows.deleteSegments(ShardKey.folder(stream.getId()));
      }
      case ShardChange.ShardChanged(ShardState state) ->
          rows.put(StreamKeys.shard(ShardKey.of(state)), bytes(state));
      case ShardChange.ShardDropped(ShardKey shard) -> {
        rows.deleteRange(StreamKeys.shard(shard), StreamKeys.afterShard(shard));
        rows.deleteSegments(shard.folder());
      }
      case ShardChange.FrameAppended c ->
          rows.append(c.shard().segment(c.segment()), c.offset(), c.frame());
      case ShardChange.BlockIndexed(ShardKey shard, Extent block) ->
          rows.put(StreamKeys.block(shard, block.getEndNumber()), bytes(block));
      case ShardChange.SegmentClosed(ShardKey shard, Extent segment) -> {
        rows.put(segmentKey(shard, segment), bytes(segment));
        rows.closeSegment(shard.segment(segment.getSegment()));
      }
      case ShardChange.SegmentDeleted(ShardKey shard, Extent segment) -> {
        rows.delete(segmentKey(shard, segment));
        deleteFile(shard, segment, rows);
      }
      case ShardChange.SegmentUploaded(ShardKey shard, Extent segment) ->
          rows.put(segmentKey(shard, segment), bytes(segment));
      case ShardChange.SegmentEvicted(ShardKey shard, Extent segment) -> {
        deleteFile(shard, segment, rows);
        rows.put(StreamKeys.block(shard, segment.getEndNumber()), bytes(segment));
      }
      case ShardChange.ObjectsReleased(Release release) ->
          rows.put(StreamKeys.release(release), bytes(release));
      case ShardChange.ReleaseForgotten(Release release) ->
          rows.delete(StreamKeys.release(release));
      case ShardChange.TierChanged(long tier) -> {
        if (tier == 0) {
          rows.deleteRange(StreamKeys.releasesFrom(0), StreamKeys.releasesFrom(Long.MAX_VALUE));
        }
      }
      case ShardChange.DeletionForgotten _,
          ShardChange.PieceAdded _,
          ShardChange.UploadEnded _ -> {}
    }
  }

  /** Deletes a segment's file and the rows of its blocks. */
  private static void deleteFile(ShardKey shard, Extent segment, ServiceRows.Writer rows) {
    rows.deleteRange(
        StreamKeys.block(shard, segment.getFirstNumber() + 1),
        StreamKeys.block(shard, segment.getEndNumber() + 1));
    rows.deleteSegment(shard.segment(segment.getSegment()));
  }

  private static Bytes segmentKey(ShardKey shard, Extent segment) {
    return StreamKeys.segment(shard, segment.getLastMillis(), segment.getEndNumber());
  }

  private static Bytes bytes(MessageLite message) {
    return Bytes.of(message.toByteArray());
  }

  /** The content of chunks is not copied: it stays a part of the array. */
  static <M> M parse(Parser<M> parser, Bytes bytes) {
    CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes.array()).newCodedInput();
    input.enableAliasing(true);
    try {
      return parser.parseFrom(input);
    } catch (InvalidProtocolBufferException damaged) {
      throw new UnreadableBytes("The state of a stream cannot be parsed.", damaged);
    }
  }
}
