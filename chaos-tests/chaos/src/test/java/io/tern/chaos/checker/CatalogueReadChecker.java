package io.tern.chaos.checker;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The description of each rule is a linearizable register. Values are unique, so no search is
 * needed: a history is linearizable unless a value is read without or before its write, or each of
 * two values must precede the other. The workload reads a rule only after it was created.
 */
public final class CatalogueReadChecker implements Checker {
  /**
   * Of a write and the reads of its value, the one that ended first and the one that began last.
   */
  private record Version(Operation write, Operation first, Operation last) {
    Version with(Operation read) {
      return new Version(
          write,
          read.endedNanos() < Times.latestEffect(first) ? read : first,
          read.invokedNanos() > last.invokedNanos() ? read : last);
    }

    boolean precedes(Version other) {
      return write.call().target().equals(other.write.call().target())
          && Times.latestEffect(first) < other.last.invokedNanos();
    }
  }

  @Override
  public String name() {
    return "catalogue-reads";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    Map<Call, Version> versions = new LinkedHashMap<>();
    for (Operation write : history.operations()) {
      if (write.call() instanceof Call.PutRule && write.mayHaveHappened()) {
        versions.put(write.call(), new Version(write, write, write));
      }
    }
    for (Operation read : history.operations()) {
      if (read.call() instanceof Call.DescribeRule(String rule)
          && read.answer() instanceof Answer.Value answer) {
        findings.checked();
        String value = answer.value();
        Version version = value == null ? null : versions.get(new Call.PutRule(rule, value));
        if (version == null || read.endedNanos() < version.write().invokedNanos()) {
          findings.violation(describe(read) + ", which nobody had written");
        } else {
          versions.put(version.write().call(), version.with(read));
        }
      }
    }
    findCycles(List.copyOf(versions.values()), findings);
    return findings.verdict(this);
  }

  private static void findCycles(List<Version> versions, Findings findings) {
    for (int i = 0; i < versions.size(); i++) {
      Version one = versions.get(i);
      versions.subList(i + 1, versions.size()).stream()
          .filter(other -> one.precedes(other) && other.precedes(one))
          .findFirst()
          .ifPresent(other ->
              findings.violation(
                  "%s after %s, but %s after %s"
                      .formatted(
                          describe(other.last()),
                          describe(one.first()),
                          describe(one.last()),
                          describe(other.first()))));
    }
  }

  private static String describe(Operation operation) {
    String what =
        operation.call() instanceof Call.PutRule put
            ? "wrote " + put.description()
            : "read " + ((Answer.Value) operation.answer()).value();
    return "operation %d at %s %s".formatted(operation.id(), operation.node(), what);
  }
}
