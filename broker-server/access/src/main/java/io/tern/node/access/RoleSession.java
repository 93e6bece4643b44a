package io.tern.node.access;

import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.Sha256;
import io.tern.state.Arn;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A role that somebody has taken for a while.
 *
 * @param path begins and ends with a slash
 * @param name of the session
 * @param sources what the session depends on, its own role first; empty before {@link
 *     SessionSources} has added them, and in tokens of releases that did not
 * @param claims those of its web identity token that policies can compare, by name; empty in other
 *     sessions, and in tokens of older releases
 */
public record RoleSession(
    String account,
    String path,
    String role,
    String name,
    List<SessionSource> sources,
    Map<String, List<String>> claims) {
  private static final Pattern ROLE =
      Pattern.compile("role(/(?:[!-~]{1,511}/)?)([\\w+=,.@-]{1,64})");
  private static final int ID_DIGITS = 17;

  /** A session that names its role only. */
  public RoleSession(String account, String path, String role, String name) {
    this(account, path, role, name, List.of(), Map.of());
  }

  /**
   * A session from GetSessionToken. It has no role, and its name is the access key that it acts as.
   * Releases without that operation find no role for it, and refuse it.
   */
  static RoleSession ofKey(String account, String accessKey, List<SessionSource> sources) {
    return new RoleSession(account, "/", "", accessKey, sources, Map.of());
  }

  boolean isOfKey() {
    return role.isEmpty();
  }

  /** The session of that role; empty when the ARN is none of a role. */
  public static Optional<RoleSession> of(String roleArn, String name) {
    return Arn.identity(roleArn)
        .flatMap(arn -> {
          Matcher parts = ROLE.matcher(arn.resource());
          return parts.matches()
              ? Optional.of(new RoleSession(arn.account(), parts.group(1), parts.group(2), name))
              : Optional.empty();
        });
  }

  /** Who acts in it. */
  public Principal.Session principal() {
    String version = sources.isEmpty() ? "" : sources.getFirst().version();
    return new Principal.Session(account, path, role, roleId(account, path, role, version), name);
  }

  /** What tells a role that is created now from all others of its name. */
  public static String version(long nowSeconds, String random) {
    return nowSeconds + "-" + random;
  }

  /** When the role of that version was created; 0 for one that was stored without a version. */
  static long createdSeconds(String version) {
    return version.isEmpty() ? 0 : Long.parseLong(version, 0, version.indexOf('-'), 10);
  }

  /** A role has the same id on every node, and a later role of its name has another. */
  public static String roleId(String account, String path, String role, String version) {
    String arn = account + path + role + version;
    return "AROA"
        + Sha256.digest(arn.getBytes(StandardCharsets.UTF_8))
            .substring(0, ID_DIGITS)
            .toUpperCase(Locale.ROOT);
  }
}
