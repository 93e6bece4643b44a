package io.tern.chaos.run;

import io.tern.chaos.mutation.Mutation;
import io.tern.chaos.nemesis.LyingDisks;
import io.tern.chaos.nemesis.Nemeses;
import io.tern.chaos.nemesis.Nemesis;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bug, the faults that bring it to light, and the checkers of which one must find it.
 *
 * @param mutation empty when it is the disks that are mutated
 */
record PlantedBug(
    String name,
    Optional<Mutation> mutation,
    List<String> workloads,
    List<Step> steps,
    Set<String> checkers,
    List<String> nodeFlags) {
  private static final int OPERATIONS_PER_SECOND = 120;

  PlantedBug(
      String name,
      Optional<Mutation> mutation,
      List<String> workloads,
      List<Step> steps,
      Set<String> checkers) {
    this(name, mutation, workloads, steps, checkers, List.of());
  }

  RunPlan plan() {
    return new RunPlan("mutation-" + name, 1, steps, workloads, OPERATIONS_PER_SECOND);
  }

  static List<PlantedBug> all() {
    return Stream.of(
            ofQueuesAndTopics(), ofStreams(), ofLeaseTables(), ofConnectors(), ofReplication())
        .flatMap(List::stream)
        .toList();
  }

  private static List<PlantedBug> ofQueuesAndTopics() {
    return List.of(
        new PlantedBug(
            "fsync-off",
            Optional.empty(),
            List.of("standard", "fifo"),
            List.of(new Step(List.of(new LyingDisks()), 500, 2_000)),
            Set.of("no-loss")),
        new PlantedBug(
            "deduplication-not-in-checkpoints",
            Optional.of(Mutation.DEDUPLICATION_NOT_IN_CHECKPOINTS),
            List.of("standard", "fifo"),
            List.of(
                // Long enough that every partition has made a checkpoint after its first sends.
                new Step(List.of(), 20_000, 0),
                new Step(List.of(nemesis("kill-all")), 2_000, 10_000)),
            Set.of("deduplication", "nothing-invented")),
        new PlantedBug(
            "inbox-without-numbers",
            Optional.of(Mutation.INBOX_WITHOUT_NUMBERS),
            List.of("fan-out", "fifo-topic", "dead-letter"),
            List.of(
                new Step(List.of(), 5_000, 0),
                // Whoever leads the topic's home is among them.
                new Step(List.of(nemesis("kill-all")), 2_000, 4_000)),
            Set.of("fan-out")),
        new PlantedBug(
            "closed-parts-cleared",
            Optional.of(Mutation.CLOSED_PARTS_CLEARED),
            List.of("standard", "delays"),
            List.of(new Step(List.of(), 20_000, 0)),
            Set.of("no-loss")),
        new PlantedBug(
            "broadcasts-reach-latecomers",
            Optional.of(Mutation.BROADCASTS_REACH_LATECOMERS),
            List.of("wide-topic"),
            List.of(new Step(List.of(), 10_000, 0)),
            Set.of("broadcasts")),
        new PlantedBug(
            "clock-not-clamped",
            Optional.of(Mutation.CLOCK_NOT_CLAMPED),
            List.of("standard", "visibility", "delays"),
            List.of(
                new Step(List.of(nemesis("clock-jump")), 5_000, 2_000),
                new Step(List.of(nemesis("clock-jump")), 5_000, 2_000)),
            Set.of("lease", "delay")));
  }

  private static List<PlantedBug> ofStreams() {
    return List.of(
        new PlantedBug(
            "fsync-off-for-streams",
            Optional.empty(),
            List.of("kinesis"),
            List.of(new Step(List.of(new LyingDisks()), 500, 2_000)),
            Set.of("stream-loss")),
        new PlantedBug(
            "closed-shards-end-early",
            Optional.of(Mutation.CLOSED_SHARDS_END_EARLY),
            List.of("kinesis"),
            List.of(new Step(List.of(), 10_000, 0)),
            Set.of("stream-lineage")));
  }

  private static List<PlantedBug> ofLeaseTables() {
    return List.of(
        new PlantedBug(
            "conditions-not-atomic",
            Optional.of(Mutation.CONDITIONS_NOT_ATOMIC),
            List.of("lease-table"),
            List.of(new Step(List.of(), 10_000, 0)),
            Set.of("conditional-writes")));
  }

  private static List<PlantedBug> ofConnectors() {
    return List.of(
        new PlantedBug(
            "emulated-errors-succeed",
            Optional.of(Mutation.EMULATED_ERRORS_SUCCEED),
            List.of("mappings"),
            List.of(new Step(List.of(), 10_000, 0)),
            Set.of("mappings")),
        new PlantedBug(
            "timers-fire-early",
            Optional.of(Mutation.TIMERS_FIRE_EARLY),
            List.of("events"),
            List.of(new Step(List.of(), 10_000, 0)),
            Set.of("occurrences")),
        new PlantedBug(
            "silent-expiry",
            Optional.of(Mutation.SILENT_EXPIRY),
            List.of("firehose"),
            List.of(new Step(List.of(nemesis("long-clock-jump")), 5_000, 2_000)),
            Set.of("accounting")));
  }

  private static List<PlantedBug> ofReplication() {
    return List.of(
        new PlantedBug(
            "stuck-leader-stays",
            Optional.of(Mutation.STUCK_LEADER_STAYS),
            List.of("catalogue"),
            List.of(new Step(List.of(nemesis("hung-disk")), 0, 0)),
            Set.of("availability")),
        new PlantedBug(
            "barrier-without-majority",
            Optional.of(Mutation.BARRIER_WITHOUT_MAJORITY),
            List.of("catalogue"),
            Collections.nCopies(4, new Step(List.of(nemesis("partition-twice")), 0, 1_000)),
            Set.of("catalogue-reads"),
            // As on busy nodes. A deposed leader then takes seconds to step down.
            List.of("--election-timeout-millis=4000", "--partitions=1")));
  }

  private static Nemesis nemesis(String name) {
    return Nemeses.all().stream().filter(n -> n.name().equals(name)).findFirst().orElseThrow();
  }
}
