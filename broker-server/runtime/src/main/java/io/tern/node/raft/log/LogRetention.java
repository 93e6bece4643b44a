package io.tern.node.raft.log;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftSettings;
import io.tern.node.raft.checkpoints.OutgoingTransfers;
import io.tern.node.raft.checkpoints.ReplicaFolders;
import io.tern.node.raft.disk.DiskProbe;
import io.tern.node.raft.log.RetentionRule.Need;
import io.tern.node.raft.log.RetentionRule.Segment;
import io.tern.state.PartitionId;
import io.tern.state.limits.CatchUpLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Purges the logs of this node's replicas up to the checkpoint before the newest, but for what
 * members that are behind, or readers of the log, still need. Followers retain the same as the
 * leader, since any of them may lead next. Called by {@code RaftMaintenance}, from one thread.
 */
public final class LogRetention {
  private static final long CATCHING_UP_NANOS =
      TimeUnit.MILLISECONDS.toNanos(CatchUpLimits.CATCHING_UP_MILLIS);

  /** How far a member has committed, and when it last advanced while it was behind, if ever. */
  private record Progress(long index, @Nullable Long advancedNanos) {}

  /** What is remembered of a partition between two calls. */
  private record Retained(Map<String, Progress> members, long entries) {}

  private final RaftSettings settings;
  private final WallClock clock;
  private final DiskProbe disk;
  private final Map<PartitionId, Retained> retained = new HashMap<>();

  private volatile Function<PartitionId, List<Long>> readers = _ -> List.of();

  public LogRetention(RaftSettings settings, WallClock clock) {
    this.settings = settings;
    this.clock = clock;
    this.disk = new DiskProbe(settings.data());
  }

  /** From any thread: names the next index that each reader of a partition needs. */
  public void retainFor(Function<PartitionId, List<Long>> nextIndexes) {
    readers = nextIndexes;
  }

  /** Forgets replicas that have left this node. */
  public void retainOnly(Set<PartitionId> partitions) {
    retained.keySet().retainAll(partitions);
  }

  public void purge(PartitionId partition, RaftServer.Division division, ReplicaFolders shelf) {
    Retained before = retained.remove(partition);
    RaftLog log = division.getRaftLog();
    long unneeded = shelf.previous().index();
    long start = log.getStartIndex();
    if (start < 0 || unneeded < start) {
      return;
    }
    Map<String, Progress> members =
        progress(division, before == null ? Map.of() : before.members(), unneeded);
    List<Need> needs = needs(members, shelf.transfers(), start);
    readers.apply(partition).forEach(next -> needs.add(new Need(Math.max(0, next - 1), true)));
    long upTo =
        needs.stream().allMatch(need -> need.index() > unneeded)
            ? unneeded
            : rule(shelf).purgeUpTo(unneeded, segments(partition, start), needs);
    retained.put(partition, new Retained(members, unneeded - upTo));
    var _ = log.purge(upTo);
  }

  private Map<String, Progress> progress(
      RaftServer.Division division, Map<String, Progress> before, long unneeded) {
    Map<String, Progress> now = new HashMap<>();
    for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
      division
          .getRaftConf()
          .getAllPeers(role)
          .forEach(peer ->
              now.put(peer.getId().toString(), new Progress(RaftLog.INVALID_LOG_INDEX, null)));
    }
    for (CommitInfoProto told : division.getCommitInfos()) {
      String member = told.getServer().getId().toStringUtf8();
      now.put(member, advance(before.get(member), told.getCommitIndex(), unneeded));
    }
    now.remove(division.getId().toString());
    return now;
  }

  private Progress advance(@Nullable Progress before, long index, long unneeded) {
    if (before == null || index > unneeded) {
      return new Progress(index, null);
    }
    return index > before.index() ? new Progress(index, clock.monotonicNanos()) : before;
  }

  private List<Need> needs(Map<String, Progress> members, OutgoingTransfers transfers, long start) {
    long nowNanos = clock.monotonicNanos();
    long slowest = Long.MAX_VALUE;
    List<Need> needs = new ArrayList<>();
    for (Progress member : members.values()) {
      Long advanced = member.advancedNanos();
      boolean catchingUp = advanced != null && nowNanos - advanced < CATCHING_UP_NANOS;
      // A member that nobody has heard of since this node started may need all of the log.
      needs.add(new Need(member.index() < 0 ? start : member.index(), catchingUp));
      slowest = Math.min(slowest, member.index());
    }
    for (long index : transfers.neededAfter(slowest)) {
      needs.add(new Need(index, true));
    }
    return needs;
  }

  private RetentionRule rule(ReplicaFolders shelf) {
    long ofOthers = retained.values().stream().mapToLong(Retained::entries).sum();
    return new RetentionRule(
        shelf.newestBytes(),
        disk.isLow() ? 0 : settings.data().toFile().getUsableSpace(),
        HeapBudget.ofThisNode().heapBytes() / CatchUpLimits.HEAP_BYTES_PER_RETAINED_ENTRY
            - ofOthers);
  }

  /** Files before the start are purged already, though Ratis may not have deleted them yet. */
  private List<Segment> segments(PartitionId partition, long start) {
    try {
      return LogRecovery.segments(settings.logFolder(partition)).stream()
          .filter(file -> !file.isOpen() && file.firstIndex() >= start)
          .map(file ->
              new Segment(file.firstIndex(), file.lastIndex(), file.path().toFile().length()))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot list the log of partition " + partition.number(), e);
    }
  }
}
