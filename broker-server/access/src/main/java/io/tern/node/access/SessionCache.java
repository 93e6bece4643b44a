package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.SignatureClaim;
import io.tern.protocols.signature.SignatureV4;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link Authenticator} what session tokens are worth. Each is opened once, not for each
 * call.
 */
final class SessionCache {
  /** A token of this cluster. */
  record Opened(SessionClaims claims, String secret, List<PolicyDocument> policy, int generation) {
    @Override
    public String toString() {
      return claims.accessKey();
    }
  }

  private final AccessDirectory directory;
  private final CompletableFuture<SessionTokens> tokens;
  private final TextCache<Opened> ready = new TextCache<>(AccessLimits.READY_TOKEN_CHARACTERS);
  private final SignatureV4 signatures;
  private final WallClock clock;
  private volatile long cachePeriod;

  /**
   * @param signatures caches the signing keys of the sessions
   */
  SessionCache(
      AccessDirectory directory,
      CompletableFuture<SessionTokens> tokens,
      SignatureV4 signatures,
      WallClock clock) {
    this.directory = directory;
    this.tokens = tokens;
    this.signatures = signatures;
    this.clock = clock;
  }

  /** Empty for what this cluster did not give out. */
  Optional<Opened> open(String token) {
    SessionTokens ours = token.isEmpty() ? null : tokens.getNow(null);
    if (ours == null) {
      return Optional.empty();
    }
    clearIfDue();
    Opened known = ready.find(token);
    // A thorough change of the data key ends sessions.
    return known != null && known.claims().survivesRotation(directory.keyring(), known.generation())
        ? Optional.of(known)
        : ours.open(token).map(claims -> ready.keep(token, opened(ours, token, claims)));
  }

  /** Sessions are short-lived, so their tokens and keys would otherwise fill both caches. */
  private void clearIfDue() {
    long period = clock.wallMillis() / 1_000 / AccessLimits.SESSION_CACHE_SECONDS;
    if (period != cachePeriod) {
      cachePeriod = period;
      ready.clear();
      signatures.clearKeys();
    }
  }

  private static Opened opened(SessionTokens ours, String token, SessionClaims claims) {
    return new Opened(
        claims,
        ours.secret(claims.accessKey(), token),
        claims.policy().isEmpty()
            ? List.of()
            : List.of(PolicyReader.read("", claims.policy(), PolicyReader.Owner.IDENTITY)),
        SessionTokens.generation(token));
  }

  /** The session that a request is signed in; null for a key that lasts. */
  @Nullable Opened of(SignatureClaim claim, long nowSeconds) {
    if (claim.sessionToken().isEmpty()) {
      return null;
    }
    Opened session = open(claim.sessionToken()).orElse(null);
    if (session == null
        || claim.accessKey().isEmpty()
        || !session.claims().accessKey().equals(claim.accessKey())) {
      throw new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    }
    if (session.claims().endsSeconds() <= nowSeconds) {
      throw new TernException(ErrorCode.EXPIRED_TOKEN);
    }
    return session;
  }

  /** Its key, while neither the role nor the credentials that asked for it are withdrawn. */
  List<KnownKey> keys(Opened session) {
    SessionClaims claims = session.claims();
    if (claims.session().isOfKey()) {
      return isBacked(claims) ? KeySessions.keys(session, directory) : List.of();
    }
    return directory
        .role(claims.session().account(), claims.session().role())
        .filter(role -> claims.issuedSeconds() >= role.revokedBeforeSeconds() && isBacked(claims))
        .map(role -> List.of(new KnownKey(claims.accessKey(), session.secret(), role)))
        .orElse(List.of());
  }

  private boolean isBacked(SessionClaims claims) {
    RoleSession session = claims.session();
    if (session.sources().isEmpty() && !session.isOfKey()) {
      // Such a token names its role only, and a role that is younger than the token is another.
      return directory
          .roleAttributes(session.account(), session.role())
          .map(role -> RoleSession.createdSeconds(role.getOrDefault(AccessNames.MADE, "")))
          .filter(created -> created <= claims.issuedSeconds())
          .isPresent();
    }
    for (SessionSource source : session.sources()) {
      if (!source.backs(claims.issuedSeconds(), directory::find)) {
        return false;
      }
    }
    return true;
  }

  /** The user's key that the session depends on: it is in use for as long as the session is. */
  List<KnownKey> sourceKeys(Opened session) {
    for (SessionSource source : session.claims().session().sources()) {
      if (source.object().kind() == ResourceKind.ACCESS_KEY) {
        return directory.keys(source.object().name()).stream()
            .filter(key -> !(key.holder().principal() instanceof Principal.Root))
            .toList();
      }
    }
    return List.of();
  }

  /** What it may do at most; null for all that the role may. */
  @Nullable List<PolicyDocument> bounds(Opened session) {
    SessionClaims claims = session.claims();
    if (claims.policyNames().isEmpty()) {
      return session.policy().isEmpty() ? null : session.policy();
    }
    List<PolicyDocument> all = new ArrayList<>(session.policy());
    claims
        .policyNames()
        .forEach(name -> all.add(directory.policy(claims.session().account(), name)));
    return all;
  }
}
