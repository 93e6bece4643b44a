package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reads and conditional writes of each lease are linearizable, so two contenders never both
 * win. A history is linearizable if that of each item is; see {@link LeaseVersions} for one item.
 */
public final class ConditionalWriteChecker implements Checker {
  @Override
  public String name() {
    return "conditional-writes";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    Map<String, List<Operation>> byLease = new TreeMap<>();
    for (Operation operation : history.operations()) {
      String key =
          switch (operation.call()) {
            case Call.ReadLease read -> read.key();
            case Call.TakeLease take -> take.key();
            default -> null;
          };
      if (key != null) {
        findings.checked();
        byLease
            .computeIfAbsent(key + " of " + operation.call().target(), _ -> new ArrayList<>())
            .add(operation);
      }
    }
    byLease.forEach((lease, operations) -> new LeaseVersions(lease, findings).check(operations));
    return findings.verdict(this);
  }
}
