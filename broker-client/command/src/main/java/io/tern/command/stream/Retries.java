package io.tern.command.stream;

import io.tern.definitions.setup.StreamLimits;
import io.tern.support.rpc.Failures;
import java.util.Set;
import java.util.function.Supplier;

/** Repeats calls that the cluster refuses for the moment, with growing pauses. */
final class Retries {
  private static final Set<String> TEMPORARY =
      Set.of("ProvisionedThroughputExceededException", "ServiceUnavailable", "InternalFailure");

  private Retries() {}

  /** The result of the call; its last refusal is thrown when the attempts are used up. */
  static <T> T call(Supplier<T> call) {
    return StreamLimits.BACKOFF.retry(
        StreamLimits.ATTEMPTS,
        refusal -> TEMPORARY.contains(Failures.code(refusal).orElse("")),
        call);
  }
}
