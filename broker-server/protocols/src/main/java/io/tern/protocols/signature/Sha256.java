package io.tern.protocols.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The one hash of Signature Version 4; with a key it is a {@link SigningKey}. */
public final class Sha256 {
  private static final byte[] DIGITS = "0123456789abcdef".getBytes(US_ASCII);

  /** Never fed, only cloned: cheaper than looking the algorithm up, and safe between threads. */
  private static final MessageDigest FRESH = fresh();

  private Sha256() {}

  private static MessageDigest fresh() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java has SHA-256", e);
    }
  }

  /** In hexadecimal digits. */
  public static String digest(byte[] bytes) {
    return new String(digits(begin().digest(bytes)), ISO_8859_1);
  }

  /** Hexadecimal, in lower case, one byte each. */
  static byte[] digits(byte[] digest) {
    byte[] digits = new byte[2 * digest.length];
    for (int i = 0; i < digest.length; i++) {
      digits[2 * i] = DIGITS[digest[i] >> 4 & 15];
      digits[2 * i + 1] = DIGITS[digest[i] & 15];
    }
    return digits;
  }

  static MessageDigest begin() {
    return copy(FRESH);
  }

  static MessageDigest copy(MessageDigest begun) {
    try {
      return (MessageDigest) begun.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("The digests of Java can be cloned", e);
    }
  }
}
