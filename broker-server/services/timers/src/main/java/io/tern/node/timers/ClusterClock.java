package io.tern.node.timers;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.readings.NodeReport;
import io.tern.proto.readings.ReadingsGrpc;
import io.tern.proto.readings.ReportQuestion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The time by which timers fire: this node's wall clock, as long as the other nodes agree with it.
 * A jump counts only after it has lasted. Any thread may call it.
 */
final class ClusterClock {
  private final WallClock clock;
  private final Supplier<List<CompletableFuture<Long>>> peers;
  private final AtomicBoolean isAsking = new AtomicBoolean();
  private boolean isSet;

  /** Wall time minus monotonic time, and the monotonic time when the clocks last agreed with it. */
  private long offsetMillis;

  private long agreedMillis;

  /**
   * @param peers asks each other node for its wall time
   */
  ClusterClock(WallClock clock, Supplier<List<CompletableFuture<Long>>> peers) {
    this.clock = clock;
    this.peers = peers;
  }

  static List<CompletableFuture<Long>> ask(PeerClient peers, KnownCluster cluster) {
    return cluster.membership().nodes().stream()
        .filter(node -> !node.state().isGone())
        .map(node -> node.peer().text())
        .filter(peers.known()::contains)
        .map(peer ->
            peers
                .<NodeReport>unary(
                    peer,
                    (channel, answer) ->
                        ReadingsGrpc.newStub(channel)
                            .withDeadlineAfter(2, TimeUnit.SECONDS)
                            .readClock(ReportQuestion.getDefaultInstance(), answer))
                .thenApply(NodeReport::getWallMillis))
        .toList();
  }

  /** False until another node has answered, if there is one. */
  synchronized boolean isSet() {
    return isSet;
  }

  synchronized long millis() {
    long wallMillis = clock.wallMillis();
    long expectedMillis = steadyMillis() + offsetMillis;
    return !isSet || agree(wallMillis, expectedMillis) ? wallMillis : expectedMillis;
  }

  /** Compares the clocks in the background. */
  void compare() {
    if (isAsking.getAndSet(true)) {
      return;
    }
    long askedMillis = steadyMillis();
    long own = clock.wallMillis() - askedMillis;
    List<CompletableFuture<Long>> offsets =
        peers.get().stream()
            .map(answer ->
                answer.thenApply(wallMillis -> {
                  // The other node has read its clock at some time between question and answer.
                  long least = wallMillis - steadyMillis();
                  return agree(own, Math.clamp(own, least, wallMillis - askedMillis)) ? own : least;
                }))
            .toList();
    var _ =
        CompletableFuture.allOf(offsets.toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) -> {
              List<Long> known =
                  Stream.concat(
                          Stream.of(own),
                          offsets.stream()
                              .filter(each -> !each.isCompletedExceptionally())
                              .map(CompletableFuture::join))
                      .sorted()
                      .toList();
              if (known.size() > 1 || offsets.isEmpty()) {
                // Of two clocks the earlier one wins, because late is better than early.
                adopt(known.get((known.size() - 1) / 2));
              }
              isAsking.set(false);
            });
  }

  private synchronized void adopt(long medianMillis) {
    if (!isSet
        || agree(medianMillis, offsetMillis)
        || steadyMillis() - agreedMillis >= TimerLimits.CLOCK_JUMP_MILLIS) {
      isSet = true;
      offsetMillis = medianMillis;
      agreedMillis = steadyMillis();
    }
  }

  private static boolean agree(long oneMillis, long otherMillis) {
    return Math.abs(oneMillis - otherMillis) <= TimerLimits.CLOCK_TOLERANCE_MILLIS;
  }

  private long steadyMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }
}
