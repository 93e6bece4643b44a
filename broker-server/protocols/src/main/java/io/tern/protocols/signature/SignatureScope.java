package io.tern.protocols.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * What a signature is good for: one day, region and service. The key that signs is derived from the
 * secret key and from this.
 *
 * @param day as yyyyMMdd
 */
public record SignatureScope(String day, String region, String service) {
  public static final String ALGORITHM = "AWS4-HMAC-SHA256";
  static final String TERMINATOR = "aws4_request";

  /** As it stands in a credential, behind the access key. */
  public String text() {
    return day + "/" + region + "/" + service + "/" + TERMINATOR;
  }

  /** The key that signs requests of this scope. */
  public SigningKey key(String secretKey) {
    SigningKey ofDay = new SigningKey(new SigningKey(secret(secretKey)).sign(day));
    SigningKey ofRegion = new SigningKey(ofDay.sign(region));
    return new SigningKey(new SigningKey(ofRegion.sign(service)).sign(TERMINATOR));
  }

  private static byte[] secret(String secretKey) {
    return ("AWS4" + secretKey).getBytes(UTF_8);
  }

  /** What is signed instead of the request itself. */
  String toSign(String moment, String canonicalRequest) {
    return ALGORITHM
        + "\n"
        + moment
        + "\n"
        + day
        + "/"
        + region
        + "/"
        + service
        + "/"
        + TERMINATOR
        + "\n"
        + Sha256.digest(CanonicalRequest.bytes(canonicalRequest));
  }

  /**
   * The signature of a request.
   *
   * @param key of this scope
   * @param moment as X-Amz-Date has it
   */
  public String sign(SigningKey key, String moment, String canonicalRequest) {
    return new String(digits(key, moment, canonicalRequest), ISO_8859_1);
  }

  /** The same in bytes, to be compared. */
  byte[] digits(SigningKey key, String moment, String canonicalRequest) {
    return Sha256.digits(key.sign(toSign(moment, canonicalRequest)));
  }
}
