package io.tern.node.raft.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.disk.FileTrees;
import io.tern.node.raft.random.Episodes.Kind;
import io.tern.node.raft.random.Episodes.Twist;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real Ratis and RocksDB through seeded faults (docs/design/testing.md). A seed repeats the
 * episodes, but not the schedule of the threads.
 */
@Tag("cluster")
class RandomRaftTest {

  private static final long FIRST_SEED = Long.getLong("tern.raft.seed", 1);
  private static final int SEEDS = Integer.getInteger("tern.raft.seeds", 3);
  private static final int PARALLEL = Integer.getInteger("tern.raft.parallel", 3);
  private static final long MINUTES = Long.getLong("tern.raft.minutes", 0);

  /** Fewer kinds of episode repeat a failure sooner: {@code -Dtern.raft.kinds=MEMBERS,HEALING}. */
  private static final List<Kind> KINDS =
      Optional.ofNullable(System.getProperty("tern.raft.kinds"))
          .map(names -> Stream.of(names.split(",")).map(Kind::valueOf).toList())
          .orElse(List.of(Kind.values()));

  /** No seed begins after so many have failed. */
  private static final int FAILURES = Integer.getInteger("tern.raft.failures", 1);

  /** Further seeds that may run for a rare path that the first ones have missed. */
  private static final int EXTRA_SEEDS = 12;

  private static final List<String> RARE_PATHS =
      List.of(
          DiskSteps.INSTALLATION,
          DiskSteps.TRUNCATION,
          Episodes.newLeaderDuring(Kind.INSTALLATION),
          Episodes.newLeaderDuring(Kind.TRUNCATION),
          Episodes.newLeaderDuring(Kind.HEALING));

  @TempDir Path folder;

  private final Coverage coverage = new Coverage();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong begun = new AtomicLong();
  private final long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(MINUTES);

  @Test
  void replicasStaySafeAndRecover() {
    try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL)) {
      for (int thread = 0; thread < PARALLEL; thread++) {
        threads.execute(this::runSeeds);
      }
    }
    System.out.println("Paths reached:\n" + coverage);
    assertThat(failures).isEmpty();
    assertThat(missedPaths()).isEmpty();
  }

  private void runSeeds() {
    for (long count = begun.getAndIncrement(); goesOn(count); count = begun.getAndIncrement()) {
      long seed = FIRST_SEED + count;
      try {
        run(seed);
        coverage.reached("seeds passed");
      } catch (Exception | AssertionError failure) {
        failures.add("seed " + seed + ": " + failure);
        System.out.println("Seed " + seed + " failed: " + failure);
      }
    }
  }

  private boolean goesOn(long count) {
    return failures.size() < FAILURES
        && (count < SEEDS
            || System.nanoTime() - endNanos < 0
            || (count < SEEDS + EXTRA_SEEDS && !missedPaths().isEmpty()));
  }

  private List<String> missedPaths() {
    return KINDS.size() < Kind.values().length
        ? List.of()
        : RARE_PATHS.stream().filter(path -> !coverage.has(path)).toList();
  }

  private void run(long seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Path data = folder.resolve(Long.toString(seed));
    try (FaultyCluster cluster = new FaultyCluster(data, "s" + seed + "n", coverage)) {
      try {
        cluster.found();
        Episodes episodes = new Episodes(cluster, random);
        for (var episode : deck(seed, random)) {
          episodes.run(episode.getKey(), episode.getValue());
        }
      } catch (Exception | AssertionError failure) {
        throw new AssertionError(failure + "; see " + report(seed, cluster, failure), failure);
      }
    }
    FileTrees.delete(data);
  }

  /** Three consecutive seeds give every kind every twist, and each seed adds two at random. */
  private static List<Map.Entry<Kind, Twist>> deck(long seed, Random random) {
    List<Twist> twists = List.of(Twist.values());
    List<Map.Entry<Kind, Twist>> deck = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      deck.add(Map.entry(kind, twists.get(Math.floorMod(seed + deck.size(), twists.size()))));
    }
    Stream.of(Kind.INSTALLATION, Kind.MEMBERS)
        .forEach(kind -> deck.add(Map.entry(kind, twists.get(random.nextInt(twists.size())))));
    deck.replaceAll(episode ->
        KINDS.contains(episode.getKey())
            ? episode
            : Map.entry(KINDS.get(random.nextInt(KINDS.size())), episode.getValue()));
    Collections.shuffle(deck, random);
    return deck;
  }

  private static Path report(long seed, FaultyCluster cluster, Throwable failure)
      throws IOException {
    cluster.peers.forEach(peer -> cluster.steps.note(peer.id() + " " + cluster.status(peer.id())));
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    cluster.steps.note(trace.toString());
    Path reports = Files.createDirectories(Path.of("target", "random-raft"));
    return Files.write(reports.resolve(seed + ".log"), cluster.steps.lines()).toAbsolutePath();
  }
}
