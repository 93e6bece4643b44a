package io.tern.node.memory;

import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A part of the heap from which work reserves bytes before it reads or parses them. Quotas keep one
 * user, one destination or all failing users from taking everything, and a quarter of each quota is
 * kept for small reservations. Any thread may call it, and no call blocks.
 */
public final class MemoryShare {
  /** The largest reservation that counts as small. */
  public static final long SMALL_BYTES = 512 << 10;

  /** How long a client's request waits for room. */
  private static final long REQUEST_WAIT_MILLIS = 3_000;

  /** A limit on some of the reservations, in quarters of the share. */
  private record Quota(String name, int quarters) {}

  private static final Quota ALL = new Quota("all", 4);
  private static final Quota NOT_HEALTHY = new Quota("not healthy", 3);
  private static final Quota FAILING = new Quota("failing", 2);

  /** One request for bytes, which is waiting, granted or released. */
  static final class Claim {
    final CompletableFuture<Void> granted = new CompletableFuture<>();
    private final Function<DeliveryHealth.State, List<Quota>> quotasOfState;
    private final Supplier<DeliveryHealth.State> health;
    private DeliveryHealth.State state;
    private List<Quota> quotas;
    volatile long bytes;
    private boolean isHeld;

    private Claim(
        String user, String destination, Supplier<DeliveryHealth.State> health, long bytes) {
      this.quotasOfState = each -> quotas(user, destination, each);
      this.health = health;
      this.state = health.get();
      this.quotas = quotasOfState.apply(state);
      this.bytes = bytes;
    }

    /** A user whose other call has succeeded meanwhile no longer waits behind those that hang. */
    private void followHealth() {
      DeliveryHealth.State now = health.get();
      if (now != state) {
        state = now;
        quotas = quotasOfState.apply(now);
      }
    }

    boolean isSmall() {
      return bytes <= SMALL_BYTES;
    }
  }

  /** The claims of one size class, and what they hold of each quota. */
  private static final class Claims {
    final SequencedSet<Claim> waiting = new LinkedHashSet<>();
    private final Map<Quota, Long> held = new HashMap<>();

    long bytes(Quota quota) {
      return held.getOrDefault(quota, 0L);
    }

    void setHeld(Claim claim, boolean isHeld) {
      claim.isHeld = isHeld;
      for (Quota quota : claim.quotas) {
        held.merge(quota, isHeld ? claim.bytes : -claim.bytes, Long::sum);
        held.remove(quota, 0L);
      }
    }
  }

  private final long limitBytes;
  private final Claims small = new Claims();
  private final Claims large = new Claims();

  public MemoryShare(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /**
   * A reservation that holds nothing yet.
   *
   * @param user names a connector or a table
   * @param destination the same for users that are slow or down together
   */
  public Reservation reservation(String user, String destination, DeliveryHealth health) {
    return new Reservation(this, user, destination, health);
  }

  /**
   * Runs the work for a client's request once there is room, and holds the bytes until the actions
   * that depend directly on its result have run. If no room comes in time, the result is a
   * throttling error.
   *
   * @param home continues after a wait
   */
  public <T> CompletableFuture<T> run(
      String user, String kind, long bytes, Executor home, Supplier<CompletableFuture<T>> work) {
    Claim claim = claim(user, kind, () -> DeliveryHealth.State.HEALTHY, bytes);
    CompletableFuture<Void> room =
        claim.granted.isDone()
            ? claim.granted
            : claim
                .granted
                .orTimeout(REQUEST_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((_, _) -> {}, home);
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ =
        room.exceptionally(
                _ -> {
                  throw new TernException(
                      ErrorCode.REQUEST_THROTTLED,
                      "Too many requests are waiting for this node's memory. Please try again.");
                })
            .thenCompose(_ -> work.get())
            .whenComplete((value, failure) -> {
              var _ =
                  failure == null ? result.complete(value) : result.completeExceptionally(failure);
              release(claim);
            });
    return result;
  }

  /** The largest reservation that connectors which hang or fail cannot keep waiting. */
  public long assuredBytes() {
    return largeBytes(ALL.quarters() - NOT_HEALTHY.quarters());
  }

  public long limitBytes() {
    return limitBytes;
  }

  public synchronized long heldBytes() {
    return small.bytes(ALL) + large.bytes(ALL);
  }

  /** How many reservations wait for room. */
  public synchronized int waiting() {
    return small.waiting.size() + large.waiting.size();
  }

  /** What large reservations may hold of a quota. */
  long largeBytes(int quarters) {
    return limitBytes * quarters / 4 * 3 / 4;
  }

  /** Narrowest first. */
  private static List<Quota> quotas(String user, String destination, DeliveryHealth.State state) {
    Quota own = new Quota("user " + user, 1);
    String peers = state + " " + destination;
    return switch (state) {
      case HEALTHY -> List.of(own, new Quota(peers, 2), ALL);
      case UNKNOWN -> List.of(own, new Quota(peers, 1), NOT_HEALTHY, ALL);
      case FAILING -> List.of(own, new Quota(peers, 1), FAILING, NOT_HEALTHY, ALL);
    };
  }

  Claim claim(String user, String destination, Supplier<DeliveryHealth.State> health, long bytes) {
    Claim claim = new Claim(user, destination, health, charge(bytes));
    synchronized (this) {
      if (claim.state == DeliveryHealth.State.UNKNOWN) {
        // A new connector must not wait until hundreds of older ones have run into their timeouts.
        claimsLike(claim).waiting.addFirst(claim);
      } else {
        claimsLike(claim).waiting.addLast(claim);
      }
    }
    grant();
    return claim;
  }

  /** Gives back its bytes, or ends its wait. */
  void release(Claim claim) {
    synchronized (this) {
      claimsLike(claim).waiting.remove(claim);
      if (claim.isHeld) {
        claimsLike(claim).setHeld(claim, false);
      }
    }
    grant();
  }

  void reduce(Claim claim, long bytes) {
    synchronized (this) {
      if (!claim.isHeld || bytes >= claim.bytes) {
        return;
      }
      claimsLike(claim).setHeld(claim, false);
      claim.bytes = bytes;
      claimsLike(claim).setHeld(claim, true);
    }
    grant();
  }

  boolean covers(Claim claim, long bytes) {
    return claim.bytes >= charge(bytes);
  }

  /** Work that cannot be divided must still run on a small heap, and leave room for other work. */
  private long charge(long bytes) {
    return Math.min(bytes, largeBytes(2));
  }

  synchronized boolean isHeld(Claim claim) {
    return claim.isHeld;
  }

  private Claims claimsLike(Claim claim) {
    return claim.isSmall() ? small : large;
  }

  /** Admits the waiting claims that have room, by their users' present health. */
  void grant() {
    List<Claim> granted = new ArrayList<>();
    synchronized (this) {
      Set<Quota> neededByLarge = admit(large, Set.of(), granted);
      var _ = admit(small, neededByLarge, granted);
    }
    granted.forEach(claim -> claim.granted.complete(null));
  }

  /**
   * A claim is overtaken only by those outside the quota that it waits for. Returns these quotas.
   */
  private Set<Quota> admit(Claims claims, Set<Quota> neededByLarge, List<Claim> granted) {
    Set<Quota> full = new HashSet<>();
    for (Iterator<Claim> each = claims.waiting.iterator(); each.hasNext(); ) {
      Claim claim = each.next();
      claim.followHealth();
      boolean hasRoom = true;
      for (Quota quota : claim.quotas) {
        if (full.contains(quota) || !fits(claim, quota, neededByLarge.contains(quota))) {
          full.add(quota);
          hasRoom = false;
          break;
        }
      }
      if (hasRoom) {
        each.remove();
        claims.setHeld(claim, true);
        granted.add(claim);
      }
    }
    return full;
  }

  /** A claim that exceeds a quota gets it when no other of its size class holds any of it. */
  private boolean fits(Claim claim, Quota quota, boolean isNeededByLarge) {
    long forLarge = largeBytes(quota.quarters());
    long free = limitBytes * quota.quarters() / 4 - small.bytes(quota);
    if (claimsLike(claim).bytes(quota) == 0) {
      return claim.isSmall() || Math.min(claim.bytes, forLarge) <= free;
    }
    return claim.isSmall()
        ? claim.bytes
            <= free - (isNeededByLarge ? forLarge : Math.min(large.bytes(quota), forLarge))
        : claim.bytes <= Math.min(free, forLarge) - large.bytes(quota);
  }
}
