package io.tern.node.access;

import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.AccessLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ties a new session to its role and to the credentials that ask for it. STS calls this before it
 * checks the trust policy, so that an object that is replaced in between yields a dead session.
 */
public final class SessionSources {
  private SessionSources() {}

  /** The session as a caller with an access key, or with another session, gets it. */
  public static RoleSession ofCaller(
      RoleSession session, Identity caller, AccessDirectory directory) {
    SessionClaims parent = caller.proof().claims();
    if (parent != null) {
      return with(session, ofParent(parent.session(), directory), Map.of(), directory);
    }
    return with(session, ofKey(caller.accessKey(), directory), Map.of(), directory);
  }

  /** A key from a node's options is not in the catalogue, and other nodes may not have it. */
  static Stream<SessionSource> ofKey(String accessKey, AccessDirectory directory) {
    return directory.isRootKeyOption(accessKey)
        ? Stream.empty()
        : Stream.of(
            SessionSource.of(AccessNames.global(ResourceKind.ACCESS_KEY, accessKey), directory));
  }

  /** The session as a caller with that web identity token gets it. */
  public static RoleSession ofToken(
      RoleSession session, WebToken token, AccessDirectory directory) {
    Optional<ResourceDefinition> provider = directory.provider(token.issuer());
    String name = provider.map(found -> found.key().name()).orElse("");
    Map<String, List<String>> claims =
        new TreeMap<>(
            Map.of(
                "sub",
                List.of(token.subject()),
                "aud",
                provider.map(token::audiencesOf).orElse(List.of()),
                "amr",
                token.claims().getOrDefault("amr", List.of())));
    claims
        .values()
        .removeIf(
            values -> String.join(" ", values).length() > AccessLimits.SESSION_CLAIM_CHARACTERS);
    return with(
        session,
        Stream.of(
            SessionSource.of(AccessNames.global(ResourceKind.IDENTITY_PROVIDER, name), directory)),
        claims,
        directory);
  }

  /**
   * The issuer of the token that was exchanged for this very session, not for an earlier one in a
   * chain.
   */
  static Optional<String> issuer(RoleSession session, AccessDirectory directory) {
    List<SessionSource> sources = session.sources();
    return sources.size() == 2
            && sources.getLast().object().kind() == ResourceKind.IDENTITY_PROVIDER
        ? directory
            .find(sources.getLast().object())
            .map(provider -> provider.attributes().get(AccessNames.ISSUER))
        : Optional.empty();
  }

  /** The key or provider comes first, so that no chain of roles is long enough to drop it. */
  private static Stream<SessionSource> ofParent(RoleSession parent, AccessDirectory directory) {
    return parent.sources().isEmpty() && !parent.isOfKey()
        ? Stream.of(role(parent, directory))
        : parent.sources().stream().sorted(Comparator.comparing(SessionSource::isRole));
  }

  private static RoleSession with(
      RoleSession session,
      Stream<SessionSource> credentials,
      Map<String, List<String>> claims,
      AccessDirectory directory) {
    return new RoleSession(
        session.account(),
        session.path(),
        session.role(),
        session.name(),
        Stream.concat(Stream.of(role(session, directory)), credentials)
            .distinct()
            .limit(AccessLimits.SESSION_SOURCES)
            .toList(),
        claims);
  }

  private static SessionSource role(RoleSession session, AccessDirectory directory) {
    return SessionSource.of(
        AccessNames.of(ResourceKind.ROLE, session.account(), session.role()), directory);
  }
}
