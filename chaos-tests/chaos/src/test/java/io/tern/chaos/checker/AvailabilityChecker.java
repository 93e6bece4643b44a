package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * While a connected majority is healthy, each of its nodes accepts writes for every partition. Only
 * a hang is a violation: pauses depend on the machine, and are only measured.
 */
public final class AvailabilityChecker implements Checker {
  /**
   * Several times the slowest failover, but less than the minute after which a stuck node exits.
   */
  private static final long BOUND_NANOS = 40 * Times.SECOND;

  /** With fewer attempts, it may have been the test itself that stood still. */
  private static final int LEAST_ATTEMPTS = 4;

  @Override
  public String name() {
    return "availability";
  }

  @Override
  public Verdict check(History history) {
    Map<String, List<Operation>> series = new LinkedHashMap<>();
    for (Operation operation : history.operations()) {
      if (operation.call() instanceof Call.Probe(String target, String period)) {
        series
            .computeIfAbsent(
                "%s through %s %s".formatted(target, operation.node(), period),
                _ -> new ArrayList<>())
            .add(operation);
      }
    }
    Findings findings = new Findings();
    series.forEach((what, attempts) -> {
      findings.checked();
      Operation last = attempts.getLast();
      if (isOutage(attempts)) {
        findings.violation(
            "%s was unavailable for %d ms; the last of %d attempts was operation %d: %s"
                .formatted(what, spanMillis(attempts), attempts.size(), last.id(), last.error()));
      } else if (attempts.stream().noneMatch(Operation::isOk)) {
        findings.undecided(1);
      }
    });
    series.values().stream()
        .mapToLong(AvailabilityChecker::spanMillis)
        .max()
        .ifPresent(millis -> findings.figure("longest-wait-ms", millis));
    return findings.verdict(this);
  }

  /** Whether all attempts of one probe have failed, even one that began after the bound. */
  public static boolean isOutage(List<Operation> attempts) {
    return attempts.size() >= LEAST_ATTEMPTS
        && attempts.stream().noneMatch(Operation::isOk)
        && attempts.getLast().invokedNanos() - attempts.getFirst().invokedNanos() >= BOUND_NANOS;
  }

  private static long spanMillis(List<Operation> attempts) {
    return Times.millis(attempts.getLast().endedNanos() - attempts.getFirst().invokedNanos());
  }
}
