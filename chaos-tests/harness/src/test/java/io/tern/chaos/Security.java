package io.tern.chaos;

import java.util.ArrayList;
import java.util.List;

/**
 * The security features that a cluster under test has switched on.
 *
 * @param authentication whether every call must be signed with a known access key
 * @param tls whether TLS is required, between the nodes and of clients
 * @param encryption whether messages and secrets are encrypted at rest
 */
public record Security(boolean authentication, boolean tls, boolean encryption) {
  public static final Security NONE = new Security(false, false, false);
  public static final Security ALL = new Security(true, true, true);

  /** Seven kinds, so that each meets every one of the six partition counts that seeds choose. */
  private static final List<Security> BY_SEED =
      List.of(
          NONE,
          ALL,
          new Security(true, false, false),
          ALL,
          new Security(false, true, false),
          ALL,
          new Security(false, false, true));

  private static final List<String> NAMES = List.of("authentication", "tls", "encryption");

  /** Of seven consecutive seeds three have all features, one has none, and three have one each. */
  public static Security ofSeed(long seed) {
    return BY_SEED.get(Math.floorMod(seed, BY_SEED.size()));
  }

  /** Reads {@code none}, {@code all}, or names of features separated by commas or plus signs. */
  public static Security parse(String text) {
    List<String> names =
        switch (text) {
          case "none" -> List.of();
          case "all" -> NAMES;
          default -> List.of(text.split("[,+]", -1));
        };
    if (!NAMES.containsAll(names)) {
      throw new IllegalArgumentException(
          "security is '" + text + "'; it must be none, all, or some of " + NAMES);
    }
    return new Security(
        names.contains("authentication"), names.contains("tls"), names.contains("encryption"));
  }

  /** As reports show it and {@link #parse} reads it. */
  @Override
  public String toString() {
    List<String> names = new ArrayList<>();
    if (authentication) {
      names.add("authentication");
    }
    if (tls) {
      names.add("tls");
    }
    if (encryption) {
      names.add("encryption");
    }
    return names.isEmpty() ? "none" : String.join("+", names);
  }
}
