package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An occurrence or an event becomes one message at most, and a schedule does not fire early. {@link
 * MappingChecker} finds those that are lost or invented.
 */
public final class OccurrenceChecker implements Checker {
  public static final String WORKLOAD = "events";
  public static final String SCHEDULES = "schedules";

  /** Events reach this queue through a topic, and therefore at least once. */
  public static final String THROUGH_TOPIC = "topic";

  /** Every schedule is due at least so long after its call began. */
  public static final int DELAY_SECONDS = 3;

  /** Nodes take this long to give up a wrong time that all of them had. */
  private static final long SETTLING = 45 * Times.SECOND;

  @Override
  public String name() {
    return "occurrences";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    Map<String, Long> dueNanos = new HashMap<>();
    Set<String> arrived = new HashSet<>();
    List<Operation> own =
        history.operations().stream()
            .filter(each -> each.call().target().startsWith(WORKLOAD))
            .toList();
    for (Operation each : own) {
      if (each.call() instanceof Call.Submit submit && submit.target().contains(SCHEDULES)) {
        dueNanos.put(submit.body(), each.invokedNanos() + DELAY_SECONDS * Times.SECOND);
      }
    }
    for (Operation each : own) {
      for (String body :
          each.call() instanceof Call.Invoke arrival ? arrival.bodies() : List.<String>of()) {
        findings.checked();
        if (!arrived.add(body) && !each.call().target().contains(THROUGH_TOPIC)) {
          findings.violation(body + " is in two messages");
        }
        if (each.endedNanos() < dueNanos.getOrDefault(body, Long.MIN_VALUE)
            && !allClocksMayBeWrong(history, each.endedNanos())) {
          findings.violation(body + " came early");
        }
      }
    }
    return findings.verdict(this);
  }

  private static boolean allClocksMayBeWrong(History history, long nanos) {
    return history.faults().stream()
        .anyMatch(fault ->
            fault.nemesis().matches(".*clock.*|long-outage")
                && fault.injectedNanos() <= nanos
                && nanos - SETTLING <= fault.healedNanos());
  }
}
