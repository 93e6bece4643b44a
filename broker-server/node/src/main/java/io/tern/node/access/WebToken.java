package io.tern.node.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.protocols.JsonValue;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A web identity token as it says itself; {@link WebIdentities} finds out whether that is true.
 *
 * @param subject whom it was given to
 * @param issuer who gave it
 * @param audience whom it is for; of several the first
 * @param audiences all of them
 * @param endsSeconds 0 for one that names no end, and so is good for nothing
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record WebToken(
    String subject,
    String issuer,
    String audience,
    List<String> audiences,
    String algorithm,
    String keyId,
    long notBeforeSeconds,
    long endsSeconds,
    byte[] signed,
    byte[] signature) {
  private static final int PARTS = 3;

  /**
   * Reads a token. An open cluster needs its claims only; a header or a signature that cannot be
   * read is empty, and so proves nothing.
   *
   * @throws TernException INVALID_IDENTITY_TOKEN
   */
  public static WebToken read(String token) {
    String[] parts = token.split("\\.", -1);
    try {
      if (parts.length == PARTS) {
        Map<String, JsonValue> header = members(parts[0]).orElse(Map.of());
        Map<String, JsonValue> claims =
            members(parts[1]).orElseThrow(() -> new IllegalArgumentException("no object"));
        List<String> audiences = texts(claims.get("aud"));
        return new WebToken(
            text(claims, "sub"),
            text(claims, "iss"),
            audiences.isEmpty() ? "" : audiences.getFirst(),
            audiences,
            text(header, "alg"),
            text(header, "kid"),
            seconds(claims, "nbf"),
            seconds(claims, "exp"),
            token.substring(0, token.lastIndexOf('.')).getBytes(US_ASCII),
            decoded(parts[2]));
      }
    } catch (IllegalArgumentException malformed) {
      // Told below.
    }
    throw new TernException(ErrorCode.INVALID_IDENTITY_TOKEN);
  }

  private static Optional<Map<String, JsonValue>> members(String part) {
    return JsonValue.parseObject(new String(decoded(part), UTF_8)).map(object -> object.members());
  }

  private static byte[] decoded(String part) {
    try {
      return Base64.getUrlDecoder().decode(part);
    } catch (IllegalArgumentException noBase64) {
      return new byte[0];
    }
  }

  private static String text(Map<String, JsonValue> members, String name) {
    return members.get(name) instanceof JsonValue.Text text ? text.text() : "";
  }

  /** One, or a list of them. */
  private static List<String> texts(@Nullable JsonValue value) {
    List<JsonValue> all =
        value instanceof JsonValue.Items items
            ? items.items()
            : value == null ? List.of() : List.of(value);
    return all.stream()
        .filter(JsonValue.Text.class::isInstance)
        .map(each -> ((JsonValue.Text) each).text())
        .toList();
  }

  private static long seconds(Map<String, JsonValue> members, String name) {
    return members.get(name) instanceof JsonValue.Literal number
        ? (long) Double.parseDouble(number.text())
        : 0;
  }
}
