package io.tern.protocols.signature;

import io.tern.protocols.Memo;
import io.tern.protocols.WireRequest;
import io.tern.state.limits.ConnectionLimits;
import java.util.Optional;

/**
 * Reads claims as {@link ClaimReader} does, with less work: within a second those of one caller
 * differ in the signature alone. It remembers how a text was read, never whether it was right.
 */
public final class RecentClaims {
  private static final String LAST_PART = "Signature=";
  private static final int DIGITS = 64;

  /** An Authorization header up to its signature, and X-Amz-Date. */
  private record Repeated(String beginning, String moment) {}

  private final Memo<Repeated, SignatureClaim> recent = new Memo<>(ConnectionLimits.REPEATED_TEXTS);

  /** See {@link ClaimReader#read}. */
  public Optional<SignatureClaim> read(WireRequest request) {
    String header = request.header("authorization");
    int signatureAt = header.length() - DIGITS;
    if (!request.rawQuery().isEmpty() || !endsWithSignature(header, signatureAt)) {
      return ClaimReader.read(request);
    }
    Repeated repeated =
        new Repeated(header.substring(0, signatureAt), request.header("x-amz-date"));
    SignatureClaim known = recent.find(repeated);
    if (known != null) {
      return Optional.of(
          known.with(header.substring(signatureAt), request.header("x-amz-security-token")));
    }
    Optional<SignatureClaim> claim = ClaimReader.read(request);
    if (claim.isPresent()
        && claim.get().moment().equals(repeated.moment())
        && header.indexOf(LAST_PART) == signatureAt - LAST_PART.length()) {
      recent.keep(repeated, claim.get().with("", ""));
    }
    return claim;
  }

  private static boolean endsWithSignature(String header, int signatureAt) {
    return signatureAt <= ConnectionLimits.REPEATED_CHARACTERS
        && header.startsWith(LAST_PART, signatureAt - LAST_PART.length())
        && header.indexOf(',', signatureAt) < 0
        && !Character.isWhitespace(header.charAt(signatureAt))
        && !Character.isWhitespace(header.charAt(header.length() - 1));
  }
}
