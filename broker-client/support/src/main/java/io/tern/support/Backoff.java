package io.tern.support;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The pauses between retries. They double from the first to the longest, and each is shortened by
 * up to 15 %, so that callers that failed together do not retry together.
 */
public record Backoff(long firstMillis, long longestMillis) {
  private static final double JITTER = 0.15;

  /** The pause after that many failures in a row, counted from 1. */
  public long millis(int failures) {
    return millis(failures, ThreadLocalRandom.current().nextLong());
  }

  /** The same with a jitter that the seed decides, for code that the simulator replays. */
  public long millis(int failures, long seed) {
    long millis = Math.min(longestMillis, firstMillis << Math.clamp(failures - 1L, 0, 30));
    double chance = (((31 * seed + failures) * 0x9E37_79B9_7F4A_7C15L) >>> 11) * 0x1p-53;
    return millis - (long) (millis * JITTER * chance);
  }

  /** Repeats a call while a node refuses it for the moment. It throws the last refusal. */
  public <T> T retry(
      int attempts, Predicate<StatusRuntimeException> isTemporary, Supplier<T> call) {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.get();
      } catch (StatusRuntimeException refusal) {
        if (attempt >= attempts || !isTemporary.test(refusal)) {
          throw refusal;
        }
      }
      Pause.forMillis(millis(attempt));
    }
  }
}
