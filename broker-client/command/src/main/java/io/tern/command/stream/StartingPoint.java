package io.tern.command.stream;

import io.tern.command.values.Seconds;
import io.tern.definitions.setup.RemoteStream;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.concurrent.TimeUnit;

/** A place in a stream as people type it: latest, oldest, a time or an age. */
record StartingPoint(Kind kind, long millis) {
  enum Kind {
    LATEST,
    OLDEST,
    TIME,
    AGE
  }

  /**
   * Reads the value of an option.
   *
   * @throws CommandFailure if it has none of these forms
   */
  static StartingPoint parse(String option, String text) {
    try {
      return switch (text) {
        case "latest" -> new StartingPoint(Kind.LATEST, 0);
        case "oldest" -> new StartingPoint(Kind.OLDEST, 0);
        default ->
            text.contains(":")
                ? new StartingPoint(
                    Kind.TIME, OffsetDateTime.parse(text).toInstant().toEpochMilli())
                : new StartingPoint(
                    Kind.AGE, TimeUnit.SECONDS.toMillis(Seconds.parse(text).count()));
      };
    } catch (DateTimeException | IllegalArgumentException | ArithmeticException mistake) {
      throw new CommandFailure(
          Exit.USAGE,
          option
              + " must be latest, oldest, a time such as 2026-03-01T14:00:00Z, or an age such as 15m",
          mistake);
    }
  }

  /** For a time or an age. An age counts back from the cluster's clock, which dates the records. */
  long timeMillis(RemoteStream stream) {
    return kind == Kind.AGE ? stream.stats().getReadMillis() - millis : millis;
  }
}
