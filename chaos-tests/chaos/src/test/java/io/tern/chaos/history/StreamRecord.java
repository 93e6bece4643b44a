package io.tern.chaos.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32;

/**
 * One record as a read returned it.
 *
 * @param data its {@link #summary}
 */
public record StreamRecord(String sequenceNumber, String key, String data) {
  private static final int KEPT_CHARACTERS = 64;

  /** What a history keeps of a record's data: short data itself, else its start and a checksum. */
  public static String summary(String data) {
    if (data.length() <= KEPT_CHARACTERS) {
      return data;
    }
    CRC32 crc = new CRC32();
    crc.update(data.getBytes(UTF_8));
    return "%s#%d#%08x"
        .formatted(data.substring(0, KEPT_CHARACTERS), data.length(), crc.getValue());
  }

  /** The hash key of a partition key. */
  public static BigInteger hashOf(String key) {
    try {
      return new BigInteger(1, MessageDigest.getInstance("MD5").digest(key.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
