package io.tern.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads text in UTF-8. A byte order mark, which editors on Windows write, is no part of it. */
public final class TextFile {
  /** What a message says after the name of a file that cannot be decoded. */
  public static final String MUST_BE_UTF_8 = "must be UTF-8 text; save it in that encoding";

  private static final String MARK = "\uFEFF";

  private TextFile() {}

  /**
   * The text of a file.
   *
   * @throws CommandFailure when it is in another encoding
   */
  public static String read(Path file) throws IOException {
    try {
      return decode(Files.readAllBytes(file));
    } catch (CharacterCodingException _) {
      throw CommandFailure.refused(file + " " + MUST_BE_UTF_8);
    }
  }

  /** The text that the bytes are, read strictly: nothing is replaced. */
  public static String decode(byte[] bytes) throws CharacterCodingException {
    String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return text.startsWith(MARK) ? text.substring(1) : text;
  }
}
