package io.tern.command.values;

import io.tern.support.CommandFailure;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The lines of standard input as bytes. For the commands that send each line by itself. */
public final class InputLines {
  private final BufferedInputStream in;
  private final int mostBytes;
  private final String kind;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long number;

  /**
   * @param kind what a line becomes, such as "message"
   */
  public InputLines(InputStream in, int mostBytes, String kind) {
    this.in = new BufferedInputStream(in);
    this.mostBytes = mostBytes;
    this.kind = kind;
  }

  /**
   * The next line without its line feed; null after the last.
   *
   * @throws CommandFailure when it is too long
   */
  public byte @Nullable [] next() throws IOException {
    line.reset();
    int next = in.read();
    if (next < 0) {
      return null;
    }
    number++;
    while (next >= 0 && next != '\n') {
      if (line.size() >= mostBytes) {
        throw CommandFailure.refused(
            "a line is longer than a " + kind + " may be, " + mostBytes + " bytes");
      }
      line.write(next);
      next = in.read();
    }
    return line.toByteArray();
  }

  /** The number of the last line, counted from 1. */
  public long number() {
    return number;
  }

  /** Whether more input is there without waiting. */
  public boolean isReady() throws IOException {
    return in.available() > 0;
  }
}
