package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.access.Identity.Proof;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.CredentialScope;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.HeaderNames;
import io.tern.protocols.signature.RecentClaims;
import io.tern.protocols.signature.SignatureClaim;
import io.tern.protocols.signature.SignatureV4;
import io.tern.state.limits.ErrorCode;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Says who makes a call; every port asks it, and nobody else makes an {@link Identity}. In an open
 * cluster credentials are taken as given: the access key names the sender.
 */
public final class Authenticator {
  private static final String SOURCE_ARN = "x-tern-source-arn";
  private static final String SOURCE_ACCOUNT = "x-tern-source-account";

  private final TernConfig.Identity node;
  private final AccessDirectory directory;
  private final SessionCache sessions;
  private final CredentialLookups lookups;
  private final AccountChoice accounts;
  private final KeyUsageTracker uses;
  private final FailedSignatureLimiter wrong;
  private final DenialLog notes;
  private final WallClock clock;
  private final RecentClaims claims = new RecentClaims();
  private final SignatureV4 signatures = new SignatureV4();

  /**
   * @param node the account that everybody acts for in an open cluster, and the region of those who
   *     name none
   * @param tokens there as soon as the cluster has its key
   * @param barrier ends when the directory has all that was acknowledged before
   */
  public Authenticator(
      TernConfig.Identity node,
      AccessDirectory directory,
      Authorizer authorizer,
      CompletableFuture<SessionTokens> tokens,
      Supplier<CompletableFuture<Void>> barrier,
      DenialLog notes,
      KeyUsageTracker uses,
      WallClock clock) {
    this.node = node;
    this.directory = directory;
    this.sessions = new SessionCache(directory, tokens, signatures, clock);
    this.lookups = new CredentialLookups(directory, barrier);
    this.accounts = new AccountChoice(directory, authorizer, lookups);
    this.uses = uses;
    this.wrong = new FailedSignatureLimiter(clock);
    this.notes = notes;
    this.clock = clock;
  }

  /**
   * Who sends a request. Credentials that a closed cluster does not know are refused only once the
   * node is sure to be up to date.
   *
   * @param home where the result arrives, unless it is there at once
   */
  public CompletableFuture<Identity> authenticate(
      WireRequest request, Origin origin, Executor home) {
    if (isOpen()) {
      return whenCurrent(() -> identify(request, origin), home);
    }
    long cameSeconds = clock.wallMillis() / 1_000;
    return whenCurrent(() -> proven(request, origin, cameSeconds), home)
        .exceptionally(failure -> {
          unproven(
              keyOf(request),
              origin,
              refusal(failure),
              AccessMode.CLOSED,
              () -> ClaimedOperation.of(request, node.region()));
          throw new CompletionException(failure);
        });
  }

  public AccountChoice accounts() {
    return accounts;
  }

  /** Repeats a check of credentials that has failed only because the node was behind. */
  <T> CompletableFuture<T> whenCurrent(Supplier<T> check, Executor home) {
    return lookups.check(check, home);
  }

  /** Passes on a failure that says nothing about the caller. */
  private static TernException refusal(Throwable failure) {
    if (RaftFailure.causeOf(failure) instanceof TernException refusal
        && refusal.code() != ErrorCode.SERVICE_UNAVAILABLE) {
      return refusal;
    }
    throw new CompletionException(RaftFailure.causeOf(failure));
  }

  private static String keyOf(WireRequest request) {
    CredentialScope scope = CredentialScope.of(request);
    return scope == null ? "" : scope.accessKey();
  }

  /**
   * Who sends a request, by what the node knows now; without credentials his address names him.
   *
   * @throws TernException when the cluster is closed and the credentials do not prove who he is
   */
  Identity identify(WireRequest request, Origin origin) {
    long cameSeconds = clock.wallMillis() / 1_000;
    Supplier<Identity> again = () -> proven(request, origin, cameSeconds);
    AccessMode mode = directory.mode();
    if (mode != AccessMode.OPEN) {
      try {
        return again.get();
      } catch (TernException refusal) {
        unproven(
            keyOf(request),
            origin,
            refusal,
            mode,
            () -> ClaimedOperation.of(request, node.region()));
      }
    }
    return asSaid(request, origin, again);
  }

  /**
   * Who gives key and secret themselves, as tools do that cannot sign. Fails as {@link
   * #authenticate} does when the key is nobody's or has another secret.
   *
   * @param authorization the header, which begins with Basic
   */
  public CompletableFuture<Identity> basic(String authorization, Origin origin, Executor home) {
    List<String> parts = userAndPassword(authorization);
    Supplier<Identity> check = () -> withSecret(parts.getFirst(), parts.getLast(), origin);
    return (isOpen()
            ? CompletableFuture.supplyAsync(check, Runnable::run)
            : whenCurrent(check, home))
        .exceptionally(failure -> {
          // What is no key may be a secret in the wrong place.
          String key = directory.keys(parts.getFirst()).isEmpty() ? "" : parts.getFirst();
          unproven(
              key, origin, refusal(failure), directory.mode(), () -> own("BasicAuthentication"));
          return anonymous(origin);
        });
  }

  private static List<String> userAndPassword(String authorization) {
    try {
      String text = authorization.substring(authorization.indexOf(' ')).strip();
      return List.of(new String(Base64.getDecoder().decode(text), UTF_8).split(":", 2));
    } catch (IllegalArgumentException noBase64) {
      return List.of("");
    }
  }

  private Identity withSecret(String id, String secret, Origin origin) {
    return withProof(id, secret.getBytes(UTF_8), key -> key.secret().getBytes(UTF_8), origin);
  }

  /** Who shows something that follows from the secret of a key. */
  Identity withProof(String id, byte[] shown, Function<KnownKey, byte[]> expected, Origin origin) {
    long changes = directory.changes();
    KnownKey key =
        fitting(
            directory.keys(id),
            origin,
            each -> {
              if (!MessageDigest.isEqual(expected.apply(each), shown)) {
                throw new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID);
              }
            });
    return new Identity(
        isOpen() ? id : key.holder().principal().userId(),
        key.holder().account(),
        node.region(),
        id,
        origin,
        new Proof(key, null, "", null, Map.of(), changes),
        () -> withProof(id, shown, expected, origin));
  }

  /** Whether everybody is let in, also who proves nothing. */
  public boolean isOpen() {
    return directory.mode() != AccessMode.CLOSED;
  }

  /** Who makes a call with this access key, which only an open cluster takes for enough. */
  public Identity named(String accessKey, Origin origin) {
    if (accessKey.isEmpty()) {
      return anonymous(origin);
    }
    if (directory.mode() == AccessMode.LOG) {
      notes.unproven(accessKey, origin, unsigned(), false, () -> own(ClaimedOperation.UNKNOWN));
    }
    return new Identity(
        accessKey,
        node.account(),
        node.region(),
        accessKey,
        origin,
        Proof.NONE,
        () -> {
          throw unsigned();
        });
  }

  private ClaimedOperation own(String operation) {
    return new ClaimedOperation(ClaimedOperation.TERN, operation, node.region());
  }

  private static TernException unsigned() {
    return new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
  }

  private Identity anonymous(Origin origin) {
    return new Identity(
        origin.address(),
        node.account(),
        node.region(),
        "",
        origin,
        Proof.without(null, directory.changes()),
        () -> anonymous(origin));
  }

  /**
   * Lets a request go on to the service that it is for.
   *
   * @throws TernException if it was signed for another
   */
  public void checkService(Identity identity, String service) {
    String signedFor = identity.proof().service();
    if (!signedFor.isEmpty() && !signedFor.equals(service)) {
      refuse(
          identity,
          new TernException(
              ErrorCode.SIGNATURE_DOES_NOT_MATCH,
              "Credential should be scoped to correct service: '" + service + "'. "));
    }
  }

  /**
   * Refuses a signature that is right but not enough.
   *
   * @throws TernException in a closed cluster; others only log it
   */
  public void refuse(Identity identity, TernException refusal) {
    unproven(
        identity.accessKey(),
        identity.origin(),
        refusal,
        directory.mode(),
        () -> signedFor(identity));
  }

  /** Logs a call that is refused in every mode. */
  public void noteRefused(Identity identity, TernException refusal) {
    notes.unproven(
        identity.accessKey(), identity.origin(), refusal, true, () -> signedFor(identity));
  }

  /** An identity does not keep the name of its operation. */
  private static ClaimedOperation signedFor(Identity identity) {
    String service = identity.proof().service();
    return new ClaimedOperation(
        service.isEmpty() ? ClaimedOperation.TERN : service,
        ClaimedOperation.UNKNOWN,
        identity.region());
  }

  /** Tells the log, and in a closed cluster the caller. */
  private void unproven(
      String key,
      Origin origin,
      TernException refusal,
      AccessMode mode,
      Supplier<ClaimedOperation> operation) {
    if (mode == AccessMode.CLOSED && !directory.isCaughtUp()) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE,
          "The node has not loaded all access keys yet. Please try again.");
    }
    notes.unproven(key, origin, refusal, mode == AccessMode.CLOSED, operation);
    if (mode == AccessMode.CLOSED) {
      throw refusal;
    }
  }

  private Identity asSaid(WireRequest request, Origin origin, Supplier<Identity> again) {
    CredentialScope scope = CredentialScope.of(request);
    if (scope == null) {
      return anonymous(origin);
    }
    return new Identity(
        scope.accessKey().isEmpty() ? origin.address() : scope.accessKey(),
        node.account(),
        region(scope.region()),
        !scope.region().isEmpty(),
        scope.accessKey(),
        origin,
        sessions
            .open(request.header("x-amz-security-token"))
            .map(session -> Proof.without(session.claims(), -1))
            .orElse(Proof.NONE),
        again);
  }

  private String region(String signedFor) {
    return signedFor.isEmpty() ? node.region() : signedFor;
  }

  /** Nothing is proven of who does not sign, and nothing is wrong with that yet. */
  private Identity proven(WireRequest request, Origin origin, long cameSeconds) {
    long changes = directory.changes();
    SignatureClaim claim = claims.read(request).orElse(null);
    if (claim == null) {
      return anonymous(origin);
    }
    SignatureV4.checkTime(claim, cameSeconds);
    SessionCache.Opened session = sessions.of(claim, cameSeconds);
    KnownKey key =
        fitting(
            session == null ? directory.keys(claim.accessKey()) : sessions.keys(session),
            origin,
            each -> signatures.verify(request, claim, each.secret(), origin.hosts()));
    if (session != null) {
      sessions.sourceKeys(session).forEach(source -> uses.note(source, origin));
    }
    Proof proof =
        new Proof(
            key,
            session == null ? null : sessions.bounds(session),
            claim.scope().service(),
            claim.signedHeaders(),
            session == null ? null : session.claims(),
            key.holder().principal() instanceof Principal.Service
                ? sources(request, claim)
                : Map.of(),
            changes);
    // Receivers see no difference until the cluster is closed.
    String senderId = isOpen() ? key.id() : Objects.requireNonNull(proof.principal()).userId();
    return new Identity(
        senderId,
        key.holder().account(),
        region(claim.scope().region()),
        !claim.scope().region().isEmpty(),
        key.id(),
        origin,
        proof,
        () -> proven(request, origin, cameSeconds));
  }

  /** The first of the keys that the check does not refuse. */
  private KnownKey fitting(List<KnownKey> keys, Origin origin, Consumer<KnownKey> check) {
    TernException refusal = null;
    for (KnownKey key : keys) {
      wrong.check(key, origin);
      try {
        check.accept(key);
        uses.note(key, origin);
        return key;
      } catch (TernException mismatch) {
        refusal = mismatch;
      }
    }
    keys.forEach(key -> wrong.note(key, origin));
    throw refusal == null ? new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID) : refusal;
  }

  /**
   * What stands in for a service of AWS says for which resource it acts, in headers that it signs.
   */
  private static Map<String, String> sources(WireRequest request, SignatureClaim claim) {
    HeaderNames signed = HeaderNames.of(claim.signedHeaders());
    return Map.of(
        "aws:sourcearn",
        signed.has(SOURCE_ARN) ? request.header(SOURCE_ARN) : "",
        "aws:sourceaccount",
        signed.has(SOURCE_ACCOUNT) ? request.header(SOURCE_ACCOUNT) : "");
  }
}
