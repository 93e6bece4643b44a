package io.tern.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.history.StreamRecord;
import io.tern.chaos.workload.ShardCursors;
import io.tern.node.api.Failures;
import io.tern.node.raft.RaftFailure;
import io.tern.node.streams.HashKey;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.NewRecord;
import io.tern.node.streams.PutOutcome;
import io.tern.node.streams.RecordPage;
import io.tern.proto.streams.ShardDefinition;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One client of a simulated stream. It makes one call at a time, at any node, and records each. */
final class StreamUser {
  static final int FIRST_SHARDS = 2;

  private static final String STREAM = SimulatedKinesis.NAME.name();
  private static final long PATIENCE_MILLIS = 3_000;
  private static final int KEYS = 4;
  private static final int LARGEST_BATCH = 5;
  private static final int LARGEST_PAGE = 12;
  private static final int MOST_OPEN_SHARDS = 5;

  private final String name;
  private final SimulatedWorld world;
  private final Random random;
  private final List<SimulatedKinesis> nodes;
  private final Recorder recorder;
  private final ShardCursors cursors = new ShardCursors(STREAM, FIRST_SHARDS);
  private int records;

  StreamUser(String name, SimulatedWorld world, List<SimulatedKinesis> nodes, Recorder recorder) {
    this.name = name;
    this.world = world;
    this.random = world.random();
    this.nodes = nodes;
    this.recorder = recorder;
  }

  ShardCursors cursors() {
    return cursors;
  }

  /**
   * Writes a batch for this user's own keys. Like the other calls, it runs {@code next} when it
   * ends.
   */
  void put(Runnable next) {
    List<Call.PutRecord> puts = new ArrayList<>();
    for (int left = 1 + random.nextInt(LARGEST_BATCH); left > 0; left--) {
      puts.add(
          new Call.PutRecord(STREAM, name + "-" + random.nextInt(KEYS), name + ":" + records++));
    }
    List<NewRecord> batch =
        puts.stream()
            .map(put ->
                new NewRecord(
                    ByteString.copyFromUtf8(put.key()),
                    ByteString.copyFromUtf8(put.data()),
                    HashKey.of(StreamRecord.hashOf(put.key()))))
            .toList();
    ask(
        puts,
        node -> node.put(batch),
        (outcomes, begun) -> {
          for (int i = 0; i < puts.size(); i++) {
            switch (outcomes.get(i)) {
              case PutOutcome.Written(ShardDefinition shard, long number, long _) ->
                  begun
                      .get(i)
                      .ok(
                          puts.get(i),
                          new Answer.Written(id(shard), sequenceNumber(shard, number)));
              case PutOutcome.Failed(TernException error) ->
                  failed(begun.get(i), puts.get(i), error);
            }
          }
        },
        next);
  }

  void read(Runnable next) {
    Call.GetRecords call = cursors.next();
    int index = Integer.parseInt(call.shard().substring(call.shard().indexOf('-') + 1));
    long from = call.after() == null ? 0 : new BigInteger(call.after()).longValue() + 1;
    int limit = 1 + random.nextInt(LARGEST_PAGE);
    ask(
        List.of(call),
        node -> node.read(index, from, limit),
        (page, begun) -> cursors.note(begun.getFirst().ok(call, answer(page.shard(), page.page()))),
        next);
  }

  void list(Consumer<KinesisStream> listed, Runnable next) {
    Call call = new Call.ListShards(STREAM);
    ask(
        List.of(call),
        SimulatedKinesis::describe,
        (stream, begun) -> {
          begun
              .getFirst()
              .ok(
                  call,
                  new Answer.Shards(
                      stream.definition().getShardsList().stream()
                          .map(StreamUser::listed)
                          .toList()));
          listed.accept(stream);
        },
        next);
  }

  void reshard(Runnable next) {
    Call call = new Call.Reshard(STREAM, "at random");
    ask(
        List.of(call),
        node -> node.reshard(this::plan),
        (_, begun) -> begun.getFirst().ok(call, new Answer.Nothing()),
        next);
  }

  /** A split, a merge, or a split whose upper child is merged at once, as UpdateShardCount does. */
  private void plan(List<ShardDefinition> open, Lineage lineage) {
    int place = random.nextInt(Math.max(1, open.size() - 1));
    ShardDefinition shard = open.get(place);
    if (open.size() >= MOST_OPEN_SHARDS || (open.size() > 1 && random.nextInt(3) == 0)) {
      lineage.merge(shard, open.get(place + 1));
      return;
    }
    List<ShardDefinition> children =
        lineage.split(shard, Lineage.first(shard).add(Lineage.last(shard)).shiftRight(1));
    if (open.size() > 1 && random.nextInt(3) == 0) {
      lineage.merge(children.getLast(), open.get(place + 1));
    }
  }

  /**
   * Sends a request to any node. Without an answer in time, the outcome of its calls is unknown.
   */
  private <T> void ask(
      List<? extends Call> calls,
      Function<SimulatedKinesis, CompletableFuture<T>> request,
      BiConsumer<T, List<Recorder.Begun>> answered,
      Runnable next) {
    SimulatedKinesis node = nodes.get(random.nextInt(nodes.size()));
    List<Recorder.Begun> begun =
        calls.stream()
            .map(_ -> recorder.begin("simulated", name, "node " + node.number()))
            .toList();
    AtomicBoolean ended = new AtomicBoolean();
    BiConsumer<@Nullable T, @Nullable Throwable> end =
        (answer, failure) -> {
          if (ended.getAndSet(true)) {
            return;
          }
          if (answer != null) {
            answered.accept(answer, begun);
          } else {
            TernException error = Failures.told(Objects.requireNonNull(failure));
            IntStream.range(0, calls.size())
                .forEach(i -> failed(begun.get(i), calls.get(i), error));
          }
          next.run();
        };
    Links links = world.links();
    links.carry(
        links.outside(),
        node.number(),
        () -> {
          var _ =
              request
                  .apply(node)
                  .whenComplete((answer, failure) ->
                      links.carry(
                          node.number(), links.outside(), () -> end.accept(answer, failure)));
        });
    world
        .agenda()
        .after(PATIENCE_MILLIS, () -> end.accept(null, RaftFailure.unknown("No answer in time")));
  }

  private static void failed(Recorder.Begun begun, Call call, TernException error) {
    assertThat(error.code()).as("the answer to %s", call).isNotEqualTo(ErrorCode.INTERNAL_FAILURE);
    begun.notOk(
        error.code() instanceof KinesisError ? Outcome.FAIL : Outcome.UNKNOWN,
        error.code().shape(),
        call);
  }

  private static Answer answer(ShardDefinition shard, RecordPage page) {
    return new Answer.Records(
        page.records().stream()
            .map(each ->
                new StreamRecord(
                    sequenceNumber(shard, each.number()),
                    each.key().toStringUtf8(),
                    each.data().toStringUtf8()))
            .toList(),
        page.caughtUp(),
        page.children().stream().collect(Collectors.toMap(StreamUser::id, StreamUser::parents)));
  }

  private static ListedShard listed(ShardDefinition shard) {
    return new ListedShard(
        id(shard),
        Lineage.first(shard),
        Lineage.last(shard),
        parents(shard),
        KinesisStream.isOpen(shard) ? null : sequenceNumber(shard, Long.MAX_VALUE));
  }

  /** The parts of a real sequence number that decide its order. */
  private static String sequenceNumber(ShardDefinition shard, long number) {
    return BigInteger.valueOf(shard.getEpochSeconds())
        .shiftLeft(Long.SIZE)
        .add(BigInteger.valueOf(number))
        .toString();
  }

  private static String id(ShardDefinition shard) {
    return ListedShard.idOf(shard.getIndex());
  }

  private static List<String> parents(ShardDefinition shard) {
    return shard.getParentsList().stream().map(ListedShard::idOf).toList();
  }
}
