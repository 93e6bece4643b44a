package io.tern.node.shards;

import com.google.protobuf.MessageLite;
import io.tern.disk.SegmentFrame;
import io.tern.disk.ServiceStorage;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.streams.Piece;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamImagePart;
import io.tern.proto.streams.StreamReply;
import io.tern.state.FeatureLevel;
import io.tern.state.service.ServiceContext;
import io.tern.state.service.ServiceDecision;
import io.tern.state.service.ServiceMachine;
import io.tern.state.service.ServiceUpdate;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The shards of all streams in one data partition. It gives records their numbers and times and
 * never looks inside them. A closed shard stays closed, and time never goes back within a shard.
 */
public final class ShardMachine
    implements ServiceMachine<StreamCommand, ShardChange, StreamReply, StreamImagePart> {
  /** Kinesis is service 1. */
  public static final ServiceStorage<StreamCommand, ShardChange, StreamReply, StreamImagePart>
      STORAGE =
          new ServiceStorage<>(1, FeatureLevel.STREAMS, _ -> new ShardMachine(), new StreamCodec());

  private final ShardIndex index = new ShardIndex();

  @Override
  public ServiceDecision<StreamCommand, ShardChange, StreamReply> decide(
      StreamCommand command, ServiceContext now) {
    List<ShardChange> changes = new ArrayList<>();
    StreamReply reply =
        switch (command.getCommandCase()) {
          case APPEND -> AppendRules.append(index, command.getAppend(), now, changes);
          case PIECE -> AppendRules.addPiece(index, command.getPiece(), now, changes);
          case SYNC -> LifecycleRules.sync(index, command.getSync(), now, changes);
          case DROP -> LifecycleRules.drop(index, command.getDrop(), now, changes);
          case TRIM -> LifecycleRules.trim(index, command.getTrim(), now, changes);
          case TIER -> TierRules.decide(index, command.getTier(), now, changes);
          case COMMAND_NOT_SET -> throw new UnreadableBytes("An unknown command for a stream.");
        };
    if (index.tier() != 0 && !command.hasAppend()) {
      changes.addAll(TierRules.releases(index, changes, now));
    }
    return ServiceDecision.of(reply, changes);
  }

  static StreamReply reply(StreamReply.Status status) {
    return StreamReply.newBuilder().setStatus(status).build();
  }

  @Override
  public void evolve(ShardChange change) {
    index.evolve(change);
  }

  @Override
  public long hash(ShardChange change) {
    return switch (change) {
      case ShardChange.StreamSynced c -> mix(1, crc(c.state()));
      case ShardChange.StreamDropped c -> mix(2, crc(c.stream()));
      case ShardChange.DeletionForgotten c -> mix(3, c.stream());
      case ShardChange.ShardChanged c -> mix(4, crc(c.state()));
      case ShardChange.ShardDropped c -> mix(5, c.shard().stream(), c.shard().shard());
      case ShardChange.FrameAppended c ->
          mix(6, c.segment(), c.offset(), c.frame().endNumber(), c.frame().crc());
      case ShardChange.BlockIndexed c -> mix(7, crc(c.block()));
      case ShardChange.SegmentClosed c -> mix(8, crc(c.segment()));
      case ShardChange.SegmentDeleted c -> mix(9, crc(c.segment()));
      case ShardChange.PieceAdded c ->
          mix(10, c.piece().getUpload(), c.piece().getIndex(), c.piece().getContent().size());
      case ShardChange.UploadEnded c -> mix(11, c.upload());
      case ShardChange.TierChanged c -> mix(12, c.tier());
      case ShardChange.SegmentUploaded c -> mix(13, crc(c.segment()));
      case ShardChange.SegmentEvicted c -> mix(14, crc(c.segment()));
      case ShardChange.ObjectsReleased c -> mix(15, crc(c.release()));
      case ShardChange.ReleaseForgotten c -> mix(16, crc(c.release()));
    };
  }

  /** None of these messages has a map, so their bytes are the same everywhere. */
  private static long crc(MessageLite message) {
    return SegmentFrame.crcOf(ByteBuffer.wrap(message.toByteArray()));
  }

  private static long mix(long... values) {
    long hash = 0;
    for (long value : values) {
      hash = (hash + value) * 0x9E37_79B9_7F4A_7C15L;
    }
    return hash;
  }

  @Override
  public long heldBytes() {
    return index.heldBytes();
  }

  @Override
  public List<StreamImagePart> image() {
    List<StreamImagePart> parts = new ArrayList<>();
    index.streams().forEach(each -> parts.add(part().setStream(each).build()));
    index.shards().forEach(each -> parts.add(part().setShard(each).build()));
    for (List<Piece> upload : index.uploads()) {
      upload.forEach(each -> parts.add(part().setPiece(each).build()));
    }
    index.deletions().forEach(each -> parts.add(part().setDeleted(each).build()));
    if (index.tier() != 0) {
      parts.add(part().setTier(index.tier()).build());
    }
    return parts;
  }

  private static StreamImagePart.Builder part() {
    return StreamImagePart.newBuilder();
  }

  @Override
  public void load(StreamImagePart part) {
    evolve(changeOf(part));
  }

  /** The change that brings a part of an image into an empty state. */
  public static ShardChange changeOf(StreamImagePart part) {
    return switch (part.getPartCase()) {
      case STREAM -> new ShardChange.StreamSynced(part.getStream());
      case SHARD -> new ShardChange.ShardChanged(part.getShard());
      case PIECE -> new ShardChange.PieceAdded(part.getPiece());
      case DELETED -> new ShardChange.StreamDropped(part.getDeleted());
      case TIER -> new ShardChange.TierChanged(part.getTier());
      case PART_NOT_SET -> throw new UnreadableBytes("An unknown part in the image of streams.");
    };
  }

  @Override
  public long nextWakeUpMillis() {
    long millis =
        index.deletions().isEmpty()
            ? Long.MAX_VALUE
            : index.deletions().iterator().next().getExpiresMillis();
    for (List<Piece> upload : index.uploads()) {
      millis = Math.min(millis, upload.getLast().getExpiresMillis());
    }
    return millis;
  }

  @Override
  public ServiceUpdate<StreamCommand, ShardChange> tick(ServiceContext now) {
    long millis = now.time().queueMillis();
    List<ShardChange> changes = new ArrayList<>();
    index.uploads().stream()
        .map(List::getLast)
        .filter(piece -> piece.getExpiresMillis() <= millis)
        .forEach(piece -> changes.add(new ShardChange.UploadEnded(piece.getUpload())));
    index.deletions().stream()
        .takeWhile(stream -> stream.getExpiresMillis() <= millis)
        .forEach(stream -> changes.add(new ShardChange.DeletionForgotten(stream.getId())));
    return ServiceUpdate.of(changes);
  }

  @Override
  public long highestNumber() {
    return index.shards().stream().mapToLong(ShardState::getNextNumber).max().orElse(0);
  }

  @Override
  public List<ShardChange> restored(long firstNumber) {
    return LifecycleRules.restored(index, firstNumber);
  }
}
