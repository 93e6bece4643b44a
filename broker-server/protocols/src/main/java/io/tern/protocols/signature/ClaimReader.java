package io.tern.protocols.signature;

import io.tern.protocols.CredentialScope;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads what a request says about its signature, from its header or from a presigned URL. */
public final class ClaimReader {
  private static final String AUTHORIZATION = "authorization";
  private static final String ANY_VERSION = "AWS4-";
  private static final String PRESIGNED = "X-Amz-";
  private static final String ALGORITHM = "Algorithm";
  private static final String CREDENTIAL = "Credential";
  private static final String SIGNED_HEADERS = "SignedHeaders";
  private static final String SIGNATURE = "Signature";
  private static final List<String> OF_URL =
      List.of(ALGORITHM, CREDENTIAL, SIGNATURE, SIGNED_HEADERS, "Date");
  private static final int CREDENTIAL_PARTS = 5;

  private ClaimReader() {}

  /**
   * The claim of a request; empty for one that is not signed, which another scheme of authorization
   * is as well.
   *
   * @throws TernException when the claim lacks a part or cannot be read, or is of the version
   *     before
   */
  public static Optional<SignatureClaim> read(WireRequest request) {
    String header = request.header(AUTHORIZATION);
    boolean inHeader = header.startsWith(ANY_VERSION);
    Map<String, String> inUrl = ofUrl(request.rawQuery());
    boolean isInUrl = inUrl.containsKey(SIGNATURE) || inUrl.containsKey(CREDENTIAL);
    if (inHeader && isInUrl) {
      throw Refusals.incomplete(
          "A request can be signed in its Authorization header or in its URL, but not in both.");
    }
    if (inHeader) {
      return Optional.of(ofHeader(request, header));
    }
    if (isInUrl) {
      return Optional.of(ofUrl(inUrl));
    }
    if (FormerVersion.signed(request)) {
      throw new TernException(ErrorCode.INVALID_SECURITY);
    }
    return Optional.empty();
  }

  private static SignatureClaim ofHeader(WireRequest request, String header) {
    if (header.length() > AccessLimits.SIGNATURE_CHARACTERS) {
      throw Refusals.incomplete("The Authorization header is too long.");
    }
    if (!header.startsWith(SignatureScope.ALGORITHM + " ")) {
      requireAlgorithm(Pieces.of(header, ' ').getFirst());
    }
    Authorization parts = Authorization.of(header, SignatureScope.ALGORITHM.length());
    String date = request.header("x-amz-date");
    String moment = SignedMoment.basic(date.isEmpty() ? request.header("date") : date);
    parts.requireParts(!moment.isEmpty());
    return claim(parts, moment, 0, request.header("x-amz-security-token"));
  }

  /** The parameters of a signature, without what all their names begin with. */
  private static Map<String, String> ofUrl(String rawQuery) {
    if (rawQuery.isEmpty()) {
      return Map.of();
    }
    Map<String, String> parts = new HashMap<>();
    for (String part : Pieces.of(rawQuery, '&')) {
      int equals = part.indexOf('=');
      String name = CanonicalRequest.strict(equals < 0 ? part : part.substring(0, equals));
      String value = equals < 0 ? "" : part.substring(equals + 1);
      if (name.startsWith(PRESIGNED)
          && parts.put(name.substring(PRESIGNED.length()), decoded(value)) != null) {
        throw Refusals.incomplete("The URL has the parameter '" + name + "' twice.");
      }
    }
    return parts;
  }

  private static SignatureClaim ofUrl(Map<String, String> parts) {
    requireAlgorithm(parts.getOrDefault(ALGORITHM, SignatureScope.ALGORITHM));
    for (String name : OF_URL) {
      if (parts.getOrDefault(name, "").isEmpty()) {
        throw Refusals.incomplete(
            "AWS query-string parameters must include '"
                + PRESIGNED
                + name
                + "'. Re-examine the query-string parameters.");
      }
    }
    return claim(
        new Authorization(
            parts.getOrDefault(CREDENTIAL, ""),
            parts.getOrDefault(SIGNED_HEADERS, ""),
            parts.getOrDefault(SIGNATURE, "")),
        parts.getOrDefault("Date", ""),
        // Without it a URL lasts as long as a signed header. The SDK for Go leaves it out.
        parts.containsKey("Expires")
            ? validSeconds(parts.get("Expires"))
            : AccessLimits.SIGNATURE_SKEW_SECONDS,
        parts.getOrDefault("Security-Token", ""));
  }

  private static SignatureClaim claim(
      Authorization parts, String moment, long validSeconds, String sessionToken) {
    List<String> elements = Pieces.of(parts.credential(), '/');
    if (elements.size() != CREDENTIAL_PARTS) {
      throw Refusals.incomplete(
          "Credential must have exactly 5 slash-delimited elements, e.g. keyid/date/region/service/"
              + "term, got '"
              + parts.credential()
              + "'");
    }
    long signedSeconds = SignedMoment.seconds(moment);
    SignatureScope scope = new SignatureScope(elements.get(1), elements.get(2), elements.get(3));
    requireScope(scope, elements.get(4), moment);
    return new SignatureClaim(
        elements.getFirst(),
        scope,
        parts.signedHeaders(),
        parts.signature(),
        moment,
        signedSeconds,
        validSeconds,
        sessionToken);
  }

  private static void requireScope(SignatureScope scope, String terminator, String moment) {
    if (!moment.startsWith(scope.day()) || scope.day().length() != SignedMoment.DAY_CHARACTERS) {
      throw Refusals.mismatch(
          "Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from"
              + " HTTP: '%s' != '%s', from '%s'."
                  .formatted(
                      scope.day(), moment.substring(0, SignedMoment.DAY_CHARACTERS), moment));
    }
    // Tern's own clients name none, and so work in the cluster's.
    if (scope.region().isEmpty()
        ? !scope.service().equals("tern")
        : !CredentialScope.isRegion(scope.region())) {
      throw Refusals.mismatch(
          "Credential should be scoped to a valid region, not '" + scope.region() + "'. ");
    }
    if (!terminator.equals(SignatureScope.TERMINATOR)) {
      throw Refusals.mismatch(
          "Credential should be scoped with a valid terminator: '"
              + SignatureScope.TERMINATOR
              + "', not '"
              + terminator
              + "'.");
    }
  }

  private static void requireAlgorithm(String algorithm) {
    if (!algorithm.equals(SignatureScope.ALGORITHM)) {
      throw Refusals.incomplete("Unsupported AWS 'algorithm': '" + algorithm + "'");
    }
  }

  private static long validSeconds(String text) {
    try {
      long seconds = Long.parseLong(text);
      if (seconds >= 1 && seconds <= AccessLimits.PRESIGNED_SECONDS) {
        return seconds;
      }
    } catch (NumberFormatException noNumber) {
      // Told below.
    }
    throw Refusals.incomplete(
        "X-Amz-Expires must be a number of seconds from 1 to "
            + AccessLimits.PRESIGNED_SECONDS
            + ".");
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw Refusals.incomplete("A parameter of the URL has invalid percent-encoding.");
    }
  }
}
