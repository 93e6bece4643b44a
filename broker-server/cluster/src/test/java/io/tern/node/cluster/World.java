package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.node.raft.RaftFailure;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.EntryRunner;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipCommand.RegisterNode;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A cluster in one thread for tests of {@link Controller}: the real catalogue, and nodes with their
 * replicas in {@link Replicas}. Answers take their time, come in any order and get lost as the seed
 * says; controllers end between any two of their steps, and what they had asked for goes on.
 */
final class World implements WallClock, CommandSender {
  private static final long TICK_MILLIS = 250;
  private static final int TICKS_PER_ROUND = 4;

  final Set<String> unfit = new HashSet<>();
  long diskMillis;
  private boolean choosesPartitions;
  final Random random;
  final Replicas replicas;
  final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));

  /** Of answers, how many are lost though the work was done, and how many refuse the work. */
  int lostPercent;

  int crashPercent;

  private final CatalogueMachine catalogue = CatalogueMachine.empty();
  private final EntryRunner runner =
      new EntryRunner(
          catalogue,
          (command, failure) -> {
            throw failure;
          });
  private final TreeMap<PartitionId, Integer> levels = new TreeMap<>();
  private final List<Member> first = new ArrayList<>();
  private List<Job> jobs = new ArrayList<>();
  private Controller controller;
  private boolean again;
  private long ticks;

  /** Work under way somewhere; asked once a tick until it is over. */
  private record Job(BooleanSupplier isOver) {}

  /**
   * Nodes such as a1: the first letter is the zone. With 0 partitions, their number follows the
   * nodes.
   */
  World(long seed, int partitions, String... names) {
    choosesPartitions = partitions > 0;
    int founded = choosesPartitions ? partitions : names.length;
    random = new Random(seed);
    replicas = new Replicas(this);
    for (String name : names) {
      first.add(member(name));
      replicas.start(new PeerId(name), member(name).zone());
    }
    apply(new Command.InitializeCluster(Bytes.of(new byte[32]), founded));
    for (int i = 0; i <= founded; i++) {
      replicas.found(new PartitionId(i), replicas.peers());
    }
    controller = begin();
  }

  static Member member(String name) {
    return new Member(name, name.substring(0, 1), name, 1, 2);
  }

  void restartWithPartitionsOption() {
    choosesPartitions = true;
    controller = begin();
  }

  private Controller begin() {
    return new Controller(
        new Controller.Ports(
            mirror,
            first,
            replicas,
            this,
            this,
            new TernConfig.Lifecycle(null, false, choosesPartitions),
            () -> unfit,
            () -> CompletableFuture.completedFuture(diskMillis)),
        () -> again = true);
  }

  /** The node registers as a real one does; another peer under its name has an empty disk. */
  void register(String peer, String name) {
    Reply reply = apply(registration(peer, name, FeatureLevel.newest()));
    assertThat(reply).isInstanceOf(Reply.Done.class);
  }

  static RegisterNode registration(String peer, String name, int knownLogic) {
    return Registration.of(new PeerId(peer), member(name), knownLogic);
  }

  KnownCluster cluster() {
    return mirror.cluster();
  }

  int level(int partition) {
    return levels.getOrDefault(new PartitionId(partition), 0);
  }

  /** What an operator or a node asks, and the catalogue answers at once. */
  Reply apply(Command command) {
    long now = wallMillis();
    AppliedEntry applied = runner.run(new Entry(new EntryTime(now, now), List.of(command)));
    mirror.entryApplied(applied);
    return applied.replies().getFirst();
  }

  @Override
  public CompletableFuture<Reply> send(PartitionId partition, Command command) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    later(
        answer,
        () -> {
          if (replicas.leader(partition) == null) {
            throw RaftFailure.notLeader(null);
          }
          if (partition.isCatalogue()) {
            return apply(command);
          }
          levels.merge(partition, ((Command.AdvanceLogic) command).level(), Math::max);
          return new Reply.Done();
        });
    return answer;
  }

  /** Does it soon, or refuses, or does it and loses the answer. */
  <T> void later(CompletableFuture<T> answer, Supplier<T> work) {
    work(answer, () -> true, work);
  }

  /** The same for work that begins, goes on for a while, and then is over. */
  <T> void work(CompletableFuture<T> answer, BooleanSupplier goesOn, Supplier<T> work) {
    jobs.add(
        new Job(() -> {
          if (random.nextInt(3) == 0) {
            return false;
          }
          try {
            if (random.nextInt(100) < lostPercent) {
              throw RaftFailure.unavailable("refused by chance");
            }
            if (!goesOn.getAsBoolean()) {
              return false;
            }
            T done = work.get();
            if (random.nextInt(100) < lostPercent) {
              throw RaftFailure.unknown("lost by chance");
            }
            answer.complete(done);
          } catch (RaftFailure failure) {
            answer.completeExceptionally(failure);
          }
          return true;
        }));
  }

  /** A moment passes. */
  void tick() {
    ticks++;
    replicas.elect();
    List<Job> now = jobs;
    jobs = new ArrayList<>();
    Collections.shuffle(now, random);
    for (Job job : now) {
      if (!job.isOver().getAsBoolean()) {
        jobs.add(job);
      }
    }
    if (random.nextInt(100) < crashPercent) {
      // Nobody tells the old one's work to end.
      controller = begin();
    }
    if (again || ticks % TICKS_PER_ROUND == 0) {
      again = false;
      controller.round();
    }
  }

  void pass(long millis) {
    for (long passed = 0; passed < millis; passed += TICK_MILLIS) {
      tick();
    }
  }

  /** Time goes by until it is so. */
  void await(String what, BooleanSupplier condition) {
    int limit = 100_000;
    while (!condition.getAsBoolean()) {
      tick();
      assertThat(--limit).as("%s: %s", what, this).isPositive();
    }
  }

  @Override
  public long wallMillis() {
    return 1_000 + ticks * TICK_MILLIS;
  }

  @Override
  public long monotonicNanos() {
    return TimeUnit.MILLISECONDS.toNanos(wallMillis());
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("after " + wallMillis() + " ms");
    cluster()
        .membership()
        .nodes()
        .forEach(
            node -> text.append(' ').append(node.peer().text()).append('=').append(node.state()));
    cluster().membership().placements().forEach(placement -> text.append('\n').append(placement));
    return text.append('\n').append(replicas).toString().replaceAll("PeerId\\[text=(.*?)]", "$1");
  }
}
