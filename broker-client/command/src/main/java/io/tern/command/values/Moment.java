package io.tern.command.values;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import picocli.CommandLine;

/** A time as people type it: with its zone, or as an age. For options of commands. */
public final class Moment implements CommandLine.ITypeConverter<Instant> {
  @Override
  public Instant convert(String text) {
    try {
      return text.contains(":")
          ? OffsetDateTime.parse(text).toInstant()
          : Instant.ofEpochMilli(Stopwatch.millisSince(0))
              .minusSeconds(Seconds.parse(text).count());
    } catch (DateTimeException | IllegalArgumentException _) {
      throw new CommandLine.TypeConversionException(
          "\"" + text + "\" is neither a time such as 2026-03-01T14:00:00Z nor an age such as 15m");
    }
  }

  /** To the second. */
  public static String written(long millis) {
    return Instant.ofEpochSecond(millis / 1_000).toString();
  }
}
