package io.tern.state.index;

import io.tern.state.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Decodes what {@link RowWriter} has encoded. */
public final class RowReader {
  private final List<String> texts = new ArrayList<>();
  private final byte[] bytes;
  private int position;

  private RowReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Throws {@link IndexFailure} unless the decoder reads exactly the whole row. */
  public static <T> T decode(byte[] row, Function<RowReader, T> decoder) {
    RowReader reader = new RowReader(row);
    try {
      T decoded = decoder.apply(reader);
      Objects.checkIndex(row.length, reader.position + 1);
      return decoded;
    } catch (RuntimeException malformed) {
      throw new IndexFailure("a row is malformed (" + malformed + ")");
    }
  }

  /** The same for a decoder that fills an object. No bytes leave it as it is. */
  public static void fill(Bytes row, Consumer<RowReader> decoder) {
    if (row.size() > 0) {
      var _ =
          decode(
              row.array(),
              in -> {
                decoder.accept(in);
                return true;
              });
    }
  }

  public long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return (value >>> 1) ^ -(value & 1);
      }
    }
  }

  public int count() {
    return Math.toIntExact(number());
  }

  public boolean flag() {
    return number() != 0;
  }

  public String text() {
    int length = count();
    if (length < 0) {
      return texts.get(-1 - length);
    }
    texts.add(new String(bytes, position, length, StandardCharsets.UTF_8));
    position += length;
    return texts.getLast();
  }
}
