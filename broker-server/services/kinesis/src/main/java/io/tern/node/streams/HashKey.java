package io.tern.node.streams;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/** An unsigned number of 128 bits, which decides the shard of a record. */
public record HashKey(long high, long low) implements Comparable<HashKey> {
  /** The number of hash keys. */
  public static final BigInteger COUNT = BigInteger.ONE.shiftLeft(2 * Long.SIZE);

  /** From 16 big-endian bytes. */
  public static HashKey of(ByteBuffer bytes) {
    return new HashKey(bytes.getLong(), bytes.getLong());
  }

  public static HashKey of(ByteString bytes) {
    return of(bytes.asReadOnlyByteBuffer());
  }

  /** From a number below {@link #COUNT}. */
  public static HashKey of(BigInteger number) {
    return new HashKey(number.shiftRight(Long.SIZE).longValue(), number.longValue());
  }

  public ByteString bytes() {
    return ByteString.copyFrom(
        ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array());
  }

  public BigInteger number() {
    return new BigInteger(1, bytes().toByteArray());
  }

  @Override
  public int compareTo(HashKey other) {
    return high == other.high
        ? Long.compareUnsigned(low, other.low)
        : Long.compareUnsigned(high, other.high);
  }
}
