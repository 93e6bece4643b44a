package io.tern.chaos.checker;

import io.tern.chaos.history.Call;
import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Every acknowledged message or record of a mapping's source is processed by its function or
 * reaches its failure destination. The function gets nothing that was not sent, and gets the items
 * of a FIFO group or a partition key only after the earlier ones are done, or together with them.
 */
public final class MappingChecker implements Checker {
  @Override
  public String name() {
    return "mappings";
  }

  @Override
  public Verdict check(History history) {
    Items items = new Items(history);
    Findings findings = new Findings();
    for (Operation operation : history.operations()) {
      if (operation.call() instanceof Call.Submit submit && operation.isOk()) {
        findings.checked();
        if (!items.processedNanos.containsKey(submit.body())
            && !items.givenUp.contains(submit.body())) {
          findings.violation(
              "%s of %s (operation %d) is neither processed nor in the failure destination"
                  .formatted(submit.body(), submit.target(), operation.id()));
        }
      } else if (operation.call() instanceof Call.Invoke invoke) {
        findings.checked();
        checkCall(operation, invoke, items, findings);
      }
    }
    if (!items.sent.isEmpty()) {
      findings.figure("processed", items.processedNanos.size());
      findings.figure("given-up", items.givenUp.size());
    }
    return findings.verdict(this);
  }

  private static void checkCall(
      Operation call, Call.Invoke invoke, Items items, Findings findings) {
    Set<String> before = new HashSet<>();
    for (String body : invoke.bodies()) {
      Operation sent = items.sent.get(body);
      if (sent == null || !sent.call().target().equals(invoke.target())) {
        findings.violation(
            "operation %d has %s, which was not sent to %s"
                .formatted(call.id(), body, invoke.target()));
        continue;
      }
      items.acknowledgedBefore(sent).stream()
          .filter(earlier -> !before.contains(earlier) && !items.givenUp.contains(earlier))
          .filter(earlier -> !items.isProcessedAt(earlier, call.invokedNanos()))
          .findFirst()
          .ifPresent(earlier ->
              findings.violation(
                  "operation %d has %s of %s before %s is done"
                      .formatted(call.id(), body, invoke.target(), earlier)));
      before.add(body);
    }
  }

  /** What the history says of each item, by its body. */
  private static final class Items {
    final Map<String, Operation> sent = new HashMap<>();
    final Map<String, Long> processedNanos = new HashMap<>();
    final Set<String> givenUp = new HashSet<>();
    private final Map<String, List<Operation>> acknowledgedByGroup = new HashMap<>();

    Items(History history) {
      for (Operation operation : history.operations()) {
        if (operation.call() instanceof Call.Submit submit && operation.mayHaveHappened()) {
          sent.put(submit.body(), operation);
          if (operation.isOk() && submit.group() != null) {
            acknowledgedByGroup
                .computeIfAbsent(group(operation), _ -> new ArrayList<>())
                .add(operation);
          }
        } else if (operation.call() instanceof Call.Invoke invoke) {
          invoke
              .processed()
              .forEach(body -> processedNanos.putIfAbsent(body, operation.invokedNanos()));
        } else if (operation.call() instanceof Call.GivenUp found) {
          givenUp.addAll(found.bodies());
        }
      }
    }

    boolean isProcessedAt(String body, long nanos) {
      Long processed = processedNanos.get(body);
      return processed != null && processed < nanos;
    }

    /** The items of its group that certainly come before it. */
    List<String> acknowledgedBefore(Operation submit) {
      return acknowledgedByGroup.getOrDefault(group(submit), List.of()).stream()
          .filter(earlier -> earlier.endedNanos() < submit.invokedNanos())
          .map(earlier -> ((Call.Submit) earlier.call()).body())
          .toList();
    }

    private static String group(Operation submit) {
      return submit.call().target() + " " + ((Call.Submit) submit.call()).group();
    }
  }
}
