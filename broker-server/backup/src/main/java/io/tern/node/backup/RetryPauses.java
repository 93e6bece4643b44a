package io.tern.node.backup;

import java.io.IOException;

/** Waits before something is tried again. For this package. */
final class RetryPauses {
  private static final long LONGEST_MILLIS = 5_000;
  private static final long FIRST_MILLIS = 500;

  private RetryPauses() {}

  /** Longer after each failure in a row. */
  static void after(int attempt) throws IOException {
    try {
      Thread.sleep(Math.min(LONGEST_MILLIS, attempt * FIRST_MILLIS));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }
}
