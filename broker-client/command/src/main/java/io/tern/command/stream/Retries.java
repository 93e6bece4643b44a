package io.tern.command.stream;

import io.grpc.StatusRuntimeException;
import io.tern.definitions.setup.StreamLimits;
import io.tern.support.Pause;
import io.tern.support.rpc.Failures;
import java.util.Set;
import java.util.function.Supplier;

/** Repeats calls that the cluster refuses for the moment, with growing pauses. */
final class Retries {
  private static final Set<String> TEMPORARY =
      Set.of("ProvisionedThroughputExceededException", "ServiceUnavailable", "InternalFailure");

  private int failures;

  /** The result of the call; its last refusal is thrown when the attempts are used up. */
  <T> T call(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (StatusRuntimeException refusal) {
        if (!TEMPORARY.contains(Failures.code(refusal).orElse("")) || !pause()) {
          throw refusal;
        }
      }
    }
  }

  /** Waits before the next attempt; returns false if there is to be none. */
  boolean pause() {
    if (++failures >= StreamLimits.ATTEMPTS) {
      return false;
    }
    Pause.forMillis(
        Math.min(StreamLimits.RETRY_MILLIS, StreamLimits.FIRST_RETRY_MILLIS << (failures - 1)));
    return true;
  }
}
