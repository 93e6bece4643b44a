package io.tern.support;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Text as people save it: UTF-8, with a byte-order mark or without, or UTF-16 with one. The mark is
 * no part of the text.
 */
public final class TextFile {
  private static final char MARK = '\uFEFF';

  private TextFile() {}

  /**
   * The text of a file.
   *
   * @throws CommandFailure when it is in another encoding
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    try {
      return decode(bytes);
    } catch (CharacterCodingException e) {
      throw CommandFailure.refused(
          "%s is not text in UTF-8 (line %d); save it in that encoding"
              .formatted(file, firstUnreadableLine(bytes)));
    }
  }

  private static long firstUnreadableLine(byte[] bytes) {
    CharBuffer readable = CharBuffer.allocate(bytes.length);
    charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes), readable, true);
    return 1 + readable.flip().chars().filter(each -> each == '\n').count();
  }

  /** The text that the bytes are, read strictly: nothing is replaced. */
  public static String decode(byte[] bytes) throws CharacterCodingException {
    String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return text.isEmpty() || text.charAt(0) != MARK ? text : text.substring(1);
  }

  /** The lines of a long text, as a log is; what is no character there is replaced. */
  public static BufferedReader lines(InputStream bytes) throws IOException {
    InputStream in = new BufferedInputStream(bytes);
    in.mark(2);
    Charset charset = charset(in.readNBytes(2));
    in.reset();
    return new BufferedReader(new InputStreamReader(in, charset));
  }

  private static Charset charset(byte[] bytes) {
    if (bytes.length >= 2 && bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE) {
      return StandardCharsets.UTF_16LE;
    }
    return bytes.length >= 2 && bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
