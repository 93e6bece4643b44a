package io.tern.protocols.signature;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tern.protocols.Memo;
import io.tern.protocols.TernException;
import io.tern.protocols.WireRequest;
import io.tern.state.limits.AccessLimits;
import java.security.MessageDigest;
import java.util.List;
import java.util.StringJoiner;

/**
 * Proves what a request says about its signature. The one place where a secret key is compared with
 * anything; whoever was not refused here is who he says he is. Any number of threads may ask.
 */
public final class SignatureV4 {
  private static final String HOST = "host";

  /** The JavaScript SDK signs this instead of the host when it speaks HTTP/2. */
  private static final String AUTHORITY = ":authority";

  private static final String TARGET = "x-amz-target";
  private static final String LENGTH = "content-length";
  private static final String BODY_DIGEST = "x-amz-content-sha256";

  private final ScopedKeys keys = new ScopedKeys();

  /** Only lists of proven signatures: whoever does not know a secret fills no memory. */
  private final Memo<String, HeaderNames> headers = new Memo<>(AccessLimits.HEADER_LISTS);

  /**
   * Refuses a claim whose time is over or has not come, before anybody looks for its key.
   *
   * @throws TernException SIGNATURE_DOES_NOT_MATCH
   */
  public static void checkTime(SignatureClaim claim, long nowSeconds) {
    SignedMoment.check(claim, nowSeconds);
  }

  /**
   * Checks the signature.
   *
   * @param hosts what the caller may have called this server, the likeliest first: proxies write a
   *     name of their own into the header
   * @throws TernException SIGNATURE_DOES_NOT_MATCH, with the texts that were signed here
   */
  public void verify(
      WireRequest request, SignatureClaim claim, String secretKey, List<String> hosts) {
    HeaderNames known = headers.find(claim.signedHeaders());
    HeaderNames names = known == null ? HeaderNames.of(claim.signedHeaders()) : known;
    requireSigned(request, claim, names);
    String bodyDigest = Sha256.digest(request.body());
    String toldDigest = request.header(BODY_DIGEST);
    ScopedKeys.Derived key = keys.find(claim, secretKey);
    String query = CanonicalRequest.query(request.rawQuery());
    byte[] given = claim.signature().getBytes(US_ASCII);
    String first = "";
    for (String path : paths(request.path())) {
      for (String host : hosts) {
        String canonical =
            CanonicalRequest.of(
                request.method(),
                path,
                query,
                names,
                name ->
                    name.equals(HOST) || name.equals(AUTHORITY)
                        ? CanonicalRequest.value(host)
                        : value(request, name),
                bodyDigest);
        byte[] signature = claim.scope().digits(key.key(), claim.moment(), canonical);
        boolean isRight = MessageDigest.isEqual(signature, given);
        if (isRight && (toldDigest.isEmpty() || toldDigest.equalsIgnoreCase(bodyDigest))) {
          keys.keep(key);
          if (known == null) {
            headers.keep(claim.signedHeaders(), names);
          }
          return;
        }
        first = first.isEmpty() ? canonical : first;
      }
    }
    throw mismatch(first, claim.scope().toSign(claim.moment(), first));
  }

  /** Clears the derived keys. Those that are still in use are derived again. */
  public void clearKeys() {
    keys.clear();
  }

  /** What is not signed could be exchanged on the way: the server, the time and the operation. */
  private static void requireSigned(WireRequest request, SignatureClaim claim, HeaderNames signed) {
    if (!signed.has(HOST) && !signed.has(AUTHORITY)) {
      throw Refusals.mismatch(
          "'Host' or ':authority' must be a 'SignedHeader' in the AWS Authorization.");
    }
    boolean isTimed =
        claim.isPresigned()
            || signed.has(request.header("x-amz-date").isEmpty() ? "date" : "x-amz-date");
    if (!isTimed) {
      throw Refusals.mismatch("'X-Amz-Date' must be a 'SignedHeader' in the AWS Authorization.");
    }
    if (!signed.has(TARGET) && !request.header(TARGET).isEmpty()) {
      throw Refusals.mismatch("'X-Amz-Target' must be a 'SignedHeader' in the AWS Authorization.");
    }
    CanonicalRequest.ambiguous(request.rawQuery())
        .ifPresent(name -> {
          throw Refusals.mismatch("The URL has the parameter '" + name + "' twice.");
        });
  }

  /** Some SDKs sign a path as it is, most without what is in it for nothing. */
  private static List<String> paths(String raw) {
    if (raw.equals("/")) {
      return List.of(raw);
    }
    String normalized = CanonicalRequest.normalized(raw);
    String path = CanonicalRequest.path(normalized);
    return normalized.equals(raw) ? List.of(path) : List.of(path, CanonicalRequest.path(raw));
  }

  private static String value(WireRequest request, String name) {
    List<String> values = request.headers().all(name);
    if (values.size() == 1) {
      return CanonicalRequest.value(values.getFirst());
    }
    if (!values.isEmpty()) {
      StringJoiner all = new StringJoiner(",");
      values.forEach(value -> all.add(CanonicalRequest.value(value)));
      return all.toString();
    }
    // A proxy that sends a body in pieces takes the length away, and nothing else.
    if (name.equals(LENGTH)) {
      return Integer.toString(request.body().length);
    }
    throw Refusals.mismatch("The signed header '" + name + "' is not in the request.");
  }

  /** Both texts hold no secret, and save people hours. */
  private static TernException mismatch(String canonical, String toSign) {
    return Refusals.mismatch(
        "The request signature we calculated does not match the signature you provided. Check your"
            + " AWS Secret Access Key and signing method. Consult the service documentation for"
            + " details.\n\nThe Canonical String for this request should have been\n'"
            + canonical
            + "'\n\nThe String-to-Sign should have been\n'"
            + toSign
            + "'\n");
  }
}
