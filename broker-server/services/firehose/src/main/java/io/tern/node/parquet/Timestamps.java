package io.tern.node.parquet;

import java.math.BigDecimal;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.time.format.DateTimeFormat;

/** The forms of a timestamp that a deserializer reads. One without an offset is in UTC. */
final class Timestamps {
  private static final DateTimeFormatter SQL =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-M-d H:m:s")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .toFormatter(Locale.US)
          .withResolverStyle(ResolverStyle.STRICT);
  private static final Pattern EPOCH = Pattern.compile("-?(\\d{1,16})(\\.\\d{1,9})?");
  private static final int DIGITS_OF_MILLIS = 13;

  /** Each gives the time of a text that has its form. */
  private final List<Function<String, Optional<Instant>>> formats = new ArrayList<>();

  private final boolean readsMillis;
  private final boolean readsSeconds;

  /** OpenX's forms. */
  Timestamps() {
    formats.add(text -> read(DateTimeFormatter.ISO_DATE_TIME, text));
    formats.add(text -> read(SQL, text));
    this.readsMillis = true;
    this.readsSeconds = true;
  }

  /** Hive's: Joda-Time patterns, or {@code millis}. */
  Timestamps(List<String> patterns) {
    for (String pattern : patterns) {
      if (!pattern.equals("millis")) {
        formats.add(format(pattern));
      }
    }
    formats.add(text -> read(SQL, text));
    this.readsMillis = patterns.contains("millis");
    this.readsSeconds = false;
  }

  /**
   * Joda-Time decides. The JDK adds microseconds, and reads the patterns and zone names that only
   * it knows, on which stored delivery streams may rely.
   */
  private static Function<String, Optional<Instant>> format(String pattern) {
    var joda =
        attempt(() -> DateTimeFormat.forPattern(pattern).withLocale(Locale.US).withZoneUTC());
    Optional<DateTimeFormatter> jdk = attempt(() -> ofJdk(pattern));
    if (joda.isEmpty() && jdk.isEmpty()) {
      throw new IllegalArgumentException("The timestamp format " + pattern + " is invalid");
    }
    boolean hasMicros = pattern.contains("SSSS");
    return text -> {
      Optional<Instant> time =
          joda.flatMap(format ->
              attempt(() -> Instant.ofEpochMilli(format.parseDateTime(text).getMillis())));
      if (time.isPresent() && !hasMicros) {
        return time;
      }
      return jdk.flatMap(format -> read(format, text))
          .filter(
              exact -> time.isEmpty() || exact.truncatedTo(ChronoUnit.MILLIS).equals(time.get()))
          .or(() -> time);
    };
  }

  /** Outside quotes, Joda's Y is the year and its Z any offset. */
  private static DateTimeFormatter ofJdk(String pattern) {
    String[] parts = pattern.split("'", -1);
    for (int i = 0; i < parts.length; i += 2) {
      parts[i] =
          parts[i].replaceAll("[Yy]", "u").replace("ZZZ", "VV").replaceAll("Z+", "[XXX][XX]");
    }
    return DateTimeFormatter.ofPattern(String.join("'", parts), Locale.US)
        .withResolverStyle(ResolverStyle.STRICT);
  }

  private static Optional<Instant> read(DateTimeFormatter format, String text) {
    return format.parseUnresolved(text, new ParsePosition(0)) == null
        ? Optional.empty()
        : attempt(() -> instant(format.parse(text)));
  }

  private static <T> Optional<T> attempt(Supplier<T> parsing) {
    try {
      return Optional.of(parsing.get());
    } catch (IllegalArgumentException | UnsupportedOperationException | DateTimeException _) {
      return Optional.empty();
    }
  }

  long micros(String text) {
    for (Function<String, Optional<Instant>> format : formats) {
      Optional<Instant> time = format.apply(text);
      if (time.isPresent()) {
        return Instant.EPOCH.until(time.get(), ChronoUnit.MICROS);
      }
    }
    Matcher epoch = EPOCH.matcher(text);
    if (!readsMillis || !epoch.matches()) {
      throw new IllegalArgumentException("not a timestamp in a known format");
    }
    boolean isSeconds = readsSeconds && epoch.group(1).length() < DIGITS_OF_MILLIS;
    return new BigDecimal(text).movePointRight(isSeconds ? 6 : 3).toBigInteger().longValueExact();
  }

  private static Instant instant(TemporalAccessor fields) {
    if (fields.isSupported(ChronoField.INSTANT_SECONDS)) {
      return Instant.from(fields);
    }
    // A time of day that is given but incomplete is an error, and not midnight.
    boolean hasTime =
        Stream.of(ChronoField.values())
            .anyMatch(field -> field.isTimeBased() && fields.isSupported(field));
    return LocalDate.from(fields)
        .atTime(hasTime ? LocalTime.from(fields) : LocalTime.MIDNIGHT)
        .atZone(Objects.requireNonNullElse(fields.query(TemporalQueries.zone()), ZoneOffset.UTC))
        .toInstant();
  }
}
