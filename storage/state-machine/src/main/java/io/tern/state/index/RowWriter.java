package io.tern.state.index;

import io.tern.state.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Encodes one row of the index, for {@link RowReader}. */
public final class RowWriter {
  private final Map<String, Integer> texts = new HashMap<>();
  private byte[] bytes = new byte[32];
  private int size;

  /** The row that the encoder writes. */
  public static Bytes encode(Consumer<RowWriter> encoder) {
    RowWriter out = new RowWriter();
    encoder.accept(out);
    return Bytes.of(Arrays.copyOf(out.bytes, out.size));
  }

  private RowWriter() {}

  /** As a zigzag varint. */
  public void number(long value) {
    reserve(10);
    long rest = (value << 1) ^ (value >> 63);
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      bytes[size++] = (byte) (rest | 0x80);
    }
    bytes[size++] = (byte) rest;
  }

  public void flag(boolean value) {
    number(value ? 1 : 0);
  }

  /** As its length and UTF-8, or as the negative position of an equal text earlier in the row. */
  public void text(String value) {
    Integer earlier = texts.putIfAbsent(value, texts.size());
    if (earlier != null) {
      number(-1L - earlier);
      return;
    }
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    number(encoded.length);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, size, encoded.length);
    size += encoded.length;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (size + more));
    }
  }
}
