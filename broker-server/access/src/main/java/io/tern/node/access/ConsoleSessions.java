package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.config.WallClock;
import io.tern.protocols.TernException;
import io.tern.protocols.signature.SigningKey;
import io.tern.state.Bytes;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Who uses the console. He gives key and secret once, and gets a ticket that every node can check:
 * the key and an end, signed with the secret and the key's version, and sealed. So it is worth
 * nothing once that secret is, nor for a later key with the same id and secret.
 */
public final class ConsoleSessions {
  /** What those are called who need not sign in, as senders and in the audit log. */
  private static final String ANYBODY = "console";

  private record Failed(long sinceNanos, int times) {}

  private final Authenticator authenticator;
  private final AccessDirectory directory;
  private final DenialLog notes;
  private final TokenCipher seal;
  private final WallClock clock;

  /**
   * By key, the oldest first. Keys of nobody count too, or the limit would tell which there are.
   */
  private final Map<String, Failed> failures = new LinkedHashMap<>();

  public ConsoleSessions(
      Authenticator authenticator,
      AccessDirectory directory,
      DenialLog notes,
      Bytes sealingKey,
      WallClock clock) {
    this.authenticator = authenticator;
    this.directory = directory;
    this.notes = notes;
    this.seal = new TokenCipher(sealingKey, "console");
    this.clock = clock;
  }

  /**
   * The same on all nodes, and another in each cluster: the ports of a host share their cookies.
   */
  public String cookieName() {
    return "tern-" + HexFormat.of().formatHex(seal.seal(new byte[0]), 0, 6);
  }

  /** The ticket for a key, which may have been created on another node a moment ago. */
  public CompletableFuture<String> signIn(String key, String secret, Origin origin, Executor home) {
    return authenticator.whenCurrent(() -> signIn(key, secret, origin), home);
  }

  /**
   * The ticket for a key, by what the node knows now.
   *
   * @throws TernException that does not say whether the key or the secret is wrong
   */
  synchronized String signIn(String key, String secret, Origin origin) {
    String counted = DenialLog.cut(key);
    Failed before = failed(counted);
    if (before.times() >= AccessLimits.WRONG_SIGN_INS) {
      throw new TernException(
          ErrorCode.THROTTLING,
          "Too many failed sign-in attempts with this access key. Try again in a minute.");
    }
    long endsSeconds = clock.wallMillis() / 1_000 + AccessLimits.LONGEST_SESSION_SECONDS;
    String proof = proof(key, secret, endsSeconds);
    Identity who = proven(key, proof, endsSeconds, origin).orElse(null);
    if (who == null) {
      failures.put(counted, new Failed(before.sinceNanos(), before.times() + 1));
      if (failures.size() > AccessLimits.WATCHED_CALLERS) {
        failures.remove(failures.keySet().iterator().next());
      }
      TernException refusal =
          new TernException(
              ErrorCode.INVALID_CLIENT_TOKEN_ID, "The access key or the secret is wrong.");
      if (directory.keys(key).isEmpty()) {
        // What is no key may be a secret in the wrong place.
        notes.signInFailed("", origin, refusal);
      } else {
        notes.signInFailed(key, origin, new TernException(ErrorCode.SIGNATURE_DOES_NOT_MATCH));
      }
      throw refusal;
    }
    notes.signedIn(who);
    byte[] content = (endsSeconds + " " + proof + " " + key).getBytes(UTF_8);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(seal.seal(content));
  }

  /** Whose ticket it is; empty when it is none of this cluster, or has ended. */
  public Optional<Identity> holder(String ticket, Origin origin) {
    try {
      return seal.open(Base64.getUrlDecoder().decode(ticket))
          .map(content -> new String(content, UTF_8).split(" ", 3))
          .filter(
              parts -> parts.length == 3 && clock.wallMillis() / 1_000 < Long.parseLong(parts[0]))
          .flatMap(parts -> proven(parts[2], parts[1], Long.parseLong(parts[0]), origin));
    } catch (IllegalArgumentException noTicket) {
      return Optional.empty();
    }
  }

  /** Who calls without a ticket, which only a cluster that is not closed lets pass. */
  public Identity anybody(Origin origin) {
    return authenticator.named(ANYBODY, origin);
  }

  private Failed failed(String key) {
    long now = clock.monotonicNanos();
    Failed known = failures.get(key);
    return known != null
            && now - known.sinceNanos()
                < TimeUnit.MILLISECONDS.toNanos(AccessLimits.WRONG_SIGN_IN_MILLIS)
        ? known
        : new Failed(now, 0);
  }

  private Optional<Identity> proven(String key, String proof, long endsSeconds, Origin origin) {
    try {
      return Optional.of(
          authenticator.withProof(
              key,
              proof.getBytes(UTF_8),
              known -> proof(key, known.secret(), endsSeconds).getBytes(UTF_8),
              origin));
    } catch (TernException wrong) {
      if (!directory.isCaughtUp()) {
        throw new TernException(
            ErrorCode.SERVICE_UNAVAILABLE,
            "The node has not loaded all access keys yet. Please try again.");
      }
      return Optional.empty();
    }
  }

  private String proof(String id, String secret, long endsSeconds) {
    String version =
        SessionSource.of(AccessNames.global(ResourceKind.ACCESS_KEY, id), directory).version();
    SigningKey key = new SigningKey(("console " + secret).getBytes(UTF_8));
    return HexFormat.of().formatHex(key.sign(endsSeconds + version));
  }

  public AccountChoice accounts() {
    return authenticator.accounts();
  }
}
