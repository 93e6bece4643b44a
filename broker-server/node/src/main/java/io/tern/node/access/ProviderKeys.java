package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.HashMap;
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

  /**
   * One fetch.
   *
   * @param before what an earlier one found; it counts while the provider does not answer
   */
  private record Fetch(CompletableFuture<KeySet> keys, long nanos, @Nullable KeySet before) {
    @Nullable KeySet known() {
      return keys.state() == Future.State.SUCCESS ? keys.resultNow() : before;
    }

    boolean isOver(String keyId, long now) {
      if (!keys.isDone()) {
        return false;
      }
      long millis =
          keys.isCompletedExceptionally()
              ? AccessLimits.KEY_SET_RETRY_MILLIS
              : keys.resultNow().has(keyId)
                  ? AccessLimits.KEY_SET_MILLIS
                  : AccessLimits.KEY_SET_PAUSE_MILLIS;
      return now - nanos >= TimeUnit.MILLISECONDS.toNanos(millis);
    }
  }

  private final WebIdentities.KeySource source;
  private final WallClock clock;
  private final Map<String, Fetch> byIssuer = new HashMap<>();

  ProviderKeys(WebIdentities.KeySource source, WallClock clock) {
    this.source = source;
    this.clock = clock;
  }

  /** Those of the issuer, looked for anew when a token names one that is not among them. */
  synchronized CompletableFuture<KeySet> of(String issuer, String keyId) {
    long now = clock.monotonicNanos();
    Fetch fetch = byIssuer.get(issuer);
    if (fetch == null || fetch.isOver(keyId, now)) {
      if (byIssuer.size() > AccessLimits.IDENTITY_PROVIDERS) {
        byIssuer.clear();
      }
      fetch = new Fetch(fetch(issuer), now, fetch == null ? null : fetch.known());
      byIssuer.put(issuer, fetch);
    }
    KeySet known = fetch.known();
    return known != null && known.has(keyId)
        ? CompletableFuture.completedFuture(known)
        : fetch.keys();
  }

  private CompletableFuture<KeySet> fetch(String issuer) {
    return source
        .fetch(issuer)
        .thenApply(KeySet::read)
        .orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS)
        .exceptionally(failure -> {
          LOG.warn(
              "the keys of an identity provider cannot be fetched issuer={} reason={}",
              issuer,
              RaftFailure.causeOf(failure).toString());
          throw new TernException(ErrorCode.IDP_COMMUNICATION_ERROR);
        });
  }
}
