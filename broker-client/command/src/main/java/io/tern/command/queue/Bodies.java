package io.tern.command.queue;

import io.tern.command.values.InputLines;
import io.tern.support.CommandFailure;
import io.tern.support.TextFile;
import io.tern.support.rpc.RpcLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** The bodies that {@link SendMessages} sends, one after the other. */
interface Bodies {
  /** The next one; null after the last. */
  @Nullable String next() throws IOException;

  /** Whether the next one is there without waiting. */
  boolean isReady() throws IOException;

  /** How many there are; 0 when nobody knows. */
  long count();

  /** The same text so many times. */
  static Bodies copies(String text, int count) {
    return new Bodies() {
      private int left = count;

      @Override
      public @Nullable String next() {
        return left-- > 0 ? text : null;
      }

      @Override
      public boolean isReady() {
        return true;
      }

      @Override
      public long count() {
        return count;
      }
    };
  }

  /** The lines of a stream; empty ones are no messages. */
  static Bodies lines(InputStream in) {
    return new Lines(new InputLines(in, RpcLimits.BODY_BYTES, "message"));
  }

  /** Each line is decoded by itself: those before one that is no text are messages. */
  final class Lines implements Bodies {
    private final InputLines lines;

    private Lines(InputLines lines) {
      this.lines = lines;
    }

    @Override
    public @Nullable String next() throws IOException {
      String text = "";
      while (text.isEmpty()) {
        byte[] line = lines.next();
        if (line == null) {
          return null;
        }
        text = text(line);
      }
      return text;
    }

    @Override
    public boolean isReady() throws IOException {
      return lines.isReady();
    }

    @Override
    public long count() {
      return 0;
    }

    private String text(byte[] line) {
      try {
        String text = TextFile.decode(line);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
      } catch (CharacterCodingException e) {
        throw CommandFailure.refused(
            "line " + lines.number() + " is not text in UTF-8, as a message must be");
      }
    }
  }
}
