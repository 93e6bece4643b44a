package io.tern.node.streams;

import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.proto.streams.Extent;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.StreamState;
import io.tern.proto.streams.Trim;
import io.tern.state.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The rounds of a data partition's leader: it catches up with the catalogue, deletes streams that
 * the catalogue no longer has, and deletes expired segments. One round runs at a time.
 */
final class ShardUpkeep {
  private final NodeContext node;
  private final StreamDirectory directory;
  private final LeaderTerm term;
  private final ShardLeader leader;
  private final Map<ShardKey, Oldest> oldest = new ConcurrentHashMap<>();

  /**
   * What the last look at a shard's segments found. Times are of the retention clock.
   *
   * @param lastMillis its oldest segment has a record of this time or later
   * @param trimmedNumber the shard's, at that moment
   * @param retryMillis when to propose the same deletion again
   */
  private record Oldest(long lastMillis, long trimmedNumber, long retryMillis) {}

  ShardUpkeep(NodeContext node, StreamDirectory directory, LeaderTerm term, ShardLeader leader) {
    this.node = node;
    this.directory = directory;
    this.term = term;
    this.leader = leader;
  }

  CompletableFuture<?> round() {
    oldest.keySet().retainAll(leader.shards().keySet());
    List<StreamState> differing = leader.streams().values().stream().filter(this::differs).toList();
    // They were seen before the barrier, so afterwards the mirror has them unless they are deleted.
    CompletableFuture<Void> followed =
        differing.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : directory.upToDate(node.timer()).thenCompose(_ -> submitAll(follow(differing)));
    CompletableFuture<?> ticked =
        leader.idleMillis() >= StreamLimits.CLOCK_TICK_MILLIS && !leader.streams().isEmpty()
            ? term.submit(new Command.Tick())
            : CompletableFuture.completedFuture(null);
    return CompletableFuture.allOf(followed, ticked, trim());
  }

  private Optional<KinesisStream> defined(StreamState state) {
    return directory.known(StreamName.of(state)).filter(stream -> stream.id() == state.getId());
  }

  private boolean differs(StreamState state) {
    return state.getReshardingsCount() == 0
        || defined(state)
            .map(stream -> stream.definition().getVersion() > state.getVersion())
            .orElse(true);
  }

  private List<StreamCommand> follow(List<StreamState> states) {
    return states.stream()
        .filter(this::differs)
        .map(state ->
            defined(state)
                .map(stream -> StreamCommands.syncCommand(stream, term.partition()))
                .orElseGet(() -> StreamCommand.newBuilder().setDrop(state.getId()).build()))
        .toList();
  }

  private CompletableFuture<Void> trim() {
    long nowMillis = leader.clockMillis();
    List<ShardState> due =
        leader.shards().values().stream()
            .filter(shard -> isDue(shard, nowMillis))
            .limit(StreamLimits.UPKEEP_SHARDS)
            .toList();
    return due.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : node.scans()
            .read(() -> due.stream().flatMap(shard -> look(shard, nowMillis).stream()).toList())
            .thenCompose(this::submitAll);
  }

  private boolean isDue(ShardState shard, long nowMillis) {
    StreamState stream = leader.streams().get(shard.getStream());
    if (stream == null || shard.getStoredBytes() == 0) {
      return isUnlisted(shard);
    }
    Oldest known = oldest.get(ShardKey.of(shard));
    return known == null
        || known.trimmedNumber() != shard.getTrimmedNumber()
        || (known.lastMillis() < leader.horizonMillis(shard.getStream())
            && known.retryMillis() <= nowMillis);
  }

  /** Whether the shard has expired, and the catalogue has removed it from its stream. */
  private boolean isUnlisted(ShardState shard) {
    return Optional.ofNullable(leader.streams().get(shard.getStream()))
        .flatMap(this::defined)
        .filter(
            stream -> shard.getShard() < stream.definition().getShardsList().getLast().getIndex())
        .filter(stream -> stream.shard(shard.getShard()).isEmpty())
        .isPresent();
  }

  /** The command that deletes the shard's expired segments, if it has any. It blocks. */
  private Optional<StreamCommand> look(ShardState shard, long nowMillis) {
    ShardKey key = ShardKey.of(shard);
    List<Extent> closed =
        new ShardReader(ShardMachine.STORAGE.rows(term.rows()), key)
            .closedSegments(0, StreamLimits.TRIMMED_SEGMENTS);
    long lastMillis =
        closed.isEmpty() ? shard.getLastClockMillis() : closed.getFirst().getLastClockMillis();
    long horizonMillis = leader.horizonMillis(shard.getStream());
    boolean expired = lastMillis < horizonMillis;
    long retryMillis = expired ? nowMillis + StreamLimits.TRIM_RETRY_MILLIS : 0;
    oldest.put(key, new Oldest(lastMillis, shard.getTrimmedNumber(), retryMillis));
    if (!expired) {
      return Optional.empty();
    }
    Trim.Builder trim =
        Trim.newBuilder()
            .setStream(key.stream())
            .setShard(key.shard())
            .setUnlisted(isUnlisted(shard));
    closed.stream()
        .takeWhile(segment -> segment.getLastClockMillis() < horizonMillis)
        .forEach(trim::addClosedSegments);
    return Optional.of(StreamCommand.newBuilder().setTrim(trim).build());
  }

  private CompletableFuture<Void> submitAll(List<StreamCommand> commands) {
    return CompletableFuture.allOf(
        commands.stream()
            .map(command -> term.submit(ShardMachine.STORAGE.command(command)))
            .toArray(CompletableFuture<?>[]::new));
  }
}
