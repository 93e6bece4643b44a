package io.tern.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.protocols.signature.SigningKey;
import io.tern.state.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What callers in a role carry for us, sealed with the cluster's key: nobody keeps sessions. The
 * secret of a temporary key follows from its id, so every node knows it.
 */
public final class SessionTokens {
  /** Of a version that knew no keys and no end: good for saying who one is. */
  private static final String NAMES_ONLY = "v1.";

  private static final String VERSION = "v2.";
  private static final String BETWEEN = "\n";
  private static final int PARTS = 10;

  private final Seal seal;
  private final SigningKey secretKey;

  /**
   * @param sealingKey the cluster's: what one node gave out, every other knows
   */
  public SessionTokens(Bytes sealingKey) {
    this.seal = new Seal(sealingKey, "sessions");
    this.secretKey = new SigningKey(new SigningKey(sealingKey.array()).sign("secrets of sessions"));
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
                AccessNames.text(claims.policyNames())));
    return VERSION
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(seal.seal(content.getBytes(UTF_8)));
  }

  /** What the owner of a temporary key signs with. */
  public String secret(String accessKey) {
    return Base64.getEncoder().withoutPadding().encodeToString(secretKey.sign(accessKey));
  }

  /** What a token says; empty for one that this cluster did not make. */
  public Optional<SessionClaims> open(String token) {
    boolean isOld = token.startsWith(NAMES_ONLY);
    if (!isOld && !token.startsWith(VERSION)) {
      return Optional.empty();
    }
    try {
      return seal.open(Base64.getUrlDecoder().decode(token.substring(VERSION.length())))
          .map(content -> new String(content, UTF_8).split(BETWEEN, -1))
          .filter(parts -> parts.length == (isOld ? 4 : PARTS))
          .map(SessionTokens::claims);
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  private static SessionClaims claims(String[] parts) {
    RoleSession session = new RoleSession(parts[0], parts[1], parts[2], parts[3]);
    return parts.length < PARTS
        ? new SessionClaims(session, "", 0, 0, "", "", List.of())
        : new SessionClaims(
            session,
            parts[4],
            Long.parseLong(parts[5]),
            Long.parseLong(parts[6]),
            parts[7],
            new String(Base64.getDecoder().decode(parts[8]), UTF_8),
            AccessNames.list(parts[9]));
  }
}
