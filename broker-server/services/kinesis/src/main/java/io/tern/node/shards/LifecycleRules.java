package io.tern.node.shards;

import io.tern.proto.streams.DeletedStream;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Resharding;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.StreamState;
import io.tern.proto.streams.Trim;
import io.tern.state.service.ServiceContext;
import java.util.ArrayList;
import java.util.List;

/** Decides how a partition follows the catalogue, and when its segments expire. */
final class LifecycleRules {
  private LifecycleRules() {}

  /** Adopts a newer version of a stream. Repeated and older ones change nothing. */
  static StreamReply sync(
      ShardIndex index, StreamState stream, ServiceContext now, List<ShardChange> changes) {
    if (index.isDeleted(stream.getId())) {
      return ShardMachine.reply(StreamReply.Status.DELETED);
    }
    StreamState known = index.stream(stream.getId());
    if (known == null || known.getVersion() < stream.getVersion()) {
      for (ShardState shard : index.shardsOf(stream.getId())) {
        if (shard.getShard() >= stream.getNextShard()) {
          // A resharding made it during a backup, after the catalogue had been copied.
          changes.add(new ShardChange.ShardDropped(ShardKey.of(shard)));
        } else if (shard.getSegment() != 0 && !Shards.isOpen(stream, shard.getShard())) {
          ShardDraft draft = new ShardDraft(shard, changes);
          draft.closeSegment();
          draft.finish();
        }
      }
      changes.add(new ShardChange.StreamSynced(dated(stream, known == null ? stream : known, now)));
    } else if (now.rules().hasStreamClock() && known.getReshardingsCount() == 0) {
      changes.add(new ShardChange.StreamSynced(dated(known, known, now)));
    }
    return ShardMachine.reply(StreamReply.Status.DONE);
  }

  /** Adds when shards were closed, and what has expired, which a longer retention does not undo. */
  private static StreamState dated(StreamState stream, StreamState before, ServiceContext now) {
    if (!now.rules().hasStreamClock()) {
      return stream;
    }
    StreamState.Builder dated =
        stream.toBuilder()
            .setExpiredClockMillis(Shards.horizonMillis(before, now.retentionMillis()));
    int expired = Shards.expiredParentsBelow(before, now.retentionMillis());
    // A restored catalogue may lack the last reshardings.
    List<Resharding> kept =
        before.getReshardingsList().stream()
            .filter(each ->
                each.getNextShard() >= expired && each.getNextShard() <= stream.getNextShard())
            .toList();
    dated.addAllReshardings(kept);
    if (kept.isEmpty() || kept.getLast().getNextShard() < stream.getNextShard()) {
      dated.addReshardings(
          Resharding.newBuilder()
              .setNextShard(stream.getNextShard())
              .setClockMillis(now.retentionMillis()));
    }
    return dated.build();
  }

  static StreamReply drop(
      ShardIndex index, long stream, ServiceContext now, List<ShardChange> changes) {
    if (!index.isDeleted(stream)) {
      if (index.deletions().size() >= ShardLimits.DELETED_STREAMS) {
        changes.add(new ShardChange.DeletionForgotten(index.deletions().iterator().next().getId()));
      }
      changes.add(
          new ShardChange.StreamDropped(
              DeletedStream.newBuilder()
                  .setId(stream)
                  .setExpiresMillis(now.time().queueMillis() + ShardLimits.DELETED_MILLIS)
                  .build()));
    }
    return ShardMachine.reply(StreamReply.Status.DONE);
  }

  static StreamReply trim(
      ShardIndex index, Trim trim, ServiceContext now, List<ShardChange> changes) {
    StreamState stream = index.stream(trim.getStream());
    ShardState shard = index.shard(new ShardKey(trim.getStream(), trim.getShard()));
    if (stream == null || shard == null || stream.getVersion() == 0) {
      return ShardMachine.reply(StreamReply.Status.BEHIND);
    }
    ShardDraft draft = new ShardDraft(shard, changes);
    for (Extent segment : trim.getClosedSegmentsList()) {
      if (segment.getEndNumber() > draft.state().getTrimmedNumber()
          && (segment.getEndNumber() <= trim.getDoneNumber() || hasExpired(segment, stream, now))) {
        draft.deleteSegment(segment, now);
      }
    }
    Extent open = Shards.openSegment(shard);
    boolean hasClock = now.rules().hasStreamClock();
    boolean closes = hasClock && trim.getClose();
    if (shard.getSegment() != 0
        && draft.state().getStoredBytes() == open.getLength()
        && (hasExpired(open, stream, now)
            || (closes && open.getEndNumber() <= trim.getDoneNumber()))) {
      draft.closeSegment();
      draft.deleteSegment(open, now);
    } else if (closes) {
      draft.closeSegment();
    }
    // Readers count what they have missed from the shard's last state.
    if (draft.state().getStoredBytes() == 0
        && !Shards.isOpen(stream, shard.getShard())
        && (!hasClock || trim.getUnlisted())) {
      changes.add(new ShardChange.ShardDropped(ShardKey.of(shard)));
    } else if (!changes.isEmpty()) {
      draft.finish();
    }
    return ShardMachine.reply(StreamReply.Status.DONE);
  }

  private static boolean hasExpired(Extent segment, StreamState stream, ServiceContext now) {
    if (now.rules().hasStreamClock()) {
      return segment.getLastClockMillis() < Shards.horizonMillis(stream, now.retentionMillis());
    }
    long retentionMillis = Shards.retentionMillis(stream);
    return now.time().wallMillis() - segment.getLastMillis() > retentionMillis
        && now.retentionMillis() - segment.getLastClockMillis() > retentionMillis;
  }

  /**
   * A backup copies the partitions at slightly different moments, so each stream waits for the
   * restored catalogue's version. Consumers may hold later numbers, so those are skipped.
   */
  static List<ShardChange> restored(ShardIndex index, long firstNumber) {
    List<ShardChange> changes = new ArrayList<>();
    for (StreamState stream : index.streams()) {
      changes.add(new ShardChange.StreamSynced(stream.toBuilder().clearVersion().build()));
    }
    for (ShardState shard : index.shards()) {
      ShardDraft draft = new ShardDraft(shard, changes);
      draft.closeSegment();
      draft.skipTo(firstNumber);
      draft.inheritObjects();
      draft.finish();
    }
    for (DeletedStream stream : index.deletions()) {
      changes.add(new ShardChange.DeletionForgotten(stream.getId()));
    }
    if (index.tier() != 0) {
      // The original cluster may still be running, so this one must not touch its folder.
      changes.add(new ShardChange.TierChanged(0));
    }
    return changes;
  }
}
