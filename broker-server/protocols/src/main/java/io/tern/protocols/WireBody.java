package io.tern.protocols;

import java.util.Arrays;

/**
 * The first bytes of an array, which the edge sends without copying them. Nobody writes to the
 * array any more.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and a copy of every body would be felt.
public record WireBody(byte[] array, int length) {
  /** All of the array. */
  public WireBody(byte[] array) {
    this(array, array.length);
  }

  /** An array of exactly these bytes; a copy unless they fill theirs. */
  public byte[] toByteArray() {
    return length == array.length ? array : Arrays.copyOf(array, length);
  }
}
