package io.tern.node.access;

import io.tern.protocols.policy.Principal;
import io.tern.protocols.signature.Sha256;
import io.tern.state.Arn;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A role that somebody has taken for a while.
 *
 * @param path begins and ends with a slash
 * @param name of the session
 */
public record RoleSession(String account, String path, String role, String name) {
  private static final Pattern ROLE =
      Pattern.compile("role(/(?:[!-~]{1,511}/)?)([\\w+=,.@-]{1,64})");
  private static final int ID_DIGITS = 17;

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
    return new Principal.Session(account, path, role, roleId(account, path, role), name);
  }

  /** A role has the same id on every node and for good. */
  public static String roleId(String account, String path, String role) {
    String arn = account + path + role;
    return "AROA"
        + Sha256.digest(arn.getBytes(StandardCharsets.UTF_8))
            .substring(0, ID_DIGITS)
            .toUpperCase(Locale.ROOT);
  }
}
