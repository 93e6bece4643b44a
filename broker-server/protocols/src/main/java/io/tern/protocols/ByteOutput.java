package io.tern.protocols;

import java.util.Arrays;

/** The growing buffer into which an answer is written. */
public abstract sealed class ByteOutput permits DocumentWriter, QueryXml {
  static final int USUAL_BYTES = 512;

  byte[] bytes;
  public int size;

  ByteOutput(int expectedBytes) {
    bytes = new byte[expectedBytes];
  }

  public final byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }

  final void append(byte b) {
    reserve(1);
    bytes[size++] = b;
  }

  final void append(byte[] source) {
    append(source, 0, source.length);
  }

  final void append(byte[] source, int from, int to) {
    reserve(to - from);
    System.arraycopy(source, from, bytes, size, to - from);
    size += to - from;
  }

  /** Makes room for this many more bytes. */
  final void reserve(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
    }
  }
}
