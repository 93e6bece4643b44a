package io.tern.node.memory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one batch holds of a {@link MemoryShare}. A request for more first gives back what
 * is held, so nobody holds memory while waiting for more, and there can be no deadlock.
 */
public final class Reservation implements AutoCloseable {
  /**
   * Limits the rate at which large batches are read and encoded for destinations that fail at once.
   */
  private static final Executor AFTER_FAILURE =
      CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

  private final MemoryShare share;
  private final String user;
  private final String destination;
  private final DeliveryHealth health;
  private final AtomicReference<MemoryShare.@Nullable Claim> claim = new AtomicReference<>();

  Reservation(MemoryShare share, String user, String destination, DeliveryHealth health) {
    this.share = share;
    this.user = user;
    this.destination = destination;
    this.health = health;
  }

  /** What work that can be divided should ask for at most. */
  public long mostBytes() {
    return share.largeBytes(1);
  }

  /** What it has asked for, whether that is held yet or not; 0 if nothing. */
  public long bytes() {
    MemoryShare.Claim current = claim.get();
    return current == null ? 0 : current.bytes;
  }

  /** Keeps no more than these bytes. */
  public void reduceTo(long bytes) {
    MemoryShare.Claim current = claim.get();
    if (current != null) {
      share.reduce(current, bytes);
    }
  }

  /**
   * Asks for bytes, unless it has already asked for as many. The future completes when they are
   * held, on any thread.
   */
  public CompletableFuture<Void> request(long bytes) {
    MemoryShare.Claim current = claim.get();
    return current != null && share.covers(current, bytes)
        ? current.granted
        : replace(bytes).granted;
  }

  /** Takes the bytes if there is room now. Otherwise nothing is held afterwards. */
  public boolean tryReserve(long bytes) {
    boolean isHeld = share.isHeld(replace(bytes));
    if (!isHeld) {
      close();
    }
    return isHeld;
  }

  /** Waits until the bytes are held. */
  public void reserve(long bytes) throws InterruptedException {
    var _ = reserve(bytes, () -> true);
  }

  /**
   * Waits until the bytes are held, and returns false if it has given up.
   *
   * @param keepsWaiting is called after a short wait, and then once a second
   */
  public boolean reserve(long bytes, BooleanSupplier keepsWaiting) throws InterruptedException {
    DeliveryHealth.State asked = health.state();
    CountDownLatch granted = new CountDownLatch(1);
    var _ = request(bytes).thenRun(granted::countDown);
    for (long millis = 100; !granted.await(millis, TimeUnit.MILLISECONDS); millis = 1_000) {
      if (!keepsWaiting.getAsBoolean()) {
        close();
        return false;
      }
      if (health.state() != asked) {
        // Another batch may have succeeded without giving back any memory.
        asked = health.state();
        share.grant();
      }
    }
    return true;
  }

  /**
   * Counts a failed attempt and gives back the bytes. The caller must drop its data before it
   * pauses.
   */
  public void failed() {
    health.failed();
    MemoryShare.Claim held = claim.getAndSet(null);
    if (held != null && held.isSmall()) {
      share.release(held);
    } else if (held != null) {
      AFTER_FAILURE.execute(() -> share.release(held));
    }
  }

  /** Gives back the bytes, or ends the wait for them. The reservation can be used again. */
  @Override
  public void close() {
    MemoryShare.Claim held = claim.getAndSet(null);
    if (held != null) {
      share.release(held);
    }
  }

  private MemoryShare.Claim replace(long bytes) {
    close();
    MemoryShare.Claim next = share.claim(user, destination, health::state, bytes);
    claim.set(next);
    return next;
  }
}
