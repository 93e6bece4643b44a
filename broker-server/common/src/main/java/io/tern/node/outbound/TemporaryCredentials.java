package io.tern.node.outbound;

import io.tern.node.config.CredentialsSource;
import io.tern.node.config.DeliveryConfig.Credentials;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A temporary key from STS. It is renewed after half of its life, and used to its end while STS
 * fails. Safe for any thread.
 */
final class TemporaryCredentials implements CredentialsSource {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** One call of STS; it blocks. */
  @FunctionalInterface
  interface Sts {
    StsAnswer ask() throws IOException;
  }

  private record Key(Credentials credentials, long askedNanos, long lifeNanos) {}

  private final Sts sts;
  private final String region;
  private final LongSupplier nanos;
  private final ReentrantLock renewal = new ReentrantLock();
  private volatile @Nullable Key key;
  private @Nullable IOException failure;
  private long failedNanos;

  TemporaryCredentials(Sts sts, String region, LongSupplier nanos) {
    this.sts = sts;
    this.region = region;
    this.nanos = nanos;
  }

  @Override
  public Credentials current() throws IOException {
    Key known = key;
    if (known == null || ageNanos(known) >= known.lifeNanos()) {
      renewal.lock();
    } else if (ageNanos(known) < known.lifeNanos() / 2 || !renewal.tryLock()) {
      return known.credentials();
    }
    try {
      return renewed().credentials();
    } catch (IOException unavailable) {
      if (known == null || ageNanos(known) >= known.lifeNanos()) {
        throw unavailable;
      }
      return known.credentials();
    } finally {
      renewal.unlock();
    }
  }

  private long ageNanos(Key known) {
    return nanos.getAsLong() - known.askedNanos();
  }

  /** Those who waited for the lock share the result, so STS gets one request at a time. */
  private Key renewed() throws IOException {
    Key known = key;
    if (known != null && ageNanos(known) < known.lifeNanos() / 2) {
      return known;
    }
    if (failure != null && nanos.getAsLong() - failedNanos < RETRY_PAUSE.toNanos()) {
      throw failure;
    }
    try {
      long askedNanos = nanos.getAsLong();
      StsAnswer answer = sts.ask();
      Key fresh = new Key(answer.credentials(region), askedNanos, answer.life().toNanos());
      key = fresh;
      return fresh;
    } catch (BucketFailure refused) {
      failure = refused;
      failedNanos = nanos.getAsLong();
      throw refused;
    }
  }
}
