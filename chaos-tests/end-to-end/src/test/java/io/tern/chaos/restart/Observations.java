package io.tern.chaos.restart;

import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** What clients see while nodes are restarted; written by {@link SdkLoad}, judged by the test. */
public final class Observations {
  private static final int CALLS_BETWEEN = 100;

  private record First(String messageId, long atNanos) {}

  private final long startNanos = System.nanoTime();
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final Map<String, First> received = new ConcurrentHashMap<>();
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();
  private final Queue<String> failedCalls = new ConcurrentLinkedQueue<>();
  private final Queue<String> repetitions = new ConcurrentLinkedQueue<>();
  private final Queue<String> retries = new ConcurrentLinkedQueue<>();
  private final Queue<String> disorder = new ConcurrentLinkedQueue<>();
  private final Map<String, Integer> lastOfGroup = new ConcurrentHashMap<>();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong longestMillis = new AtomicLong();

  /** Records a retry with its time of day, by which its cause can be found in the nodes' logs. */
  void retried(String operation, String outcome) {
    retries.add("%.1f s (%s): %s after %s".formatted(seconds(), Instant.now(), operation, outcome));
  }

  /** A call ended well. */
  void done(long beganNanos) {
    calls.incrementAndGet();
    longestMillis.accumulateAndGet(millisSince(beganNanos), Math::max);
  }

  void failed(String call, Exception failure) {
    failedCalls.add("%.1f s: %s: %s".formatted(seconds(), call, failure));
  }

  void sent(String body) {
    sent.add(body);
  }

  void received(String body, String messageId) {
    First first = received.putIfAbsent(body, new First(messageId, System.nanoTime()));
    if (first != null) {
      String kind = first.messageId().equals(messageId) ? "delivered again" : "stored twice";
      repetitions.add(
          "%.1f s: %s %s, %d ms after the first time"
              .formatted(seconds(), body, kind, millisSince(first.atNanos())));
    }
  }

  /** Messages of a group are numbered from 0. */
  void receivedInGroup(String group, int number) {
    Integer last = lastOfGroup.put(group, number);
    if (number != (last == null ? 0 : last + 1)) {
      disorder.add("%.1f s: %s: %d after %s".formatted(seconds(), group, number, last));
    }
  }

  void deleted(String body) {
    deleted.add(body);
  }

  List<String> failedCalls() {
    return List.copyOf(failedCalls);
  }

  List<String> repetitions() {
    return List.copyOf(repetitions);
  }

  List<String> disorder() {
    return List.copyOf(disorder);
  }

  /** Sent and acknowledged, and not yet received and deleted. */
  Collection<String> missing() {
    Set<String> missing = new TreeSet<>(sent);
    missing.removeAll(deleted);
    return missing;
  }

  /** Waits until clients have had some more successful calls. */
  public void awaitCalls() {
    long before = calls.get();
    await("clients go on").until(() -> calls.get() > before + CALLS_BETWEEN);
  }

  String summary() {
    return "%d messages, %d calls, the longest send or delete %d ms, %d retries by the SDK %s"
        .formatted(sent.size(), calls.get(), longestMillis.get(), retries.size(), retries);
  }

  private double seconds() {
    return millisSince(startNanos) / 1_000.0;
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
