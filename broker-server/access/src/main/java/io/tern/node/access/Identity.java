package io.tern.node.access;

import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.HeaderNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Who makes a call, over HTTP or over gRPC. Only this package can make one. */
public final class Identity {
  private final String senderId;
  private final String account;
  private final String homeAccount;
  private final String region;
  private final boolean namesRegion;
  private final String accessKey;
  private final Origin origin;
  private final Proof proof;
  private final Principal principal;
  private final Supplier<Identity> again;
  private volatile @Nullable Identity later;
  private volatile @Nullable WebIdentity webIdentity;

  /**
   * How the caller proved who he is.
   *
   * @param key that he signed with; null when he proved nothing
   * @param session what his session may do at most; null for no such bounds
   * @param service that the request was signed for; empty when nothing was checked
   * @param signedHeaders their names, as the signature lists them; empty when none was checked
   * @param claims of a temporary key; null for others
   * @param facts that only some may say of themselves
   * @param changes of the {@link AccessDirectory} before it was asked; negative when it was not
   */
  record Proof(
      @Nullable KnownKey key,
      @Nullable List<PolicyDocument> session,
      String service,
      String signedHeaders,
      @Nullable SessionClaims claims,
      Map<String, String> facts,
      long changes) {
    static final Proof NONE = without(null, -1);

    /** One without a signature. */
    Proof(
        @Nullable KnownKey key,
        @Nullable List<PolicyDocument> session,
        String service,
        @Nullable SessionClaims claims,
        Map<String, String> facts,
        long changes) {
      this(key, session, service, "", claims, facts, changes);
    }

    static Proof without(@Nullable SessionClaims claims, long changes) {
      return new Proof(null, null, "", claims, Map.of(), changes);
    }

    /** Who acts by it; null when it says nothing. */
    @Nullable Principal principal() {
      Principal holder = key == null ? null : key.holder().principal();
      if (claims == null || isKeySession()) {
        return holder;
      }
      return holder instanceof Principal.Session role
          ? new Principal.Session(
              role.account(), role.path(), role.role(), role.roleId(), claims.session().name())
          : claims.session().principal();
    }

    /** Whether the credentials are from GetSessionToken. */
    boolean isKeySession() {
      return claims != null && claims.session().isOfKey();
    }

    /** The key whose rate limits apply: such a session shares them with the key it acts as. */
    @Nullable KnownKey countedKey() {
      return key != null && claims != null && isKeySession()
          ? new KnownKey(claims.session().name(), "", key.holder(), key.rate())
          : key;
    }

    @Nullable PolicyHolder holder() {
      return key == null ? null : key.holder();
    }
  }

  Identity(
      String senderId,
      String account,
      String region,
      String accessKey,
      Origin origin,
      Proof proof,
      Supplier<Identity> again) {
    this(senderId, account, region, /* namesRegion= */ false, accessKey, origin, proof, again);
  }

  Identity(
      String senderId,
      String account,
      String region,
      boolean namesRegion,
      String accessKey,
      Origin origin,
      Proof proof,
      Supplier<Identity> again) {
    this.namesRegion = namesRegion;
    this.senderId = senderId;
    this.account = account;
    this.homeAccount = account;
    this.region = region;
    this.accessKey = accessKey;
    this.origin = origin;
    this.proof = proof;
    Principal proven = proof.principal();
    this.principal =
        proven != null
            ? proven
            : accessKey.isEmpty() ? new Principal.Anonymous() : new Principal.Root(account);
    this.again = again;
  }

  private Identity(Identity home, String account) {
    this.namesRegion = home.namesRegion;
    this.senderId = home.senderId;
    this.account = account;
    this.homeAccount = home.homeAccount;
    this.region = home.region;
    this.accessKey = home.accessKey;
    this.origin = home.origin;
    this.proof = home.proof;
    this.principal = home.principal;
    this.again = () -> home.again.get().actingIn(account);
  }

  /** The same caller at work in that account. The {@link Authorizer} decides whether it may. */
  public Identity actingIn(String other) {
    return other.equals(account) ? this : new Identity(this, other);
  }

  /** Whether the caller acts in another account than that of its credentials. */
  public boolean isGuest() {
    return !account.equals(homeAccount);
  }

  /** The account of the caller's credentials. */
  public String homeAccount() {
    return homeAccount;
  }

  /** What receivers see as the sender of a message. */
  public String senderId() {
    return senderId;
  }

  /** The account that owns what the caller makes. */
  public String account() {
    return account;
  }

  /** The one the request was signed for, else the configured one; topics live in it. */
  public String region() {
    return region;
  }

  /** Whether the caller has chosen its region, as the AWS SDKs do and Tern's own tools do not. */
  public boolean namesRegion() {
    return namesRegion;
  }

  /** Whether the request came with credentials. */
  public boolean signed() {
    return !accessKey.isEmpty();
  }

  /** Whether the caller has proven a signature that does not cover this header. */
  public boolean hasSignatureWithout(String header) {
    return !proof.signedHeaders().isEmpty() && !HeaderNames.of(proof.signedHeaders()).has(header);
  }

  /** Empty for who did not sign. */
  public String accessKey() {
    return accessKey;
  }

  /** Who acts. Where nothing is checked, everybody who signs is the owner of the account. */
  public Principal principal() {
    return principal;
  }

  /** Whether the caller proved to have an access key; an open cluster does not check. */
  public boolean isAuthenticated() {
    return proof.key() != null;
  }

  /** For the audit log: whom the verified token in this call names, if it has one. */
  public Optional<WebIdentity> webIdentity() {
    return Optional.ofNullable(webIdentity);
  }

  /** The token is in the body of the call, so it is verified after the identity was made. */
  void verified(WebIdentity named) {
    webIdentity = named;
  }

  /** Where the request came from. */
  public Origin origin() {
    return origin;
  }

  /** Seconds since 1970 when his credentials end; the greatest number for those that do not. */
  public long endsSeconds() {
    SessionClaims claims = proof.claims();
    return claims == null || claims.endsSeconds() == 0 ? Long.MAX_VALUE : claims.endsSeconds();
  }

  /**
   * The same caller as his credentials prove him by now: a stream outlasts keys, rights and the
   * mode.
   *
   * @param changes of the {@link AccessDirectory}
   * @throws TernException when they prove nothing
   */
  Identity provenAt(long changes) {
    Identity known = Objects.requireNonNullElse(later, this);
    if (known.proof.changes() != changes) {
      known = again.get();
      later = known;
    }
    return known;
  }

  Proof proof() {
    return proof;
  }
}
