package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that identity providers publish. Strangers can ask for them, so each provider is asked
 * by one fetch at a time, and seldom.
 */
final class ProviderKeys {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);

  /** A key set, and when the fetch that found it began. */
  private record Found(KeySet keys, long nanos) {}

  /**
   * One fetch.
   *
   * @param before what an earlier one found; it counts for a while if the provider does not answer
   * @param isRetry whether it follows a failed fetch that began only a moment ago
   */
  private record Fetch(
      CompletableFuture<KeySet> keys, long nanos, @Nullable Found before, boolean isRetry) {
    @Nullable Found found() {
      return keys.state() == Future.State.SUCCESS ? new Found(keys.resultNow(), nanos) : before;
    }

    boolean mayBeRepeated(long now) {
      long pauseMillis =
          keys.isCompletedExceptionally()
              ? AccessLimits.KEY_SET_RETRY_MILLIS
              : AccessLimits.KEY_SET_PAUSE_MILLIS;
      return keys.isDone() && !isWithin(pauseMillis, nanos, now);
    }

    boolean hasJustFailed(long now) {
      return keys.isCompletedExceptionally()
          && isWithin(AccessLimits.KEY_SET_PAUSE_MILLIS, nanos, now);
    }
  }

  private final WebIdentities.KeySource source;
  private final WallClock clock;
  private final Map<KeyLocation, Fetch> fetches = BoundedMaps.of(AccessLimits.IDENTITY_PROVIDERS);

  ProviderKeys(WebIdentities.KeySource source, WallClock clock) {
    this.source = source;
    this.clock = clock;
  }

  /**
   * Whether the provider's keys verify the token. They are fetched again first when they are old,
   * or when they do not verify it, because the provider may have a new key.
   */
  CompletableFuture<Boolean> signed(KeyLocation location, WebToken token) {
    long now = clock.monotonicNanos();
    Found found = found(location);
    if (found == null
        || !isWithin(AccessLimits.KEY_SET_OUTAGE_MILLIS, found.nanos(), now)
        || !found.keys().signed(token)) {
      return refresh(location, now).keys().thenApply(keys -> keys.signed(token));
    }
    if (isWithin(AccessLimits.KEY_SET_MILLIS, found.nanos(), now)) {
      return CompletableFuture.completedFuture(true);
    }
    Fetch fetch = refresh(location, now);
    // During an outage not every caller is to wait for another timeout.
    return fetch.isRetry() && !fetch.keys().isDone()
        ? CompletableFuture.completedFuture(true)
        : fetch.keys().handle((keys, failure) -> failure != null || keys.signed(token));
  }

  private synchronized @Nullable Found found(KeyLocation location) {
    Fetch last = fetches.get(location);
    return last == null ? null : last.found();
  }

  /** A new fetch, or the last one if that is under way or recent. */
  private synchronized Fetch refresh(KeyLocation location, long now) {
    Fetch last = fetches.get(location);
    if (last != null && !last.mayBeRepeated(now)) {
      return last;
    }
    Fetch next =
        last == null
            ? new Fetch(fetch(location), now, null, false)
            : new Fetch(fetch(location), now, last.found(), last.hasJustFailed(now));
    fetches.put(location, next);
    return next;
  }

  private static boolean isWithin(long millis, long sinceNanos, long now) {
    return now - sinceNanos < TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private CompletableFuture<KeySet> fetch(KeyLocation location) {
    return source
        .fetch(location)
        .thenApply(KeySet::read)
        .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(failure -> {
          LOG.warn(
              "the keys of an identity provider cannot be fetched issuer={} reason={}",
              location.issuer(),
              RaftFailure.causeOf(failure).toString());
          throw new TernException(ErrorCode.IDP_COMMUNICATION_ERROR);
        });
  }
}
