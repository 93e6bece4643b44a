package io.tern.command.queue;

import io.tern.support.Backoff;
import io.tern.support.rpc.Failures;
import java.util.function.Supplier;

/** Lets a long run of sends or receives slow down at a rate limit, as the SDKs do. */
final class Throttling {
  private static final Backoff BACKOFF = new Backoff(200, 2_000);
  private static final int ATTEMPTS = 6;

  private Throttling() {}

  /** A throttled call has changed nothing. The last refusal is thrown after five seconds. */
  static <T> T retry(Supplier<T> call) {
    return BACKOFF.retry(
        ATTEMPTS, refusal -> Failures.code(refusal).orElse("").equals("RequestThrottled"), call);
  }
}
