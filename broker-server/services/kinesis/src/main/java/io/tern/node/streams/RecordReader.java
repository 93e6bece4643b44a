package io.tern.node.streams;

import io.tern.node.config.HeapBudget;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.NodeContext;
import io.tern.proto.streams.Frames;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardDefinition;
import io.tern.state.PartitionId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Reads records for clients. A node that has a replica of the shard reads from it, so that records
 * need not travel between nodes. Only the leader can say that there are no more.
 */
public final class RecordReader {
  private final NodeContext node;
  private final StreamDirectory directory;
  private final StreamCommands commands;
  private final StreamEdits edits;
  private final Chunks chunks;
  private final TierReader tier;
  private final ReadTurns turns =
      new ReadTurns(
          Math.clamp(
              HeapBudget.ofThisNode().heapBytes() / StreamLimits.HEAP_BYTES_PER_READ, 2, 32));

  /**
   * How much one read may return.
   *
   * @param waitMillis how long it waits for records if there are none
   */
  public record Amount(int records, int bytes, long waitMillis) {}

  /** A page that may still wait for the bucket, which must not hold the turn of a local read. */
  private record Begun(CompletableFuture<RecordPage> page) {}

  RecordReader(
      NodeContext node,
      StreamDirectory directory,
      StreamCommands commands,
      StreamEdits edits,
      Chunks chunks,
      TierReader tier) {
    this.node = node;
    this.directory = directory;
    this.commands = commands;
    this.edits = edits;
    this.chunks = chunks;
    this.tier = tier;
  }

  /** The position after the newest record of a shard. */
  public CompletableFuture<Position> end(
      KinesisStream stream, ShardDefinition shard, Executor home) {
    return askLeader(stream, shard, request(stream, shard).build(), home)
        .thenApply(result -> Position.newBuilder().setNumber(result.getNextNumber()).build());
  }

  /** The unexpired records from a position on. The future completes on that executor. */
  public CompletableFuture<RecordPage> read(
      KinesisStream stream, ShardDefinition shard, Position from, Amount amount, Executor home) {

    ReadRequest request =
        request(stream, shard)
            .setPosition(from)
            .setMaxRecords(amount.records())
            .setMaxBytes(amount.bytes())
            .setWaitMillis(amount.waitMillis())
            .build();
    Function<ReadResult, CompletableFuture<RecordPage>> unpack =
        result -> page(stream, shard, RecordPage.of(chunks, request, result), result, home);
    Function<ReadResult, CompletableFuture<RecordPage>> finish =
        result ->
            result.hasTiered() && result.getFramesCount() == 0
                ? tier.read(request, result, home, unpack)
                : unpack.apply(result);

    return askLeader(stream, shard, request.toBuilder().setOnlyIfSmall(true).build(), home)
        .thenCompose(first ->
            first.getAtEnd() || first.getFramesCount() > 0 || first.hasTiered()
                ? finish.apply(first)
                : turns
                    .run(
                        home,
                        () ->
                            backlog(stream, shard, request, first, home)
                                .thenApply(result -> new Begun(finish.apply(result))))
                    .thenCompose(Begun::page));
  }

  private CompletableFuture<RecordPage> page(
      KinesisStream stream,
      ShardDefinition shard,
      RecordPage page,
      ReadResult result,
      Executor home) {

    if (!result.getClosed() || !page.caughtUp() || !page.records().isEmpty()) {
      return CompletableFuture.completedFuture(page);
    }
    return children(stream, shard, home)
        .thenApply(found -> new RecordPage(page.records(), page.next(), page.caughtUp(), found));
  }

  /** A shard is closed in its partition before the catalogue lists its children. */
  private CompletableFuture<List<ShardDefinition>> children(
      KinesisStream stream, ShardDefinition shard, Executor home) {
    return (KinesisStream.isOpen(shard)
            ? edits.settled(stream, home)
            : CompletableFuture.completedFuture(stream))
        .thenApply(newest -> newest.children(shard.getIndex()));
  }

  /**
   * Reads many records, from this node's replica as far as it has them.
   *
   * @param leaders where the shard ended at its leader a moment ago
   */
  private CompletableFuture<ReadResult> backlog(
      KinesisStream stream,
      ShardDefinition shard,
      ReadRequest asked,
      ReadResult leaders,
      Executor home) {
    ReadRequest request =
        asked.toBuilder().clearWaitMillis().setHorizonMillis(leaders.getHorizonMillis()).build();
    PartitionId partition = new PartitionId(shard.getPartition());
    if (node.router().term(partition).isPresent()) {
      return askLeader(stream, shard, request, home);
    }
    return node.scans()
        .read(() ->
            node.replicas()
                .apply(partition)
                .map(new ShardRead(request)::from)
                .orElse(ReadResult.getDefaultInstance()))
        // The replica may be damaged, or not open while it is repaired. The leader has the records
        // too.
        .exceptionally(_ -> ReadResult.getDefaultInstance())
        .thenComposeAsync(
            local -> {
              if (local.getFramesCount() == 0) {
                return askLeader(stream, shard, request, home);
              }
              return local.getAtEnd() && local.getNextNumber() < leaders.getNextNumber()
                  ? askLeader(stream, shard, rest(request, local), home)
                      .thenApply(rest -> joined(local, rest))
                  : CompletableFuture.completedFuture(local);
            },
            home);
  }

  /** What the leader may have beyond the end of a follower. */
  private static ReadRequest rest(ReadRequest request, ReadResult local) {
    Frames last = local.getFramesList().getLast();
    int bytes = local.getFramesList().stream().mapToInt(each -> each.getContent().size()).sum();
    return request.toBuilder()
        .setPosition(
            request.getPosition().toBuilder()
                .setNumber(local.getNextNumber())
                .setSegment(last.getSegment())
                .setOffset(last.getOffset() + last.getContent().size()))
        .setMaxBytes(Math.max(0, request.getMaxBytes() - bytes))
        .clearWaitMillis()
        .build();
  }

  private static ReadResult joined(ReadResult local, ReadResult rest) {
    return rest.toBuilder()
        .clearFrames()
        .addAllFrames(local.getFramesList())
        .addAllFrames(rest.getFramesList())
        .build();
  }

  private CompletableFuture<ReadResult> askLeader(
      KinesisStream stream, ShardDefinition shard, ReadRequest request, Executor home) {
    PartitionId partition = new PartitionId(shard.getPartition());
    return poll(partition, request, home)
        .thenCompose(result ->
            result.getBehind()
                ? syncAndAsk(stream, partition, request, home)
                : CompletableFuture.completedFuture(result));
  }

  private CompletableFuture<ReadResult> poll(
      PartitionId partition, ReadRequest request, Executor home) {
    return node.router()
        .poll(partition, ShardRead.CALL, new ShardRead(request), _ -> {})
        .whenCompleteAsync((_, _) -> {}, home);
  }

  private CompletableFuture<ReadResult> syncAndAsk(
      KinesisStream stream, PartitionId partition, ReadRequest request, Executor home) {
    return directory
        .refresh(stream, home)
        .thenCompose(newest -> commands.sync(newest, partition, home))
        .thenCompose(_ -> poll(partition, request, home))
        .thenApply(result -> {
          if (result.getBehind()) {
            throw RaftFailure.unavailable("The partition does not know the stream yet");
          }
          return result;
        });
  }

  private static ReadRequest.Builder request(KinesisStream stream, ShardDefinition shard) {
    return ReadRequest.newBuilder()
        .setStream(stream.id())
        .setVersion(stream.definition().getVersion())
        .setShard(shard.getIndex());
  }
}
