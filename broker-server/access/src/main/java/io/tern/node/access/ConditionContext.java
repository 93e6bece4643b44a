package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.protocols.policy.ConditionKeys;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.UnknownFact;
import io.tern.state.Arn;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What conditions of policies may compare, worked out when one asks: most calls meet none. Made by
 * the {@link Authorizer}.
 *
 * @param organization what the cluster is called in policies; empty for nothing
 */
record ConditionContext(
    AccessRequest accessRequest,
    Identity.Proof proof,
    Origin origin,
    String region,
    String organization,
    WallClock clock,
    AccessDirectory directory)
    implements Function<String, List<String>> {
  private static final String RESOURCE_TAG = "aws:resourcetag/";
  private static final String IAM_RESOURCE_TAG = "iam:resourcetag/";
  private static final String PRINCIPAL_TAG = "aws:principaltag/";

  @Override
  public List<String> apply(String key) {
    PolicyHolder holder = proof.holder();
    if (key.startsWith(RESOURCE_TAG)
        || (key.startsWith(IAM_RESOURCE_TAG)
            && Arn.split(accessRequest.resource())
                .filter(arn -> arn.service().equals("iam"))
                .isPresent())) {
      return tag(accessRequest.tags(), key.substring(key.indexOf('/') + 1));
    }
    if (key.startsWith(PRINCIPAL_TAG) && holder != null) {
      return tag(holder.tags(), key.substring(PRINCIPAL_TAG.length()));
    }
    String value = value(key);
    List<String> known = value.isEmpty() ? accessRequest.facts().get(key) : List.of(value);
    return known == null ? notSupplied(key) : known;
  }

  private List<String> notSupplied(String key) {
    SessionClaims claims = proof.claims();
    String prefix = issuer().map(WebIdentities::keyPrefix).filter(key::startsWith).orElse("");
    if (claims != null && !prefix.isEmpty()) {
      String name = key.substring(prefix.length());
      return claims
          .session()
          .claims()
          .getOrDefault(
              name,
              name.equals("sub") || name.equals("aud")
                  ? UnknownFact.PRESENT
                  : UnknownFact.UNSUPPORTED);
    }
    if (key.lastIndexOf('.', key.indexOf(':')) >= 0) {
      // The claims of a connector's author were checked earlier, like the provider. Other callers
      // have none of this issuer.
      return accessRequest.facts().getOrDefault("aws:federatedprovider", List.of());
    }
    boolean lacksOrganization =
        key.endsWith("orgpaths") && value(key.replace("orgpaths", "orgid")).isEmpty();
    return !lacksOrganization
            && ConditionKeys.support(accessRequest.action(), key)
                == ConditionKeys.Support.UNSUPPORTED
        ? UnknownFact.UNSUPPORTED
        : List.of();
  }

  /** The issuer of the token with which the caller got its session. */
  private Optional<String> issuer() {
    return Optional.ofNullable(proof.claims())
        .flatMap(claims -> SessionSources.issuer(claims.session(), directory));
  }

  private String value(String key) {
    SessionClaims claims = proof.claims();
    PolicyHolder holder = proof.holder();
    return switch (key) {
      case "aws:sourceip" -> origin.address();
      case "aws:securetransport" -> Boolean.toString(origin.isSecure());
      case "aws:useragent" -> origin.userAgent();
      case "aws:referer" -> origin.referer();
      case "aws:federatedprovider" ->
          holder == null
              ? ""
              : issuer()
                  .map(issuer -> WebIdentities.providerArn(holder.account(), issuer))
                  .orElse("");
      case "aws:currenttime" -> Instant.ofEpochSecond(clock.wallMillis() / 1_000).toString();
      case "aws:epochtime" -> Long.toString(clock.wallMillis() / 1_000);
      case "aws:requestedregion" -> region;
      case "aws:viaawsservice" ->
          Boolean.toString(accessRequest.facts().containsKey("aws:calledvia"));
      case "aws:resourceaccount" -> accessRequest.owner();
      case "aws:resourceorgid" -> organization;
      // Strangers and services belong to no account.
      case "aws:principalorgid" ->
          holder == null || holder.principal() instanceof Principal.Service ? "" : organization;
      case "aws:sourceorgid" ->
          accessRequest.facts().containsKey("aws:sourceaccount") ? organization : "";
      case "aws:tokenissuetime" ->
          claims == null ? "" : Instant.ofEpochSecond(claims.issuedSeconds()).toString();
      case "aws:multifactorauthpresent" -> claims == null ? "" : "false";
      case "aws:sourceidentity" -> claims == null ? "" : claims.sourceIdentity();
      default -> proof.facts().getOrDefault(key, "");
    };
  }

  private static List<String> tag(Map<String, String> tags, String name) {
    return tags.entrySet().stream()
        .filter(tag -> tag.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .toList();
  }
}
