package io.tern.node.readers;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.shards.ShardKey;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.ShardReader;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.ShardLeader;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.readers.PositionCommand;
import io.tern.proto.readers.PositionKey;
import io.tern.proto.readers.ReaderPosition;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ShardDefinition;
import io.tern.proto.streams.ShardState;
import io.tern.proto.streams.StreamCommand;
import io.tern.proto.streams.Trim;
import io.tern.state.AppliedEntry;
import io.tern.state.Command;
import io.tern.state.ReplicatedMachine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The readers of one service during one term of a data partition. It keeps a lane for each reader
 * and each shard that the partition has, and deletes what is no longer needed.
 */
final class ReaderTask implements LeaderTask, ShardLeader.Readers {
  private final StreamReaders readers;
  private final LeaderTerm term;
  private final NodeContext node;

  /** A copy of the machine's state for other threads. */
  private final Map<PositionKey, ReaderPosition> positions = new ConcurrentHashMap<>();

  private final Map<PositionKey, Lane> lanes = new ConcurrentHashMap<>();

  /** The readers that have shards beyond the limit of lanes. */
  private volatile Set<Long> refused = Set.of();

  private long followedChanges = -1;
  private volatile boolean closed;

  ReaderTask(StreamReaders readers, LeaderTerm term) {
    this.readers = readers;
    this.term = term;
    this.node = readers.streams().node();
  }

  private record Wanted(Reader reader, ShardDefinition shard, Position start) {}

  @Override
  public void begin(ReplicatedMachine machine) {
    readers
        .storage()
        .machineIn(machine)
        .image()
        .forEach(each -> positions.put(each.getKey(), each));
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    for (PositionCommand change : readers.storage().changes(entry)) {
      if (change.hasSave()) {
        positions.put(change.getSave().getKey(), change.getSave());
      } else {
        positions.remove(change.getDrop());
      }
    }
  }

  /** Revision 0 if there is none. */
  ReaderPosition position(PositionKey key) {
    return positions.getOrDefault(key, ReaderPosition.getDefaultInstance());
  }

  /** Starts and stops lanes, if the catalogue has changed. */
  synchronized CompletableFuture<?> follow() {
    long changes = node.mirror().resources().serviceChanges();
    if (!closed && changes != followedChanges) {
      Map<PositionKey, Wanted> wanted = wanted();
      lanes.forEach((key, lane) -> {
        Wanted now = wanted.get(key);
        if (now == null || now.reader().isEnabled() != lane.reader().isEnabled()) {
          lanes.remove(key);
          lane.stop();
        } else {
          lane.follow(now.reader());
        }
      });
      start(wanted);
      followedChanges = changes;
    }
    return CompletableFuture.completedFuture(null);
  }

  private void start(Map<PositionKey, Wanted> wanted) {
    Set<Long> beyondLimit = new HashSet<>();
    wanted.forEach((key, each) -> {
      if (lanes.containsKey(key)) {
        return;
      }
      if (lanes.size() >= ReaderLimits.LANES) {
        beyondLimit.add(key.getReader());
        return;
      }
      Lane lane =
          new Lane(
              new ShardPorts(readers, term, each.reader(), key),
              each.reader(),
              each.shard(),
              ReaderPosition.newBuilder().setKey(key).setNext(each.start()).build(),
              positions.get(key));
      lanes.put(key, lane);
      lane.start();
    });
    refused = beyondLimit;
    if (closed) {
      close();
    }
  }

  private Map<PositionKey, Wanted> wanted() {
    Map<PositionKey, Wanted> wanted = new LinkedHashMap<>();
    for (Reader reader : readers.all()) {
      KinesisStream stream = Starts.source(readers.streams().directory(), reader).orElse(null);
      if (stream == null) {
        continue;
      }
      PositionKey.Builder key =
          PositionKey.newBuilder().setReader(reader.id()).setStream(stream.id());
      for (ShardDefinition shard : stream.definition().getShardsList()) {
        if (shard.getPartition() == term.partition().number()) {
          Starts.in(reader, stream, shard.getIndex())
              .ifPresent(start ->
                  wanted.put(
                      key.setShard(shard.getIndex()).build(), new Wanted(reader, shard, start)));
        }
      }
    }
    return wanted;
  }

  /** Deletes the positions of readers and shards that are gone, and delivered segments. */
  CompletableFuture<?> upkeep() {
    List<PositionKey> unused =
        positions.keySet().stream().filter(key -> !lanes.containsKey(key)).toList();
    // They were seen before the barrier, so afterwards the mirror has them unless they are deleted.
    CompletableFuture<?> dropped =
        unused.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : readers.streams().directory().upToDate(node.timer()).thenCompose(_ -> drop(unused));
    CompletableFuture<?> measured =
        lanes.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : CompletableFuture.runAsync(this::measureGaps, Thread::startVirtualThread);
    return CompletableFuture.allOf(dropped, trim(), measured);
  }

  private void measureGaps() {
    try {
      for (Map.Entry<PositionKey, Lane> each : lanes.entrySet()) {
        each.getValue().measureGap(end(each.getKey()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private CompletableFuture<?> drop(List<PositionKey> keys) {
    Set<PositionKey> wanted = wanted().keySet();
    return submit(
        keys.stream()
            .filter(key -> !wanted.contains(key))
            .map(
                key -> readers.storage().command(PositionCommand.newBuilder().setDrop(key).build()))
            .toList());
  }

  private CompletableFuture<?> trim() {
    Map<ShardKey, Long> done = new HashMap<>();
    lanes.forEach((key, lane) -> {
      ShardState shard = end(key);
      if (lane.reader().deletesDelivered()
          && (shard.getStoredBytes() > shard.getSegmentBytes()
              || shouldClose(shard, lane.doneNumber()))
          && lane.doneNumber() > shard.getTrimmedNumber()) {
        done.put(ShardKey.of(shard), lane.doneNumber());
      }
    });
    return done.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : node.scans()
            .read(() ->
                done.entrySet().stream()
                    .flatMap(each -> trim(each.getKey(), each.getValue()).stream())
                    .toList())
            .thenCompose(this::submit);
  }

  /** Whether the open segment has delivered records whose space is needed. */
  private boolean shouldClose(ShardState shard, long doneNumber) {
    return shard.getSegment() != 0
        && doneNumber > shard.getSegment()
        && (shard.getSegmentBytes() >= ReaderLimits.BUFFER_SEGMENT_BYTES
            || term.admission().lacksDiskSpace());
  }

  /** The command that deletes a shard's delivered segments, if it has any. It blocks. */
  private Optional<Command> trim(ShardKey shard, long doneNumber) {
    Trim.Builder trim =
        Trim.newBuilder()
            .setStream(shard.stream())
            .setShard(shard.shard())
            .setDoneNumber(doneNumber)
            .setClose(shouldClose(end(shard), doneNumber));
    new ShardReader(ShardMachine.STORAGE.rows(term.rows()), shard)
        .closedSegments(0, ReaderLimits.TRIMMED_SEGMENTS).stream()
            .takeWhile(segment -> segment.getEndNumber() <= doneNumber)
            .forEach(trim::addClosedSegments);
    return trim.getClosedSegmentsCount() == 0 && !trim.getClose()
        ? Optional.empty()
        : Optional.of(
            ShardMachine.STORAGE.command(StreamCommand.newBuilder().setTrim(trim).build()));
  }

  private CompletableFuture<?> submit(List<Command> commands) {
    return CompletableFuture.allOf(
        commands.stream().map(term::submit).toArray(CompletableFuture<?>[]::new));
  }

  /** By reader, of the shards in this partition. */
  Map<Long, ReaderStats> stats(Predicate<Long> which) {
    Map<Long, ReaderStats> stats = new HashMap<>();
    lanes.forEach((key, lane) -> {
      if (which.test(key.getReader())) {
        stats.merge(key.getReader(), lane.stats(end(key)), Stats::sum);
      }
    });
    for (long reader : refused) {
      if (which.test(reader)) {
        String problem =
            "Some shards are not read, because partition %d has reached the limit of %d shard readers."
                .formatted(term.partition().number(), ReaderLimits.LANES);
        stats.merge(reader, ConnectorHealth.failing(problem, node.clock()), Stats::sum);
      }
    }
    return stats;
  }

  @Override
  public Set<ShardKey> unfinished() {
    return wanted().keySet().stream()
        .filter(key -> !position(key).getFinished())
        .map(ReaderTask::shardOf)
        .collect(Collectors.toSet());
  }

  /** A reader's own stream is only deleted after the reader. */
  @Override
  public void streamDeleted(long stream) {
    lanes.forEach((key, lane) -> {
      if (key.getStream() == stream && !lane.reader().deletesDelivered()) {
        ShardState last = end(key);
        Thread.startVirtualThread(() -> lane.discardBacklog(last));
      }
    });
  }

  private static ShardKey shardOf(PositionKey key) {
    return new ShardKey(key.getStream(), key.getShard());
  }

  private ShardState end(PositionKey key) {
    return end(shardOf(key));
  }

  private ShardState end(ShardKey shard) {
    return term.leaderTask(ShardLeader.class)
        .shards()
        .getOrDefault(shard, ShardState.getDefaultInstance());
  }

  @Override
  public void close() {
    closed = true;
    readers.ended(term, this);
    lanes.values().forEach(Lane::stop);
  }
}
