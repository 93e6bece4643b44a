package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * For each connector, accepted = delivered + waiting + filtered + failed + discarded, and each of
 * these counts is what the workload found in the destinations.
 */
public final class AccountingChecker implements Checker {
  @Override
  public String name() {
    return "accounting";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    Map<String, Long> sums = new TreeMap<>();
    for (Operation operation : history.operations()) {
      if (operation.call()
          instanceof Call.Counted(String target, String state, long counted, long found)) {
        findings.checked();
        sums.merge(target, counted, Long::sum);
        if (found >= 0 && found != counted) {
          findings.violation(
              "%s counts %d as %s, but %d are".formatted(target, counted, state, found));
        }
      }
    }
    sums.forEach((target, sum) -> {
      List<Operation> sent =
          history.operations().stream()
              .filter(each ->
                  each.call() instanceof Call.Submit submit && submit.target().equals(target))
              .filter(Operation::mayHaveHappened)
              .toList();
      long acknowledged = sent.stream().filter(Operation::isOk).count();
      if (sum < acknowledged || sum > sent.size()) {
        findings.violation(
            "%s accounts for %d records, but accepted %d to %d"
                .formatted(target, sum, acknowledged, sent.size()));
      }
    });
    return findings.verdict(this);
  }
}
