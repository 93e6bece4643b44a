package io.tern.node.shards;

import io.tern.proto.streams.Extent;
import io.tern.proto.streams.Release;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.TierCommand;
import io.tern.proto.streams.TierSegment;
import io.tern.state.service.ServiceContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/**
 * Decides which segments are in the bucket, which of those have left the disks, and which objects
 * may be deleted. Segments are uploaded and evicted in order, so two numbers describe a shard.
 */
final class TierRules {
  private TierRules() {}

  /** A command that does not fit the state, such as a former leader's, changes nothing. */
  static StreamReply decide(
      ShardIndex index, TierCommand command, ServiceContext now, List<ShardChange> changes) {
    boolean mayBegin = index.tier() == 0 && command.getStepCase() == TierCommand.StepCase.BEGIN;
    if (now.rules().movesSegmentsToTiers()
        && command.getTier() != 0
        && (mayBegin || command.getTier() == index.tier())) {
      switch (command.getStepCase()) {
        case BEGIN -> changes.add(new ShardChange.TierChanged(command.getTier()));
        case CLOSE -> close(index, command.getClose(), changes);
        case UPLOADED -> uploaded(index, command.getUploaded(), changes);
        case EVICT -> evict(index, command.getEvict(), changes);
        case FORGET -> changes.add(new ShardChange.ReleaseForgotten(command.getForget()));
        case STEP_NOT_SET -> {}
      }
    }
    return ShardMachine.reply(
        changes.isEmpty() ? StreamReply.Status.BEHIND : StreamReply.Status.DONE);
  }

  private static void close(ShardIndex index, TierSegment open, List<ShardChange> changes) {
    ShardState shard = index.shard(keyOf(open));
    if (shard != null
        && shard.getSegment() != 0
        && shard.getSegment() == open.getSegment().getSegment()) {
      ShardDraft draft = new ShardDraft(shard, changes);
      draft.closeSegment();
      draft.finish();
    }
  }

  private static void uploaded(ShardIndex index, TierSegment next, List<ShardChange> changes) {
    ShardState shard = index.shard(keyOf(next));
    if (shard != null
        && follows(index, next, Shards.uploadedNumber(shard), Shards.closedNumber(shard))) {
      ShardDraft draft = new ShardDraft(shard, changes);
      draft.uploaded(next.getSegment());
      draft.finish();
    }
  }

  private static void evict(ShardIndex index, TierSegment next, List<ShardChange> changes) {
    ShardState shard = index.shard(keyOf(next));
    if (shard != null
        && follows(index, next, Shards.evictedNumber(shard), shard.getUploadedNumber())) {
      ShardDraft draft = new ShardDraft(shard, changes);
      draft.evict(next.getSegment());
      draft.finish();
    }
  }

  /** Whether the segment is the next one within these numbers, and has an object of this tier. */
  private static boolean follows(ShardIndex index, TierSegment next, long after, long end) {
    Extent segment = next.getSegment();
    return next.getAfterNumber() == after
        && segment.getFirstNumber() >= after
        && segment.getEndNumber() <= end
        && segment
            .getObject()
            .getName()
            .startsWith(new TierNames(index.tier()).folder(keyOf(next)));
  }

  private static ShardKey keyOf(TierSegment segment) {
    return new ShardKey(segment.getStream(), segment.getShard());
  }

  /**
   * Releases the objects of the records that these changes delete. It does not ask whether they
   * were uploaded: a leader may have stored an object and lost its term before it could say so.
   */
  static List<ShardChange> releases(
      ShardIndex index, List<ShardChange> changes, ServiceContext now) {
    LinkedHashMap<ShardKey, Long> ends = new LinkedHashMap<>();
    for (ShardChange change : changes) {
      if (change instanceof ShardChange.SegmentDeleted(ShardKey shard, Extent segment)) {
        ends.merge(shard, segment.getEndNumber(), Math::max);
      } else if (change instanceof ShardChange.ShardDropped(ShardKey shard)) {
        ends.put(shard, Objects.requireNonNull(index.shard(shard)).getNextNumber());
      } else if (change instanceof ShardChange.StreamDropped dropped) {
        index
            .shardsOf(dropped.stream().getId())
            .forEach(shard -> ends.put(ShardKey.of(shard), shard.getNextNumber()));
      }
    }
    List<ShardChange> releases = new ArrayList<>();
    ends.forEach((shard, end) ->
        releases.add(
            new ShardChange.ObjectsReleased(
                Release.newBuilder()
                    .setMillis(
                        now.rules().hasStreamClock()
                            ? now.retentionMillis()
                            : now.time().wallMillis())
                    .setStream(shard.stream())
                    .setShard(shard.shard())
                    .setBeforeNumber(end)
                    .build())));
    return releases;
  }
}
