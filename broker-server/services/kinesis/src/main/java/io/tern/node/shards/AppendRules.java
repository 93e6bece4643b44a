package io.tern.node.shards;

import com.google.protobuf.ByteString;
import io.tern.disk.SegmentFrame;
import io.tern.proto.streams.Append;
import io.tern.proto.streams.Chunk;
import io.tern.proto.streams.Piece;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.StreamState;
import io.tern.state.service.ServiceContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Decides the commands that write records. Each fills a list of changes and returns the reply. */
final class AppendRules {
  private AppendRules() {}

  static StreamReply append(
      ShardIndex index, Append append, ServiceContext now, List<ShardChange> changes) {
    StreamState stream = index.stream(append.getStream());
    if (stream == null || stream.getVersion() < append.getVersion()) {
      return ShardMachine.reply(
          index.isDeleted(append.getStream())
              ? StreamReply.Status.DELETED
              : StreamReply.Status.BEHIND);
    }
    List<ByteBuffer> contents = new ArrayList<>(append.getChunksCount());
    for (Chunk chunk : append.getChunksList()) {
      contents.add(content(index, chunk));
      if (chunk.getUpload() != 0) {
        changes.add(new ShardChange.UploadEnded(chunk.getUpload()));
      }
      if (chunk.getRecords() < 1 || SegmentFrame.crcOf(contents.getLast()) != chunk.getCrc()) {
        return ShardMachine.reply(StreamReply.Status.INCOMPLETE);
      }
    }
    StreamReply.Builder reply = StreamReply.newBuilder();
    TreeMap<Integer, ShardDraft> drafts = new TreeMap<>();
    for (int i = 0; i < contents.size(); i++) {
      Chunk chunk = append.getChunks(i);
      if (Shards.isOpen(stream, chunk.getShard())) {
        SegmentFrame frame =
            drafts
                .computeIfAbsent(
                    chunk.getShard(),
                    shard -> new ShardDraft(shardOrNew(index, stream, shard, now), changes))
                .append(chunk, contents.get(i), Shards.retentionMillis(stream), now);
        reply.addFirstNumbers(frame.firstNumber()).addArrivalMillis(frame.millis());
      } else {
        reply.addFirstNumbers(0).addArrivalMillis(0);
      }
    }
    drafts.values().forEach(ShardDraft::finish);
    return reply.build();
  }

  static StreamReply addPiece(
      ShardIndex index, Piece piece, ServiceContext now, List<ShardChange> changes) {
    int before = index.pieces(piece.getUpload()).size();
    if (piece.getIndex() != before
        || before >= ShardLimits.PIECES
        || piece.getContent().size() > ShardLimits.PIECE_BYTES) {
      return ShardMachine.reply(StreamReply.Status.INCOMPLETE);
    }
    if (before == 0 && index.uploads().size() >= ShardLimits.UPLOADS) {
      return ShardMachine.reply(StreamReply.Status.BUSY);
    }
    long expiresMillis = now.time().queueMillis() + ShardLimits.UPLOAD_MILLIS;
    changes.add(
        new ShardChange.PieceAdded(piece.toBuilder().setExpiresMillis(expiresMillis).build()));
    return ShardMachine.reply(StreamReply.Status.DONE);
  }

  private static ByteBuffer content(ShardIndex index, Chunk chunk) {
    ByteString content = chunk.getContent();
    for (Piece piece : index.pieces(chunk.getUpload()).reversed()) {
      content = piece.getContent().concat(content);
    }
    return content.asReadOnlyByteBuffer().slice();
  }

  private static ShardState shardOrNew(
      ShardIndex index, StreamState stream, int shard, ServiceContext now) {
    ShardState known = index.shard(new ShardKey(stream.getId(), shard));
    return known != null
        ? known
        : ShardState.newBuilder()
            .setStream(stream.getId())
            .setShard(shard)
            .setNextNumber(Math.max(1, now.firstNumber()))
            .build();
  }
}
