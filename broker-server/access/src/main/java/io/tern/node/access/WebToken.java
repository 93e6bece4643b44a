package io.tern.node.access;

import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimNames;
import com.nimbusds.jwt.JWTClaimsSet;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.limits.ErrorCode;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unverified claims of a web identity token; {@link WebIdentities} verifies them.
 *
 * @param subject whom it was given to
 * @param issuer who gave it
 * @param audiences whom it is for
 * @param endsSeconds 0 for one that names no end, and so is good for nothing
 * @param claims all of them as text, by name in lower case; the member of an object is {@code
 *     object/member}
 * @param text the whole token, which is a secret
 */
public record WebToken(
    String subject,
    String issuer,
    List<String> audiences,
    long notBeforeSeconds,
    long endsSeconds,
    Map<String, List<String>> claims,
    String text) {
  private static final int PARTS = 3;

  /** The name of an object is repeated for each of its members. */
  private static final int OBJECT_NAME_CHARACTERS = 128;

  /**
   * Reads the claims, which are all that an open cluster needs. White space around the token is
   * ignored: SDKs send the line end of a token file along.
   *
   * @throws TernException INVALID_IDENTITY_TOKEN
   */
  public static WebToken read(String given) {
    String text = given.strip();
    try {
      Base64URL[] parts = JOSEObject.split(text);
      String payload = parts[1].decodeToString();
      // The library would take null, and a list of pairs, for an object.
      if (parts.length != PARTS || !payload.stripLeading().startsWith("{")) {
        throw new TernException(ErrorCode.INVALID_IDENTITY_TOKEN);
      }
      Map<String, Object> json = JSONObjectUtils.parse(payload);
      JWTClaimsSet claims = JWTClaimsSet.parse(json);
      return new WebToken(
          Objects.requireNonNullElse(claims.getSubject(), ""),
          Objects.requireNonNullElse(claims.getIssuer(), ""),
          claims.getAudience().stream().filter(Objects::nonNull).toList(),
          seconds(json.get(JWTClaimNames.NOT_BEFORE)),
          seconds(json.get(JWTClaimNames.EXPIRATION_TIME)),
          texts(json),
          text);
    } catch (ParseException malformed) {
      throw new TernException(ErrorCode.INVALID_IDENTITY_TOKEN);
    }
  }

  private static Map<String, List<String>> texts(Map<String, Object> json) {
    Map<String, List<String>> texts = new HashMap<>();
    json.forEach((name, value) -> {
      if (value instanceof Map<?, ?> object && name.length() <= OBJECT_NAME_CHARACTERS) {
        object.forEach((member, inner) -> add(texts, name + "/" + member, inner));
      } else {
        add(texts, name, value);
      }
    });
    return texts;
  }

  private static void add(Map<String, List<String>> texts, String name, @Nullable Object value) {
    Stream<?> values = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
    texts
        .computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
        .addAll(values.map(Objects::toString).toList());
  }

  /** Those of its audiences that the provider lists. */
  List<String> audiencesOf(ResourceDefinition provider) {
    return AccessNames.list(provider.attributes().getOrDefault(AccessNames.AUDIENCES, "")).stream()
        .filter(audiences::contains)
        .toList();
  }

  /** The first audience; empty when there is none. */
  public String audience() {
    return audiences.isEmpty() ? "" : audiences.getFirst();
  }

  /** Not through the library's dates, where a very large number overflows into the past. */
  private static long seconds(@Nullable Object claim) {
    return claim instanceof Number number ? number.longValue() : 0;
  }

  @Override
  public String toString() {
    return subject + " of " + issuer;
  }
}
