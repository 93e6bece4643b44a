package io.tern.node.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** For how long a node matches events without a barrier. */
class MirrorLeaseTest {
  private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(MirrorLease.LEASE_MILLIS);

  private CompletableFuture<Void> barrier = new CompletableFuture<>();
  private long nanos;
  private final MirrorLease lease = new MirrorLease(() -> barrier, () -> nanos);

  @Test
  void itCountsFromTheStartOfTheBarrier() {
    CompletableFuture<Void> first = lease.acquire();
    nanos = LEASE_NANOS - 1;
    assertThat(first).isNotDone();
    barrier.complete(null);
    barrier = new CompletableFuture<>();
    assertThat(lease.acquire()).isCompleted();
    nanos++;
    assertThat(lease.acquire()).isNotDone();
  }

  @Test
  void aFailedBarrierGivesNoLease() {
    barrier.completeExceptionally(new TimeoutException());
    assertThat(lease.acquire()).isCompletedExceptionally();
    barrier = new CompletableFuture<>();
    assertThat(lease.acquire()).isNotDone();
  }
}
