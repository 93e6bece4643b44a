package io.tern.chaos.checker;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the operations on one lease are linearizable. It needs no search, because each
 * write adds one to the counter that it expects, which fixes the order of the versions. They are
 * linearizable exactly if each version has one writer, and the versions can be given ascending
 * times within the bounds that the operations set.
 */
final class LeaseVersions {
  private static final String CONDITION_FAILED = "ConditionalCheckFailedException";

  /** What the history says about the version with one counter. */
  private static final class Version {
    /** The writes that created it, or may have. */
    final List<Operation> writes = new ArrayList<>();

    final List<Operation> reads = new ArrayList<>();

    /** Writes that expected the previous version and failed, so this one existed by their end. */
    final List<Operation> losers = new ArrayList<>();
  }

  private final String lease;
  private final Findings findings;
  private final NavigableMap<Long, Version> versions = new TreeMap<>();

  LeaseVersions(String lease, Findings findings) {
    this.lease = lease;
    this.findings = findings;
  }

  void check(List<Operation> operations) {
    operations.forEach(this::add);
    // Of the operations that precede the current version, the one that began last.
    Operation latest = null;
    for (long counter : versions.keySet()) {
      Version version = version(counter);
      Operation proof = firstProof(version);
      if (counter > 0 && proof != null) {
        latest = later(latest, writer(counter, version, proof));
        if (latest != null && latest.invokedNanos() > proof.endedNanos()) {
          violation(
              "%s shows that counter %d was reached, but only after its end began %s"
                  .formatted(describe(proof), counter, describe(latest)));
        }
      }
      for (Operation read : version.reads) {
        latest = later(latest, read);
      }
    }
  }

  private void add(Operation operation) {
    String error = String.valueOf(operation.error());
    if (error.contains("ResourceNotFound")) {
      violation(describe(operation) + " did not find the table");
    } else if (operation.answer() instanceof Answer.Lease found) {
      version(found.counter()).reads.add(operation);
      if (found.counter() == 0 && found.owner() != null) {
        violation(describe(operation) + " shows an owner without a counter");
      }
    } else if (operation.call() instanceof Call.TakeLease take) {
      if (operation.mayHaveHappened()) {
        version(take.counter() + 1).writes.add(operation);
      } else if (error.contains(CONDITION_FAILED)) {
        version(take.counter() + 1).losers.add(operation);
      }
    }
  }

  /** The first operation to end that shows that the version existed; null if it may never have. */
  private static @Nullable Operation firstProof(Version version) {
    return Stream.of(winners(version), version.reads, version.losers)
        .flatMap(List::stream)
        .min(Comparator.comparingLong(Operation::endedNanos))
        .orElse(null);
  }

  /**
   * The write that created a version. If none was acknowledged, it is one with an unknown outcome.
   * Those have no end, so the first that fits allows whatever a later one would.
   */
  private @Nullable Operation writer(long counter, Version version, Operation proof) {
    List<Operation> winners = winners(version);
    if (winners.size() > 1) {
      violation(
          "%s and %s both won".formatted(describe(winners.getFirst()), describe(winners.get(1))));
      return winners.getFirst();
    }
    List<Operation> candidates = winners.isEmpty() ? version.writes : winners;
    Operation writer =
        candidates.stream()
            .filter(write -> version.reads.isEmpty() || agree(write, version.reads.getFirst()))
            .min(Comparator.comparingLong(Operation::invokedNanos))
            .orElse(winners.isEmpty() ? null : winners.getFirst());
    if (writer == null) {
      violation(
          "%s needs a write that set counter %d, but none can have"
              .formatted(
                  describe(version.reads.isEmpty() ? proof : version.reads.getFirst()), counter));
      return null;
    }
    version.reads.stream()
        .filter(read -> !agree(writer, read))
        .findFirst()
        .ifPresent(read ->
            violation(
                "%s won, but another owner is in %s".formatted(describe(writer), describe(read))));
    return writer;
  }

  private static List<Operation> winners(Version version) {
    return version.writes.stream().filter(Operation::isOk).toList();
  }

  private static boolean agree(Operation write, Operation read) {
    return write.call() instanceof Call.TakeLease take
        && read.answer() instanceof Answer.Lease found
        && Objects.equals(take.owner(), found.owner());
  }

  private static @Nullable Operation later(@Nullable Operation one, @Nullable Operation other) {
    return one == null || (other != null && other.invokedNanos() > one.invokedNanos())
        ? other
        : one;
  }

  private Version version(long counter) {
    return versions.computeIfAbsent(counter, _ -> new Version());
  }

  private void violation(String text) {
    findings.violation(lease + ": " + text);
  }

  private static String describe(Operation operation) {
    String what =
        operation.call() instanceof Call.TakeLease take
            ? "%s write of %s at counter %d"
                .formatted(
                    operation.outcome() == Outcome.FAIL ? "a failed" : "a",
                    take.owner(),
                    take.counter())
            : operation.answer() instanceof Answer.Lease found
                ? "a read of counter %d and owner %s".formatted(found.counter(), found.owner())
                : "a read";
    return "operation %d at %s (%s)".formatted(operation.id(), operation.node(), what);
  }
}
