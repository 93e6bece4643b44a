package io.tern.node.streams;

import io.tern.disk.StoreClosed;
import io.tern.node.api.Replies;
import io.tern.node.cluster.BackupRecord;
import io.tern.node.config.TierConfig;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.NodeContext;
import io.tern.node.shards.ShardChange;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.TierNames;
import io.tern.node.shards.TierRows;
import io.tern.proto.cluster.KeptBackups;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamImagePart;
import io.tern.proto.streams.StreamReply;
import io.tern.proto.streams.TierCommand;
import io.tern.proto.streams.TierMarkers;
import io.tern.proto.streams.TierMarkersRequest;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a {@link TierRound} while this node leads a data partition, and notes its failures. */
final class TierLeader implements LeaderTask, TierRound.Partition {
  private static final Logger LOG = LoggerFactory.getLogger(TierLeader.class);

  private final NodeContext node;
  private final LeaderTerm term;
  private final Executor threads;
  private final TierRound round;

  private volatile long tier;
  private volatile long loggedTier;
  private volatile boolean hasApplied;
  private volatile boolean isFailing;
  private volatile boolean closed;

  TierLeader(
      NodeContext node, LeaderTerm term, TierStore store, TierConfig config, Executor threads) {
    this.node = node;
    this.term = term;
    this.threads = threads;
    this.round = new TierRound(store, config, this);
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    tier =
        ShardMachine.STORAGE.machineIn(machine).image().stream()
            .filter(StreamImagePart::hasTier)
            .mapToLong(StreamImagePart::getTier)
            .findFirst()
            .orElse(0);
    schedule(TierLimits.ROUND_MILLIS);
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    for (ShardChange change : ShardMachine.STORAGE.changes(entry)) {
      if (change instanceof ShardChange.TierChanged changed) {
        tier = changed.tier();
      }
    }
    hasApplied = true;
  }

  private void schedule(long pauseMillis) {
    if (!closed) {
      var _ =
          node.timer()
              .schedule(() -> threads.execute(this::run), pauseMillis, TimeUnit.MILLISECONDS);
    }
  }

  private void run() {
    long pauseMillis = TierLimits.RETRY_MILLIS;
    try {
      if (!hasApplied) {
        // Until its first entry, a restored partition still has the original cluster's folder.
        var _ = submit(new Command.Tick());
      }
      boolean hasMore = hasApplied && !closed && round.run();
      pauseMillis = hasMore ? 0 : TierLimits.ROUND_MILLIS;
      if (tier != loggedTier) {
        loggedTier = tier;
        LOG.info(
            "tiered storage is in use partition={} folder={}",
            term.partition().number(),
            new TierNames(tier).folder());
      }
      if (isFailing) {
        LOG.info("tiered storage works again partition={}", term.partition().number());
      }
      isFailing = false;
    } catch (IOException | RuntimeException failure) {
      note(failure);
    } finally {
      schedule(pauseMillis);
    }
  }

  private void note(Exception failure) {
    Throwable cause = RaftFailure.causeOf(failure);
    if (closed
        || cause instanceof RaftFailure
        || cause instanceof StoreClosed
        || cause instanceof TimeoutException) {
      return;
    }
    if (!isFailing) {
      LOG.warn(
          "tiered storage is failing partition={}: {}",
          term.partition().number(),
          failure instanceof IOException ? failure.getMessage() : cause.toString());
    }
    isFailing = true;
  }

  /** Whether the last round failed. */
  boolean isFailing() {
    return isFailing;
  }

  @Override
  public long tier() {
    return tier;
  }

  @Override
  public Map<ShardKey, ShardState> shards() {
    return term.leaderTask(ShardLeader.class).shards();
  }

  @Override
  public TierRows rows() {
    if (closed) {
      throw RaftFailure.notLeader(null);
    }
    return new TierRows(ShardMachine.STORAGE.rows(term.rows()));
  }

  @Override
  public boolean commit(TierCommand command) {
    Reply reply =
        submit(ShardMachine.STORAGE.command(StreamCommand.newBuilder().setTier(command).build()));
    return ShardMachine.STORAGE.reply(reply, Replies::unexpected).getStatus()
        == StreamReply.Status.DONE;
  }

  private Reply submit(Command command) {
    return term.submit(command).orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  /** Any leader answers it, also on a node without a bucket. */
  static LeaderCall<TierMarkersRequest, TierMarkers> markersCall(NodeContext node) {
    return LeaderCall.of(
        "kinesis.tier-markers",
        Codec.of(TierMarkersRequest.parser()),
        Codec.of(TierMarkers.parser()),
        (term, _, _) -> node.scans().read(() -> markersOf(term)));
  }

  private static TierMarkers markersOf(LeaderTerm term) {
    TierRows rows = new TierRows(ShardMachine.STORAGE.rows(term.rows()));
    return TierMarkers.newBuilder()
        .addAllNames(rows.markers(term.leaderTask(ShardLeader.class).shards().values()))
        .build();
  }

  @Override
  public List<String> markers() {
    Set<String> markers = new TreeSet<>(markersOf(term).getNamesList());
    List<PartitionId> existing = node.mirror().cluster().existing();
    if (existing.isEmpty()) {
      throw RaftFailure.unavailable("The partitions are not known yet");
    }
    for (PartitionId partition : existing) {
      markers.addAll(
          node.router()
              .ask(partition, markersCall(node), TierMarkersRequest.getDefaultInstance())
              .join()
              .getNamesList());
    }
    return List.copyOf(markers);
  }

  @Override
  public long clockMillis() {
    return term.leaderTask(ShardLeader.class).clockMillis();
  }

  @Override
  public OptionalLong oldestBackupMillis() {
    // A node that has just started may not have read its catalogue yet.
    node.barrier().get().copy().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS).join();
    return BackupRecord.status(node.mirror()::resource).getSetsList().stream()
        .mapToLong(KeptBackups::getOldestMarkMillis)
        .min();
  }

  @Override
  public long nowMillis() {
    return node.clock().wallMillis();
  }

  /** The partition's share of this node's excess. Files that are about to go do not count. */
  @Override
  public long excessBytes() {
    long usedBytes =
        node.mirror().cluster().existing().stream().mapToLong(this::segmentBytes).sum();
    long diskBytes = node.config().dataDirectory().toFile().getTotalSpace();
    long excessBytes = usedBytes - node.config().streams().evictsAboveBytes(diskBytes);
    return excessBytes <= 0
        ? 0
        : (long) ((double) excessBytes / usedBytes * segmentBytes(term.partition()));
  }

  private long segmentBytes(PartitionId partition) {
    try {
      return node.replicas().apply(partition).map(replica -> replica.segments().bytes()).orElse(0L);
    } catch (IllegalArgumentException notOpen) {
      // It is being healed, or has just left this node.
      return 0;
    }
  }

  @Override
  public boolean isFull() {
    return term.admission().lacksDiskSpace();
  }

  @Override
  public void close() {
    closed = true;
  }
}
