package io.tern.node.access;

import io.tern.node.config.AccessConfig;
import io.tern.node.config.WallClock;
import io.tern.support.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key of the account's owner as the operator gives it to the node. It opens before the
 * catalogue is known, and follows its file: the one before is good for another hour.
 */
public final class RootKeys {
  private static final Logger LOG = LoggerFactory.getLogger(RootKeys.class);
  private static final long OVERLAP_NANOS = TimeUnit.HOURS.toNanos(1);

  private final AccessConfig config;
  private final String account;
  private final WallClock clock;
  private volatile @Nullable KnownKey current;
  private volatile @Nullable KnownKey before;
  private volatile long changedNanos;
  private final AtomicLong changes = new AtomicLong();

  /**
   * @throws IOException if the file of the secret cannot be read
   */
  public RootKeys(AccessConfig config, String account, WallClock clock) throws IOException {
    this.config = config;
    this.account = account;
    this.clock = clock;
    if (!config.rootKey().isEmpty()) {
      Path file = config.rootSecretFile();
      this.current = key(file == null ? config.rootSecret() : secret(file));
    }
  }

  /** Whether the operator gave one. */
  public boolean isGiven() {
    return current != null;
  }

  /** Those of that id, the newest first. */
  List<KnownKey> find(String id) {
    KnownKey now = current;
    KnownKey last = before;
    if (now == null || !now.id().equals(id)) {
      return List.of();
    }
    return last == null ? List.of(now) : List.of(now, last);
  }

  /** Counts the secrets that came and went. */
  long changes() {
    return changes.get();
  }

  /** Looks whether the file says something else by now. */
  public void refresh() {
    Path file = config.rootSecretFile();
    KnownKey now = current;
    if (file == null || now == null) {
      return;
    }
    if (before != null && clock.monotonicNanos() - changedNanos >= OVERLAP_NANOS) {
      before = null;
      changes.incrementAndGet();
    }
    try {
      String secret = secret(file);
      if (!secret.equals(now.secret())) {
        before = now;
        changedNanos = clock.monotonicNanos();
        current = key(secret);
        changes.incrementAndGet();
        LOG.info(
            "the secret of the root key has changed key={}; the previous secret expires"
                + " in an hour",
            now.id());
      }
    } catch (IOException unreadable) {
      LOG.warn("the secret of the root key cannot be read reason={}", unreadable.getMessage());
    }
  }

  private KnownKey key(String secret) {
    return new KnownKey(config.rootKey(), secret, PolicyHolder.root(account));
  }

  private static String secret(Path file) throws IOException {
    String secret;
    try {
      secret = TextFile.decode(Files.readAllBytes(file)).strip();
    } catch (CharacterCodingException noText) {
      throw new IOException(
          "the file " + file + " with the secret of the root key " + TextFile.MUST_BE_UTF_8,
          noText);
    }
    if (secret.isEmpty()) {
      throw new IOException("the file " + file + " with the secret of the root key is empty");
    }
    return secret;
  }

  /** The cluster's own account. */
  String account() {
    return account;
  }
}
