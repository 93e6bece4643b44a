package io.tern.node.testmode;

import io.tern.node.partition.PartitionRouter;
import io.tern.node.partition.TimedWork;
import io.tern.node.service.Service;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.TestModeLimits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Advances the {@link TestClock}, and waits for the node's background work. Its methods block. */
record Timeline(TestClock clock, PartitionRouter router, List<Service> services) {
  /**
   * Adds exactly that much to the clock, and returns when the effects are visible. A retry is
   * scheduled only when the attempt before it has failed, so the clock stops at each one.
   */
  void advance(long millis) {
    if (clock.offsetMillis() + millis > TimeUnit.DAYS.toMillis(TestModeLimits.OFFSET_DAYS)) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          "The clock can be at most %d days ahead. Start a new node."
              .formatted(TestModeLimits.OFFSET_DAYS));
    }
    Deadline deadline = Deadline.in(TestModeLimits.CALL_MILLIS, clock);
    // A delivery in progress would lose its lease, and be made twice.
    awaitIdle(deadline, 0);
    long doneMillis = 0;
    for (int stops = 0; doneMillis < millis; stops++) {
      long dueMillis = stops < TestModeLimits.ADVANCE_STOPS ? dueInMillis() : TimedWork.NEVER;
      long stepMillis = Math.min(millis - doneMillis, dueMillis);
      clock.advance(stepMillis);
      doneMillis += stepMillis;
      work().forEach(TimedWork::clockAdvanced);
      deadline.join(tick());
      awaitIdle(deadline, doneMillis);
    }
  }

  /** Lets the deliveries in progress end, so that a test sees what it has just published. */
  void awaitDeliveries() {
    var _ = Deadline.in(TestModeLimits.READ_WAIT_MILLIS, clock).isMet(this::isIdle);
  }

  private void awaitIdle(Deadline deadline, long doneMillis) {
    deadline.await(
        "deliveries in progress; this call has advanced the clock by " + doneMillis + " ms",
        this::isIdle);
  }

  /** Looks twice, because work may have moved to a partition that the first look had passed. */
  @SuppressWarnings("DistinctVarargsChecker")
  private boolean isIdle() {
    return Stream.concat(work(), work()).allMatch(work -> work.dueInMillis() > 0);
  }

  private long dueInMillis() {
    return work().mapToLong(TimedWork::dueInMillis).min().orElse(TimedWork.NEVER);
  }

  /** Brings the new time into every log, behind the receives that it has woken. */
  private CompletableFuture<Void> tick() {
    return CompletableFuture.allOf(
        router.leading().stream()
            .map(term -> term.submit(new Command.Tick()))
            .toArray(CompletableFuture<?>[]::new));
  }

  private Stream<TimedWork> work() {
    return Stream.concat(router.leading().stream(), services.stream());
  }
}
