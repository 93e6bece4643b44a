package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/** Counts what a {@link PushGateway} gets, with one bit for each message and device. */
final class PushLedger implements PushGateway.Handler {
  private static final Duration STALLED = Duration.ofMinutes(3);

  private final Map<Integer, Tally> tallies = new HashMap<>();
  private final Map<Integer, CompletableFuture<Void>> textMessages = new HashMap<>();
  private IntPredicate refused = _ -> false;
  private int answered = Integer.MAX_VALUE;
  private CompletableFuture<Boolean> heldAnswer = new CompletableFuture<>();

  /** The deliveries of one message. */
  private static final class Tally {
    final BitSet accepted = new BitSet();
    final BitSet refused = new BitSet();
    int reached;
    int duplicates;
    int highestRetried = -1;
  }

  @Override
  public synchronized CompletableFuture<Boolean> accepts(int message, int device) {
    if (device == PushGateway.PHONE) {
      textMessage(message).complete(null);
      return CompletableFuture.completedFuture(true);
    }
    Tally tally = tally(message);
    if (refused.test(message)) {
      if (tally.refused.get(device)) {
        tally.highestRetried = Math.max(tally.highestRetried, device);
      }
      tally.refused.set(device);
      return CompletableFuture.completedFuture(false);
    }
    if (tally.accepted.get(device)) {
      tally.duplicates++;
    } else {
      tally.accepted.set(device);
      tally.reached++;
    }
    return tally.reached > answered ? heldAnswer : CompletableFuture.completedFuture(true);
  }

  /** From now on the gateway is down for these messages, and up for all others. */
  synchronized void refuse(IntPredicate messages) {
    refused = messages;
  }

  /** Sends the answers that were held back, and holds back those beyond that many devices. */
  synchronized void answerUpTo(int devices) {
    answered = devices;
    heldAnswer.complete(true);
    heldAnswer = new CompletableFuture<>();
  }

  /** Completes when that message has arrived for a phone. */
  synchronized CompletableFuture<Void> textMessage(int message) {
    return textMessages.computeIfAbsent(message, _ -> new CompletableFuture<>());
  }

  synchronized int reached(int message) {
    return tally(message).reached;
  }

  synchronized int duplicates(int message) {
    return tally(message).duplicates;
  }

  synchronized int refusedDevices(int message) {
    return tally(message).refused.cardinality();
  }

  /** The highest device that was refused more than once; -1 if there is none. */
  synchronized int highestRetried(int message) {
    return tally(message).highestRetried;
  }

  /** Waits until the message has reached that many devices, for as long as it makes progress. */
  void awaitReached(int message, int devices) {
    for (int seen = reached(message); seen < devices; seen = reached(message)) {
      int next = Math.min(devices, seen + 5_000);
      await("message " + message + " has reached " + next + " devices")
          .atMost(STALLED)
          .pollInterval(Duration.ofMillis(20))
          .until(() -> reached(message), count -> count >= next);
    }
  }

  /** The same, and requires that these are exactly the first devices. */
  void awaitExactly(int message, int devices) {
    awaitReached(message, devices);
    synchronized (this) {
      assertThat(tally(message).accepted.nextSetBit(devices))
          .as("a device that should not have got message %d", message)
          .isNegative();
    }
  }

  private Tally tally(int message) {
    return tallies.computeIfAbsent(message, _ -> new Tally());
  }
}
