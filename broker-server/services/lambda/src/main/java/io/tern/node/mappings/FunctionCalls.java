package io.tern.node.mappings;

import io.tern.node.outbound.FunctionResult;
import io.tern.state.Bytes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Calls the functions of mappings, judges their responses and counts them. It blocks. */
public record FunctionCalls(Client client, MappingCounts counts) {
  /** As {@link io.tern.node.outbound.FunctionClient#invoke}. */
  @FunctionalInterface
  public interface Client {
    CompletableFuture<FunctionResult> invoke(
        String function, Bytes payload, String requestId, long timeoutMillis);
  }

  CallOutcome call(Mapping mapping, List<EventRecord> records, String requestId, long timeoutMillis)
      throws InterruptedException {
    Set<String> ids = records.stream().map(EventRecord::id).collect(Collectors.toSet());
    FunctionResult result =
        await(
            client.invoke(
                mapping.function(), EventRecord.payload(records), requestId, timeoutMillis));
    CallOutcome outcome = CallOutcome.of(result, ids, mapping.reportsItemFailures());
    if (outcome.lackedRoom()) {
      return outcome;
    }
    counts.add(mapping, MappingMetric.CALLS, 1);
    counts.add(mapping, MappingMetric.FAILED_CALLS, outcome.failed().isEmpty() ? 0 : 1);
    counts.cloudWatch().called(mapping, records.size(), outcome);
    return outcome;
  }

  /** The problem of a call, which is not empty, as the mapping's last error. */
  static String sentence(String problem) {
    return Character.toUpperCase(problem.charAt(0)) + problem.substring(1);
  }

  /** Waits for the future. An interrupt cancels it, and its failure is thrown unchecked. */
  static <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException failed) {
      throw new CompletionException(failed.getCause());
    } finally {
      future.cancel(false);
    }
  }
}
