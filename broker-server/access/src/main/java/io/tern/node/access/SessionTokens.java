package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.secrets.Keyring;
import io.tern.protocols.signature.SigningKey;
import io.tern.state.Bytes;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What callers in a role carry for us, sealed with the cluster's key: nobody keeps sessions. The
 * secret of a temporary key follows from its id, so every node knows it.
 */
public final class SessionTokens {
  /** Of a version that knew no keys and no end: good for saying who one is. */
  private static final String NAMES_ONLY = "v1.";

  private static final String VERSION = "v2.";
  private static final String BETWEEN = "\n";

  /**
   * Names of policies may follow them, then the sources, then the claims. Readers ignore further
   * parts.
   */
  private static final int PARTS = 9;

  /** With a master key: then follows the generation of the data key. */
  private static final String OF_GENERATION = "v3.";

  private static final Pattern HEAD = Pattern.compile("v[12]\\.|v3\\.([1-9]\\d{0,8})\\.");

  private record Keys(TokenCipher seal, SigningKey secrets) {
    static Keys of(Bytes key) {
      return new Keys(
          new TokenCipher(key, "sessions"),
          new SigningKey(new SigningKey(key.array()).sign("secrets of sessions")));
    }
  }

  private final Keyring keyring;

  /** By generation; 0 is that of the sealing key. */
  private final Map<Integer, Keys> keys = new ConcurrentHashMap<>();

  /**
   * @param sealingKey the cluster's: what one node gave out, every other knows
   * @param keyring takes its place once it seals, for the sealing key may have lain open
   */
  public SessionTokens(Bytes sealingKey, Keyring keyring) {
    this.keyring = keyring;
    keys.put(0, Keys.of(sealingKey));
  }

  /** The token of a session. */
  public String make(SessionClaims claims) {
    RoleSession session = claims.session();
    String content =
        String.join(
            BETWEEN,
            List.of(
                session.account(),
                session.path(),
                session.role(),
                session.name(),
                claims.accessKey(),
                Long.toString(claims.issuedSeconds()),
                Long.toString(claims.endsSeconds()),
                claims.sourceIdentity(),
                Base64.getEncoder().encodeToString(claims.policy().getBytes(UTF_8)),
                AccessNames.text(claims.policyNames()),
                String.join(" ", session.sources().stream().map(SessionSource::text).toList()),
                claimsText(session.claims())));
    int generation = keyring.generation();
    return head(generation)
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(keys(generation).seal().seal(content.getBytes(UTF_8)));
  }

  /** What the owner of a temporary key signs with. */
  public String secret(String accessKey, String token) {
    return Base64.getEncoder()
        .withoutPadding()
        .encodeToString(keys(generation(token)).secrets().sign(accessKey));
  }

  /** What a token says; empty for one that this cluster did not make. */
  public Optional<SessionClaims> open(String token) {
    int generation = generation(token);
    if (generation != 0 && !keyring.has(generation)) {
      return Optional.empty();
    }
    try {
      return keys(generation)
          .seal()
          .open(Base64.getUrlDecoder().decode(token.substring(head(generation).length())))
          .map(content -> new String(content, UTF_8).split(BETWEEN, -1))
          .filter(parts -> parts.length >= (token.startsWith(NAMES_ONLY) ? 4 : PARTS))
          .map(SessionTokens::claims)
          .filter(claims -> claims.survivesRotation(keyring, generation));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  private Keys keys(int generation) {
    return keys.computeIfAbsent(generation, _ -> Keys.of(keyring.sessionKey(generation)));
  }

  private static String head(int generation) {
    return generation == 0 ? VERSION : OF_GENERATION + generation + ".";
  }

  /** Below 0 for what is no token of ours. */
  static int generation(String token) {
    Matcher head = HEAD.matcher(token);
    if (!head.lookingAt()) {
      return -1;
    }
    return head.group(1) == null ? 0 : Integer.parseInt(head.group(1));
  }

  /** Spaces separate the claims, and commas the name and the values of each. */
  private static String claimsText(Map<String, List<String>> claims) {
    return claims.entrySet().stream()
        .map(claim ->
            claim.getValue().stream()
                .map(value -> "," + URLEncoder.encode(value, UTF_8))
                .collect(Collectors.joining("", claim.getKey(), "")))
        .collect(Collectors.joining(" "));
  }

  private static Map<String, List<String>> parseClaims(String text) {
    return Stream.of(text.split(" ", -1))
        .filter(claim -> !claim.isEmpty())
        .map(claim -> claim.split(",", -1))
        .collect(
            Collectors.toUnmodifiableMap(
                words -> words[0],
                words ->
                    Stream.of(words)
                        .skip(1)
                        .map(value -> URLDecoder.decode(value, UTF_8))
                        .toList()));
  }

  private static SessionClaims claims(String[] parts) {
    List<SessionSource> sources =
        parts.length <= PARTS + 1 || parts[PARTS + 1].isEmpty()
            ? List.of()
            : Stream.of(parts[PARTS + 1].split(" ", -1)).map(SessionSource::parse).toList();
    RoleSession session =
        new RoleSession(
            parts[0],
            parts[1],
            parts[2],
            parts[3],
            sources,
            parseClaims(parts.length > PARTS + 2 ? parts[PARTS + 2] : ""));
    return parts.length < PARTS
        ? new SessionClaims(session, "", 0, 0, "", "", List.of())
        : new SessionClaims(
            session,
            parts[4],
            Long.parseLong(parts[5]),
            Long.parseLong(parts[6]),
            parts[7],
            new String(Base64.getDecoder().decode(parts[8]), UTF_8),
            parts.length == PARTS ? List.of() : AccessNames.list(parts[PARTS]));
  }
}
