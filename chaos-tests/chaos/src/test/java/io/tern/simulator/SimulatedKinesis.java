package io.tern.simulator;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.raft.RaftFailure;
import io.tern.node.streams.Chunks;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.NewRecord;
import io.tern.node.streams.PutOutcome;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.RecordWriter;
import io.tern.node.streams.StreamCommands;
import io.tern.node.streams.StreamDirectory;
import io.tern.node.streams.StreamEdits;
import io.tern.node.streams.StreamInternals;
import io.tern.node.streams.StreamName;
import io.tern.proto.streams.Position;
import io.tern.proto.streams.ReadRequest;
import io.tern.proto.streams.ReadResult;
import io.tern.proto.streams.ShardDefinition;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Kinesis on one simulated node. The directory, the edits and the writer are the real ones, on a
 * mirror of the catalogue that lags. Reads follow the steps of the real reader, without its
 * threads.
 */
final class SimulatedKinesis {
  static final StreamName NAME = new StreamName("us-east-1", "000000000000", "stream");

  /** Shorter than the longest delay of the network, so some commands arrive after their timeout. */
  private static final long CALL_MILLIS = 2_000;

  private final SimulatedWorld world;
  private final SimulatedNode node;
  private final Map<PartitionId, RaftGroup> groups;
  private final StreamBug bug;
  private final NodeRouter router;
  private final Executor home;
  private final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  private final Chunks chunks = new Chunks(mirror.keyring());
  private final StreamDirectory directory = new StreamDirectory(mirror, this::barrier);
  private final StreamEdits edits;
  private final RecordWriter writer;
  private final StreamInternals internals;
  private int mirrored;

  SimulatedKinesis(
      SimulatedWorld world, SimulatedNode node, Map<PartitionId, RaftGroup> groups, StreamBug bug) {
    this.world = world;
    this.node = node;
    this.groups = groups;
    this.bug = bug;
    this.router = new NodeRouter(node, groups, world.links(), world.pace());
    this.home = task -> node.after(0, task);
    StreamCommands commands = new StreamCommands(this::send);
    this.edits = new StreamEdits(mirror, node, directory, commands);
    this.writer = new RecordWriter(directory, commands, edits, chunks, _ -> {});
    this.internals = new StreamInternals(directory, commands, edits, home);
  }

  int number() {
    return node.number();
  }

  CompletableFuture<List<PutOutcome>> put(List<NewRecord> records) {
    return directory.find(NAME, home).thenCompose(stream -> writer.write(stream, records, home));
  }

  CompletableFuture<KinesisStream> describe() {
    return directory.fresh(NAME, home);
  }

  /** The plan gets the open shards in the order of their hash keys. */
  CompletableFuture<KinesisStream> reshard(BiConsumer<List<ShardDefinition>, Lineage> plan) {
    return edits.edit(
        NAME,
        home,
        (current, next) -> {
          plan.accept(current.openShards(), edits.lineage(next));
          bug.alter(next);
        });
  }

  /** What the catalogue's leader does every few seconds. */
  void finishChange() {
    var _ = describe().thenCompose(internals::settled);
  }

  record ShardPage(ShardDefinition shard, RecordPage page) {}

  CompletableFuture<ShardPage> read(int index, long fromNumber, int limit) {
    return directory.use(
        NAME,
        home,
        stream -> {
          ShardDefinition shard = stream.shard(index).orElseThrow(NAME::notFound);
          ReadRequest request =
              ReadRequest.newBuilder()
                  .setStream(stream.id())
                  .setVersion(stream.definition().getVersion())
                  .setShard(index)
                  .setPosition(Position.newBuilder().setNumber(fromNumber))
                  .setMaxRecords(limit)
                  .build();
          return frames(stream, shard, request)
              .thenCompose(result -> page(stream, request, result))
              .thenApply(page -> new ShardPage(shard, page));
        });
  }

  private CompletableFuture<RecordPage> page(
      KinesisStream stream, ReadRequest request, ReadResult result) {
    RecordPage page = StreamInternals.page(chunks, request, result);
    return result.getClosed() && page.caughtUp() && page.records().isEmpty()
        ? internals
            .settled(stream)
            .thenApply(newest ->
                new RecordPage(List.of(), page.next(), true, newest.children(request.getShard())))
        : CompletableFuture.completedFuture(page);
  }

  private CompletableFuture<ReadResult> frames(
      KinesisStream stream, ShardDefinition shard, ReadRequest request) {
    PartitionId partition = new PartitionId(shard.getPartition());
    ReadResult local = member(partition, number()).replica().rows().shards().read(request);
    if (local.getFramesCount() > 0) {
      return CompletableFuture.completedFuture(local.toBuilder().setAtEnd(false).build());
    }
    if (bug == StreamBug.END_READ_FROM_FOLLOWER && !KinesisStream.isOpen(shard)) {
      return CompletableFuture.completedFuture(
          ReadResult.newBuilder().setClosed(true).setAtEnd(true).build());
    }
    return askLeader(partition, request)
        .thenCompose(result ->
            result.getBehind()
                ? internals.sync(stream, partition).thenCompose(_ -> askLeader(partition, request))
                : CompletableFuture.completedFuture(result))
        .thenApply(result -> {
          if (result.getBehind()) {
            throw RaftFailure.unavailable("The partition is still behind");
          }
          return result;
        });
  }

  /** The node that is asked may have been replaced as the leader without knowing it. */
  private CompletableFuture<ReadResult> askLeader(PartitionId partition, ReadRequest request) {
    int leader = member(partition, number()).hint();
    CompletableFuture<ReadResult> answer = withTimeout();
    if (leader != RaftMember.NOBODY) {
      world
          .links()
          .carry(
              number(),
              leader,
              () -> {
                RaftMember asked = member(partition, leader);
                if (asked.readyLeadership() != null) {
                  ReadResult result = asked.replica().rows().shards().read(request);
                  world.links().carry(leader, number(), () -> answer.complete(result));
                }
              });
    }
    return answer;
  }

  private CompletableFuture<Reply> send(PartitionId partition, Command command) {
    CompletableFuture<Reply> answer = withTimeout();
    router.execute(partition, bug.alter(command), reply -> answer.complete(bug.alter(reply)));
    return bug == StreamBug.COMMAND_RESENT
        ? answer.exceptionallyCompose(_ -> send(partition, command))
        : answer;
  }

  /** Only a barrier updates the mirror, so writers often have an old definition. */
  private CompletableFuture<Void> barrier() {
    CompletableFuture<Void> passed = withTimeout();
    router.barrier(
        PartitionId.CATALOGUE,
        () -> {
          SimulatedReplica catalogue = member(PartitionId.CATALOGUE, number()).replica();
          if (catalogue.applied() > mirrored) {
            mirrored = catalogue.applied();
            mirror.opened(catalogue.up());
          }
          passed.complete(null);
        });
    return passed;
  }

  private <T> CompletableFuture<T> withTimeout() {
    CompletableFuture<T> answer = new CompletableFuture<>();
    node.after(
        CALL_MILLIS,
        () -> {
          if (!answer.isDone()) {
            answer.completeExceptionally(RaftFailure.unknown("No answer in time"));
          }
        });
    return answer;
  }

  private RaftMember member(PartitionId partition, int number) {
    return Objects.requireNonNull(groups.get(partition)).members().get(number);
  }
}
