package io.tern.simulator;

import io.tern.chaos.checker.Judgement;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.node.streams.KinesisStream;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.StreamInternals;
import io.tern.proto.streams.StreamDefinition;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeAddresses;
import io.tern.state.catalogue.PeerId;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One stream on the simulated cluster, from one seed: writers, readers and reshardings under the
 * faults of {@link Nemesis}, then healing and a read of everything. The checkers of the chaos runs
 * judge the history.
 */
final class StreamSimulation implements RaftGroup.Witness {
  private static final int NODES = 3;
  private static final int DATA_PARTITIONS = 3;
  private static final int WRITERS = 3;
  private static final int READERS = 2;
  private static final long AMPLE_BYTES = 1L << 40;
  private static final long TROUBLE_MILLIS = 30_000;

  /** Writers go on for that long after the faults. */
  private static final long HEALING_MILLIS = 12_000;

  private static final long UPKEEP_MILLIS = 5_000;
  private static final long LAST_READ_MILLIS = 60_000;

  /**
   * What came of it.
   *
   * @param complaints empty if all is well
   * @param interrupted reshardings whose client did not get a success
   */
  record Result(
      List<String> complaints,
      long acknowledged,
      long unknown,
      long shards,
      long interrupted,
      long hash) {}

  private final Agenda agenda = new Agenda();
  private final Recorder recorder =
      new Recorder(() -> TimeUnit.MILLISECONDS.toNanos(agenda.nowMillis()));
  private final TreeMap<PartitionId, RaftGroup> groups = new TreeMap<>();
  private final List<SimulatedKinesis> nodes = new ArrayList<>();
  private final List<String> complaints = new ArrayList<>();
  private final long seed;
  private final SimulatedWorld world;
  private boolean created;
  private int shards;

  StreamSimulation(long seed, StreamBug bug, @Nullable PrintStream lines) {
    this.seed = seed;
    this.world =
        SimulatedWorld.of(
            agenda, new Random(seed), new Trace(agenda::nowMillis, lines), NODES, 1, AMPLE_BYTES);
    // A real node never sends an append twice, and neither does TCP.
    world.links().neverRepeat();
    for (int number = 0; number <= DATA_PARTITIONS; number++) {
      PartitionId id = new PartitionId(number);
      groups.put(id, new RaftGroup(id, world, this, PlantedBug.NONE));
    }
    world.nodes().forEach(node -> nodes.add(new SimulatedKinesis(world, node, groups, bug)));
  }

  Result run() {
    groups.values().forEach(RaftGroup::start);
    runUntil(() -> created, TROUBLE_MILLIS, "the stream is not created");
    long healMillis = agenda.nowMillis() + TROUBLE_MILLIS;
    startUsers(healMillis);
    Nemesis nemesis = new Nemesis(world, List.copyOf(groups.values()));
    nemesis.start();
    agenda.runUntil(healMillis);
    nemesis.heal();
    agenda.runUntil(healMillis + HEALING_MILLIS + 1_000);
    checkWritable();
    readEverything();
    complaints.addAll(0, Judgement.complaints(recorder.history()));
    return new Result(
        complaints,
        count(Call.PutRecord.class, Outcome.OK),
        count(Call.PutRecord.class, Outcome.UNKNOWN),
        shards,
        count(Call.Reshard.class, Outcome.UNKNOWN),
        world.trace().hash());
  }

  private void startUsers(long healMillis) {
    for (int i = 0; i < WRITERS; i++) {
      repeat(user("writer" + i)::put, 300, healMillis + HEALING_MILLIS);
    }
    for (int i = 0; i < READERS; i++) {
      StreamUser reader = user("reader" + i);
      repeat(
          next -> {
            reader.cursors().recheck();
            reader.read(next);
          },
          100,
          healMillis);
    }
    StreamUser operator = user("operator");
    repeat(operator::reshard, 1_500, healMillis);
    StreamUser viewer = user("viewer");
    repeat(next -> viewer.list(_ -> {}, next), 4_000, healMillis);
  }

  private void repeat(Consumer<Runnable> call, int longestPauseMillis, long untilMillis) {
    agenda.after(
        1 + world.random().nextInt(longestPauseMillis),
        () -> {
          if (agenda.nowMillis() < untilMillis) {
            call.accept(() -> repeat(call, longestPauseMillis, untilMillis));
          }
        });
  }

  private void checkWritable() {
    Operation last = recorder.history().operations().getLast();
    if (!last.isOk()) {
      complaints.add("stalled: the last put fails on a healed cluster: " + last);
    }
  }

  private void readEverything() {
    StreamUser last = user("last");
    AtomicBoolean done = new AtomicBoolean();
    readOn(last, () -> last.list(this::checkActive, () -> done.set(true)));
    runUntil(done::get, LAST_READ_MILLIS, "the last read does not end");
  }

  private static void readOn(StreamUser reader, Runnable then) {
    if (reader.cursors().isCaughtUp()) {
      then.run();
    } else {
      reader.read(() -> readOn(reader, then));
    }
  }

  private void checkActive(KinesisStream stream) {
    shards = stream.definition().getShardsCount();
    if (stream.definition().getPhase() != StreamDefinition.Phase.ACTIVE) {
      complaints.add("stalled: a resharding is not finished on a healed cluster");
    }
  }

  private void runUntil(BooleanSupplier condition, long withinMillis, String otherwise) {
    long endMillis = agenda.nowMillis() + withinMillis;
    while (!condition.getAsBoolean() && agenda.nowMillis() < endMillis) {
      agenda.runUntil(agenda.nowMillis() + 100);
    }
    if (!condition.getAsBoolean()) {
      complaints.add("stalled: " + otherwise);
    }
  }

  private StreamUser user(String name) {
    return new StreamUser(name, world, nodes, recorder);
  }

  private long count(Class<? extends Call> kind, Outcome outcome) {
    return recorder.history().operations().stream()
        .filter(each -> kind.isInstance(each.call()) && each.outcome() == outcome)
        .count();
  }

  /** Each leader repeats the setup, which changes nothing once it is done. */
  @Override
  public void begun(Leadership leadership) {
    Command advance = new Command.AdvanceLogic(FeatureLevel.newest());
    if (!leadership.id().isCatalogue()) {
      leadership.ask(advance, _ -> {});
      return;
    }
    leadership.ask(
        new Command.InitializeCluster(Bytes.of(new byte[] {7}), DATA_PARTITIONS), _ -> {});
    leadership.ask(
        new RegisterNode(
            new PeerId("n1"),
            "n1",
            "a",
            new NodeAddresses("peer", "raft", ""),
            FeatureLevel.newest()),
        _ -> {});
    leadership.ask(advance, _ -> {});
    StreamDefinition.Builder stream =
        StreamDefinition.newBuilder().setId(seed).setVersion(1).setRetentionHours(24);
    new Lineage(
            stream,
            IntStream.rangeClosed(1, DATA_PARTITIONS).boxed().toList(),
            leadership.member().node().wallMillis())
        .addFirstShards(StreamUser.FIRST_SHARDS);
    leadership.ask(
        StreamInternals.creation(SimulatedKinesis.NAME, stream.build()), _ -> created = true);
    finishChanges(leadership);
  }

  private void finishChanges(Leadership leadership) {
    leadership.after(
        UPKEEP_MILLIS,
        () -> {
          nodes.get(leadership.member().number()).finishChange();
          finishChanges(leadership);
        });
  }

  /** The groups compare their replicas' hashes themselves. */
  @Override
  public void applied(PartitionId partition, int index, Logged logged, List<Decision> decisions) {}
}
