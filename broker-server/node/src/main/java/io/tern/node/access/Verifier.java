package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.access.Identity.Proof;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.protocols.CredentialScope;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.ClaimReader;
import io.tern.protocols.signature.SignatureClaim;
import io.tern.protocols.signature.SignatureV4;
import io.tern.state.limits.ErrorCode;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Says who makes a call; every port asks it, and nobody else makes an {@link Identity}. In an open
 * cluster credentials are taken as given: the access key names the sender.
 */
public final class Verifier {
  private static final String SOURCE_ARN = "x-tern-source-arn";
  private static final String SOURCE_ACCOUNT = "x-tern-source-account";

  private final TernConfig.Identity node;
  private final AccessDirectory directory;
  private final CompletableFuture<SessionTokens> tokens;
  private final Pace pace;
  private final WrongSignatures wrong;
  private final AccessNotes notes;
  private final WallClock clock;
  private final SignatureV4 signatures = new SignatureV4();

  /**
   * @param node the account that everybody acts for in an open cluster, and the region of those who
   *     name none
   * @param tokens there as soon as the cluster has its key
   */
  public Verifier(
      TernConfig.Identity node,
      AccessDirectory directory,
      CompletableFuture<SessionTokens> tokens,
      AccessNotes notes,
      Pace pace,
      WallClock clock) {
    this.node = node;
    this.directory = directory;
    this.tokens = tokens;
    this.pace = pace;
    this.wrong = new WrongSignatures(clock);
    this.notes = notes;
    this.clock = clock;
  }

  /**
   * Who sends a request; without credentials his address names him.
   *
   * @throws TernException when the cluster is closed and the credentials do not prove who he is
   */
  public Identity identify(WireRequest request, Origin origin) {
    return switch (directory.mode()) {
      case OPEN -> asSaid(request, origin, Proof.NONE);
      case LOG -> asSaid(request, origin, noted(request, origin));
      case CLOSED -> closed(request, origin);
    };
  }

  /**
   * Who gives key and secret themselves, as tools do that cannot sign.
   *
   * @param authorization the header, which begins with Basic
   * @throws TernException when the key is nobody's or has another secret
   */
  public Identity basic(String authorization, Origin origin) {
    String[] parts;
    try {
      String text = authorization.substring(authorization.indexOf(' ')).strip();
      parts = new String(Base64.getDecoder().decode(text), UTF_8).split(":", 2);
    } catch (IllegalArgumentException noBase64) {
      throw new TernException(ErrorCode.INCOMPLETE_SIGNATURE);
    }
    String caller = parts[0] + " " + origin.address();
    wrong.check(caller);
    byte[] given = parts[parts.length - 1].getBytes(UTF_8);
    for (KnownKey key : directory.keys(parts[0])) {
      if (MessageDigest.isEqual(key.secret().getBytes(UTF_8), given)) {
        return new Identity(
            key.holder().principal().userId(),
            key.holder().account(),
            node.region(),
            key.id(),
            origin,
            new Proof(key.holder(), null, "", null, Map.of()));
      }
    }
    wrong.note(caller);
    throw new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID);
  }

  /** Whether everybody is taken for whom he says he is. */
  public boolean isOpen() {
    return directory.mode() != AccessMode.CLOSED;
  }

  /** Who makes a call with this access key, which only an open cluster takes for enough. */
  public Identity named(String accessKey, Origin origin) {
    if (!accessKey.isEmpty() && directory.mode() == AccessMode.LOG) {
      notes.unproven(
          accessKey, origin, new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN), false);
    }
    return new Identity(
        accessKey.isEmpty() ? origin.address() : accessKey,
        node.account(),
        node.region(),
        accessKey,
        origin,
        Proof.NONE);
  }

  /**
   * Lets a request go on to the service that it is for.
   *
   * @throws TernException if it was signed for another, or its caller calls for too much
   */
  public void checkUse(Identity identity, String service, long bytes) {
    String signedFor = identity.proof().service();
    if (!signedFor.isEmpty() && !signedFor.equals(service)) {
      throw new TernException(
          ErrorCode.SIGNATURE_DOES_NOT_MATCH,
          "Credential should be scoped to correct service: '" + service + "'. ");
    }
    pace.take(identity, service, bytes);
  }

  private static String accessKey(WireRequest request) {
    CredentialScope scope = CredentialScope.of(request);
    return scope == null ? "" : scope.accessKey();
  }

  private Identity asSaid(WireRequest request, Origin origin, Proof proof) {
    CredentialScope scope = CredentialScope.of(request);
    if (scope == null) {
      return named("", origin);
    }
    String token = request.header("x-amz-security-token");
    SessionClaims claims = open(token).orElse(null);
    return new Identity(
        scope.accessKey().isEmpty() ? origin.address() : scope.accessKey(),
        node.account(),
        scope.region().isEmpty() ? node.region() : scope.region(),
        scope.accessKey(),
        origin,
        proof.withClaims(claims));
  }

  /** Lets everybody in, and tells whom a closed cluster would not. */
  private Proof noted(WireRequest request, Origin origin) {
    try {
      return proven(request, origin);
    } catch (TernException refusal) {
      notes.unproven(accessKey(request), origin, refusal, false);
      return Proof.NONE;
    }
  }

  private Identity closed(WireRequest request, Origin origin) {
    Proof proof;
    try {
      proof = proven(request, origin);
    } catch (TernException refusal) {
      notes.unproven(accessKey(request), origin, refusal, true);
      throw refusal;
    }
    Holder holder = proof.holder();
    if (holder == null) {
      return named("", origin);
    }
    CredentialScope scope = CredentialScope.of(request);
    boolean hasRegion = scope != null && !scope.region().isEmpty();
    SessionClaims claims = proof.claims();
    Principal principal = claims == null ? holder.principal() : claims.session().principal();
    return new Identity(
        principal.userId(),
        holder.account(),
        hasRegion ? scope.region() : node.region(),
        scope == null ? "" : scope.accessKey(),
        origin,
        proof);
  }

  /** Nothing is proven of who does not sign, and nothing is wrong with that yet. */
  private Proof proven(WireRequest request, Origin origin) {
    Optional<SignatureClaim> read = ClaimReader.read(request);
    if (read.isEmpty()) {
      return Proof.NONE;
    }
    SignatureClaim claim = read.get();
    long nowSeconds = clock.wallMillis() / 1_000;
    SignatureV4.checkTime(claim, nowSeconds);
    String caller = claim.accessKey() + " " + origin.address();
    wrong.check(caller);
    try {
      SessionClaims claims = session(claim, nowSeconds);
      Holder holder = holder(request, origin, claim, claims);
      return new Proof(
          holder,
          claims == null || claims.policy().isEmpty() ? null : List.of(policy(claims)),
          claim.scope().service(),
          claims,
          holder.principal() instanceof Principal.Service ? sources(request) : Map.of());
    } catch (TernException refusal) {
      wrong.note(caller);
      throw refusal;
    }
  }

  private @Nullable SessionClaims session(SignatureClaim claim, long nowSeconds) {
    if (claim.sessionToken().isEmpty()) {
      return null;
    }
    SessionClaims claims =
        open(claim.sessionToken())
            .filter(found -> found.accessKey().equals(claim.accessKey()))
            .orElseThrow(() -> new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID));
    if (claims.endsSeconds() <= nowSeconds) {
      throw new TernException(ErrorCode.EXPIRED_TOKEN);
    }
    return claims;
  }

  private Holder holder(
      WireRequest request, Origin origin, SignatureClaim claim, @Nullable SessionClaims claims) {
    List<KnownKey> keys =
        claims == null
            ? directory.keys(claim.accessKey())
            : temporary(claims, claim.sessionToken());
    TernException refusal = new TernException(ErrorCode.INVALID_CLIENT_TOKEN_ID);
    for (KnownKey key : keys) {
      try {
        signatures.verify(request, claim, key.secret(), origin.hosts());
        return key.holder();
      } catch (TernException mismatch) {
        refusal = mismatch;
      }
    }
    throw refusal;
  }

  /** The key of a session whose role is still there, and has not called its sessions back. */
  private List<KnownKey> temporary(SessionClaims claims, String token) {
    RoleSession session = claims.session();
    long revokedBefore =
        directory
            .roleAttributes(session.account(), session.role())
            .map(said -> Long.parseLong(said.getOrDefault(AccessNames.REVOKED, "0")))
            .orElse(Long.MAX_VALUE);
    return claims.issuedSeconds() < revokedBefore
        ? List.of()
        : directory
            .role(session.account(), session.role())
            .map(holder ->
                List.of(
                    new KnownKey(
                        claims.accessKey(),
                        tokens.join().secret(claims.accessKey(), token),
                        holder)))
            .orElse(List.of());
  }

  private Optional<SessionClaims> open(String token) {
    SessionTokens known = token.isEmpty() ? null : tokens.getNow(null);
    return known == null ? Optional.empty() : known.open(token);
  }

  private static PolicyDocument policy(SessionClaims claims) {
    return PolicyReader.read("", claims.policy(), PolicyReader.Owner.IDENTITY);
  }

  /** What stands in for a service of AWS says for which resource it acts. */
  private static Map<String, String> sources(WireRequest request) {
    return Map.of(
        "aws:sourcearn", request.header(SOURCE_ARN),
        "aws:sourceaccount", request.header(SOURCE_ACCOUNT));
  }
}
