package io.tern.protocols;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Finds the few bytes of a text that need attention, a word of eight bytes at a time. Marks are a
 * word with the highest bit set in each such byte.
 */
public final class ByteScan {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long ONES = 0x0101_0101_0101_0101L;
  private static final long HIGH_BITS = ONES << 7;

  private ByteScan() {}

  static long word(byte[] bytes, int index) {
    return (long) WORDS.get(bytes, index);
  }

  static void put(byte[] bytes, int index, long word) {
    WORDS.set(bytes, index, word);
  }

  static long controls(long word) {
    return below(word, ' ');
  }

  static long quotesAndBackslashes(long word) {
    return below(word ^ ('"' * ONES), 1) | below(word ^ ('\\' * ONES), 1);
  }

  /** The index of the first marked byte in its word. */
  static int first(long marks) {
    return Long.numberOfTrailingZeros(marks) >> 3;
  }

  /** The index of the next control character or one of two bytes; the length if there is none. */
  public static int nextControlOr(byte[] bytes, int from, int one, int other) {
    int i = from;
    for (; i <= bytes.length - Long.BYTES; i += Long.BYTES) {
      long word = word(bytes, i);
      long marks = controls(word) | below(word ^ (one * ONES), 1) | below(word ^ (other * ONES), 1);
      if (marks != 0) {
        return i + first(marks);
      }
    }
    for (; i < bytes.length; i++) {
      int b = bytes[i] & 0xff;
      if (b < ' ' || b == one || b == other) {
        break;
      }
    }
    return i;
  }

  /** Whether U+FFFE or U+FFFF begins there, which neither XML nor a queue takes. */
  public static boolean isNoncharacter(byte[] utf8, int at) {
    return utf8[at] == (byte) 0xef && utf8[at + 1] == (byte) 0xbf && utf8[at + 2] >= (byte) 0xbe;
  }

  /** Every character of base64 comes after the quote in ASCII, which is tested 32 at a time. */
  static int quoteAfterBase64(byte[] bytes, int from) {
    int i = from;
    while (i <= bytes.length - 32
        && (HIGH_BITS
                & (less(bytes, i) | less(bytes, i + 8) | less(bytes, i + 16) | less(bytes, i + 24)))
            == 0) {
      i += 32;
    }
    while (i < bytes.length && bytes[i] != '"') {
      i++;
    }
    return i;
  }

  private static long less(byte[] bytes, int index) {
    return word(bytes, index) - '#' * ONES;
  }

  private static long below(long word, int limit) {
    return ~(((word & ~HIGH_BITS) + (0x80 - limit) * ONES) | word) & HIGH_BITS;
  }
}
