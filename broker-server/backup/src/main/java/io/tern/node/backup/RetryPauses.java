package io.tern.node.backup;

import io.tern.support.Backoff;
import java.io.IOException;

/** Waits before something is tried again. For this package. */
final class RetryPauses {
  private static final Backoff BACKOFF = new Backoff(500, 5_000);

  private RetryPauses() {}

  /** Longer after each failure in a row. */
  static void after(int attempt) throws IOException {
    try {
      Thread.sleep(BACKOFF.millis(attempt));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopping);
    }
  }
}
