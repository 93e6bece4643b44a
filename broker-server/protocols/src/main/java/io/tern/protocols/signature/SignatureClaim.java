package io.tern.protocols.signature;

/**
 * What a request says about its signature, before anything of it is believed. Read by {@link
 * ClaimReader}, proved by {@link SignatureV4}.
 *
 * @param signedHeaders their names as they came, see {@link HeaderNames}
 * @param signature as it came
 * @param moment when it was signed, as X-Amz-Date has it
 * @param signedSeconds the same since 1970
 * @param validSeconds how long a presigned URL may be used; 0 for a header
 * @param sessionToken empty for a long-term key
 */
public record SignatureClaim(
    String accessKey,
    SignatureScope scope,
    String signedHeaders,
    String signature,
    String moment,
    long signedSeconds,
    long validSeconds,
    String sessionToken) {
  /** Whether the claim is part of a URL. */
  public boolean isPresigned() {
    return validSeconds > 0;
  }

  /** The claim of another request, signed in the same way and second. */
  SignatureClaim with(String otherSignature, String otherToken) {
    return new SignatureClaim(
        accessKey,
        scope,
        signedHeaders,
        otherSignature,
        moment,
        signedSeconds,
        validSeconds,
        otherToken);
  }
}
