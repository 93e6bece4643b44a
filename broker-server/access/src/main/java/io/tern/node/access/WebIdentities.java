package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Finds out whether a web identity token is true, and whether its owner may take a role: so pods
 * sign in with their service accounts. An open cluster takes every token as it is.
 */
public final class WebIdentities {
  private static final String ACTION = "sts:AssumeRoleWithWebIdentity";

  /** Where the keys of a provider are when its definition has none. */
  @FunctionalInterface
  public interface KeySource {
    /** The JSON Web Key Set of an issuer. */
    CompletableFuture<String> fetch(KeyLocation location);
  }

  private final AccessDirectory directory;
  private final Authorizer authorizer;
  private final DenialLog notes;
  private final ProviderKeys published;
  private final WallClock clock;

  public WebIdentities(
      AccessDirectory directory,
      Authorizer authorizer,
      DenialLog notes,
      KeySource source,
      WallClock clock) {
    this.directory = directory;
    this.authorizer = authorizer;
    this.notes = notes;
    this.published = new ProviderKeys(source, clock);
    this.clock = clock;
  }

  /**
   * Whether the token is true and the role may be taken with it; in a closed cluster anything else
   * is a failure.
   */
  public CompletableFuture<Boolean> prove(Identity caller, WebToken token, RoleSession session) {
    return CompletableFuture.completedFuture(token)
        .thenCompose(_ -> check(caller, token, session))
        .handle((_, failure) -> {
          AccessMode mode = directory.mode();
          if (failure != null && mode == AccessMode.CLOSED) {
            throw new CompletionException(RaftFailure.causeOf(failure));
          }
          if (failure != null
              && mode == AccessMode.LOG
              && RaftFailure.causeOf(failure) instanceof TernException refusal) {
            notes.unproven(
                token.subject(),
                caller.origin(),
                refusal,
                false,
                () -> new ClaimedOperation("sts", "AssumeRoleWithWebIdentity", caller.region()));
          }
          return failure == null;
        });
  }

  private CompletableFuture<Void> check(Identity caller, WebToken token, RoleSession session) {
    ResourceDefinition provider =
        directory
            .provider(token.issuer())
            .orElseThrow(
                () -> refused("No OpenIDConnect provider found in your account for ", token));
    long now = clock.wallMillis() / 1_000;
    if (token.endsSeconds() < now - AccessLimits.TOKEN_SKEW_SECONDS) {
      throw new TernException(ErrorCode.EXPIRED_IDENTITY_TOKEN);
    }
    if (token.notBeforeSeconds() > now + AccessLimits.TOKEN_SKEW_SECONDS) {
      throw refused("The token is not valid yet (see its nbf claim). Issuer: ", token);
    }
    List<String> audiences = token.audiencesOf(provider);
    if (audiences.isEmpty()) {
      throw refused("Incorrect token audience of ", token);
    }
    String given = provider.attributes().getOrDefault(AccessNames.KEYS, "");
    CompletableFuture<Boolean> verified =
        given.isEmpty()
            ? published.signed(KeyLocation.of(provider.attributes()), token)
            : CompletableFuture.completedFuture(KeySet.read(given).signed(token));
    return verified.thenAccept(isSigned -> {
      if (!isSigned) {
        throw refused("The token's signature does not match any key of ", token);
      }
      caller.verified(new WebIdentity(token.issuer(), audiences.getFirst(), token.subject()));
      checkTrust(caller, provider.key().name(), token, audiences, session);
    });
  }

  private static TernException refused(String why, WebToken token) {
    return new TernException(ErrorCode.INVALID_IDENTITY_TOKEN, why + token.issuer());
  }

  /** What stands before the name of a claim in its condition key. */
  static String keyPrefix(String issuer) {
    return withoutScheme(issuer).toLowerCase(Locale.ROOT) + ":";
  }

  static String providerArn(String account, String issuer) {
    return Arn.of("iam", "", account, "oidc-provider/" + withoutScheme(issuer));
  }

  private static String withoutScheme(String issuer) {
    return issuer.replaceFirst("^https?://", "");
  }

  /** The role's own policy names the provider, and mostly the subject. */
  private void checkTrust(
      Identity caller,
      String provider,
      WebToken token,
      List<String> audiences,
      RoleSession session) {
    Principal vouched =
        new Principal.Federated(
            provider, providerArn(session.account(), token.issuer()), token.subject());
    String prefix = keyPrefix(token.issuer());
    Map<String, List<String>> keys = new HashMap<>();
    token.claims().forEach((name, values) -> keys.put(prefix + name, values));
    keys.put(prefix + "sub", List.of(token.subject()));
    keys.put(prefix + "aud", audiences);
    keys.put(prefix + "oaud", audiences);
    keys.put("sts:rolesessionname", List.of(session.name()));
    AccessRequest accessRequest = AccessRequest.of(ACTION, session, directory).with(keys);
    Verdict verdict =
        authorizer
            .ask(vouched, Identity.Proof.NONE, accessRequest, caller.origin(), caller.region())
            .verdict();
    if (!verdict.isAllowed()) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED, "Not authorized to perform " + ACTION, verdict.cause());
    }
  }
}
