import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/**
 * The measured part of a peer's load. It prints a line when it opens and its figures when it
 * closes, so that loads.py can read the clocks.
 */
final class Window {
  private final Duration leadIn;
  private final Duration length;
  private final Queue<Long> sendMicros = new ConcurrentLinkedQueue<>();
  private final LongAdder messages = new LongAdder();
  private volatile boolean hasEnded;

  /** Both are in seconds. */
  Window(String leadIn, String length) {
    this.leadIn = seconds(leadIn);
    this.length = seconds(length);
  }

  private static Duration seconds(String text) {
    return Duration.ofMillis(Math.round(Double.parseDouble(text) * 1_000));
  }

  void sent(long beganNanos) {
    sendMicros.add((System.nanoTime() - beganNanos) / 1_000);
  }

  void acknowledged(int count) {
    messages.add(count);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  void measure(String mode) throws InterruptedException {
    Thread.sleep(leadIn);
    System.out.println("measuring");
    sendMicros.clear();
    messages.reset();
    long began = System.nanoTime();
    Thread.sleep(length);
    long count = messages.sum();
    List<Long> micros = new ArrayList<>(sendMicros);
    double seconds = (System.nanoTime() - began) / 1e9;
    hasEnded = true;
    if (count == 0 || micros.isEmpty()) {
      throw new IllegalStateException("No cycle ended in the measured window.");
    }
    micros.sort(null);
    System.out.printf(
        Locale.ROOT,
        "{\"mode\":\"%s\",\"msgs_per_s\":%.1f,\"send_us\":{\"p50\":%d,\"p99\":%d}}%n",
        mode,
        count / seconds,
        micros.get(micros.size() / 2),
        micros.get(micros.size() * 99 / 100));
  }
}
