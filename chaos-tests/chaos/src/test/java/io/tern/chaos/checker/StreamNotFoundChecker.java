package io.tern.chaos.checker;

import io.tern.chaos.history.History;
import io.tern.chaos.history.Operation;

/**
 * No call is told that its stream or shard does not exist: KCL and Flink would stop reading for
 * good. The workloads delete no stream, and name only shards that a node has named before.
 */
public final class StreamNotFoundChecker implements Checker {
  @Override
  public String name() {
    return "stream-not-found";
  }

  @Override
  public Verdict check(History history) {
    Findings findings = new Findings();
    for (Operation operation : history.operations()) {
      if (StreamView.isAboutStream(operation)) {
        findings.checked();
        if (String.valueOf(operation.error()).contains("ResourceNotFound")) {
          findings.violation(
              "operation %d at %s, %s: %s"
                  .formatted(
                      operation.id(), operation.node(), operation.call(), operation.error()));
        }
      }
    }
    return findings.verdict(this);
  }
}
