package io.tern.node.timers;

import io.tern.node.timerstore.TimerLimits;
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quartz.CronExpression;

/** The times of a schedule expression, in milliseconds since 1970. */
public sealed interface Recurrence {
  /** The first occurrence of a schedule that starts at that time. */
  OptionalLong first(long startMillis);

  /** The first occurrence that is later than a time, given any earlier occurrence. */
  OptionalLong next(long occurrenceMillis, long afterMillis);

  /** Empty if the expression is not valid. */
  static Optional<Recurrence> parse(String expression, ZoneId zone) {
    Matcher at = Once.SYNTAX.matcher(expression);
    Matcher rate = Rate.SYNTAX.matcher(expression);
    try {
      if (at.matches()) {
        return Optional.of(
            new Once(LocalDateTime.parse(at.group(1)).atZone(zone).toInstant().toEpochMilli()));
      }
      if (rate.matches()) {
        TimeUnit unit = TimeUnit.valueOf(rate.group(2).toUpperCase(Locale.ROOT) + "S");
        return Optional.of(new Rate(unit.toMillis(Long.parseLong(rate.group(1)))));
      }
      return Cron.parse(expression, zone);
    } catch (DateTimeException
        | ParseException
        | IllegalArgumentException
        | UnsupportedOperationException invalid) {
      return Optional.empty();
    }
  }

  /** {@code at}. It also occurs if it is in the past, or in the hour that a zone skips. */
  record Once(long millis) implements Recurrence {
    private static final Pattern SYNTAX =
        Pattern.compile("at\\((\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(?::\\d\\d)?)\\)");

    @Override
    public OptionalLong first(long startMillis) {
      return OptionalLong.of(millis);
    }

    @Override
    public OptionalLong next(long occurrenceMillis, long afterMillis) {
      return OptionalLong.empty();
    }
  }

  /** {@code rate}. */
  record Rate(long periodMillis) implements Recurrence {
    private static final Pattern SYNTAX =
        Pattern.compile("rate\\(([1-9]\\d{0,8}) ((?i)minute|hour|day)[sS]?\\)");

    @Override
    public OptionalLong first(long startMillis) {
      return OptionalLong.of(startMillis);
    }

    @Override
    public OptionalLong next(long occurrenceMillis, long afterMillis) {
      return OptionalLong.of(
          afterMillis + periodMillis - Math.floorMod(afterMillis - occurrenceMillis, periodMillis));
    }
  }

  /**
   * {@code cron}. A local time that the zone skips does not occur, and one that it repeats occurs
   * once. Quartz only finds local times, because it treats those two cases differently.
   *
   * @param nearestWeekday the day before a W, or empty. Quartz skips times of such a day, so it is
   *     given all days.
   */
  record Cron(CronExpression fields, String nearestWeekday, ZoneId zone) implements Recurrence {
    private static final String NUMBER = "[0-5]?\\d";
    private static final String NAME = "(?:[01]?\\d|[A-Z]{3})";

    /** Quartz ignores what follows a value, so the syntax is checked first. */
    private static final Pattern SYNTAX =
        Pattern.compile(
            "cron\\(((?i)"
                + String.join(
                    " ",
                    list(NUMBER),
                    list(NUMBER),
                    "(?:\\?|L(?:-\\d{1,2})?W?|(?:0?[1-9]|[1-3]\\d)W|" + list(NUMBER) + ")",
                    list(NAME),
                    "(?:\\?|L|" + NAME + "(?:L|#[1-5])|" + list(NAME) + ")",
                    list("(?:19[7-9]\\d|2[01]\\d\\d)"))
                + ")\\)");

    private static final long END_MILLIS = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    private static String list(String value) {
      String range = "(?:\\*|" + value + "(?:-" + value + ")?)(?:/\\d{1,2})?";
      return range + "(?:," + range + ")*";
    }

    private static Optional<Recurrence> parse(String expression, ZoneId zone)
        throws ParseException {
      Matcher cron = SYNTAX.matcher(expression);
      if (!cron.matches() || expression.chars().filter(each -> each == '?').count() != 1) {
        return Optional.empty();
      }
      String[] parts = cron.group(1).toUpperCase(Locale.ROOT).split(" ", -1);
      // Quartz ignores a step that follows a name.
      for (Month month : Month.values()) {
        parts[3] =
            parts[3].replace(month.name().substring(0, 3), Integer.toString(month.getValue()));
      }
      for (DayOfWeek day : DayOfWeek.values()) {
        parts[4] =
            parts[4].replace(day.name().substring(0, 3), Integer.toString(day.plus(1).getValue()));
      }
      // Quartz refuses a step that is as long as the whole field.
      parts[0] = parts[0].replaceAll("(?<![^,])(\\d+)/60", "$1");
      parts[1] = parts[1].replaceAll("(?<![^,])(\\d+)/24", "$1");
      String nearestWeekday = "";
      if (parts[2].endsWith("W")) {
        CronExpression.validateExpression("0 " + String.join(" ", parts));
        nearestWeekday = parts[2].replace("W", "");
        parts[2] = "*";
      }
      CronExpression fields = new CronExpression("0 " + String.join(" ", parts));
      fields.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
      return Optional.of(new Cron(fields, nearestWeekday, zone));
    }

    /** The nearest weekday is never in another month. */
    private boolean isNearestWeekday(LocalDate date) {
      int last = date.lengthOfMonth();
      int day =
          nearestWeekday.equals("L")
              ? last
              : nearestWeekday.startsWith("L")
                  ? last - Integer.parseInt(nearestWeekday.substring(2))
                  : Integer.parseInt(nearestWeekday);
      return day >= 1
          && day <= last
          && date.getDayOfMonth()
              == switch (date.withDayOfMonth(day).getDayOfWeek()) {
                case SATURDAY -> day == 1 ? 3 : day - 1;
                case SUNDAY -> day == last ? day - 2 : day + 1;
                case MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY -> day;
              };
    }

    @Override
    public OptionalLong first(long startMillis) {
      return next(0, startMillis - 1);
    }

    @Override
    public OptionalLong next(long occurrenceMillis, long afterMillis) {
      LocalDateTime local =
          LocalDateTime.ofInstant(Instant.ofEpochMilli(afterMillis), zone).withNano(0);
      while (local.toInstant(ZoneOffset.UTC).toEpochMilli() < END_MILLIS) {
        Instant previous = local.toInstant(ZoneOffset.UTC);
        Date next = fields.getTimeAfter(Date.from(previous));
        if (next == null || !next.toInstant().isAfter(previous)) {
          break;
        }
        local = LocalDateTime.ofInstant(next.toInstant(), ZoneOffset.UTC);
        if (!nearestWeekday.isEmpty() && !isNearestWeekday(local.toLocalDate())) {
          local = local.toLocalDate().atTime(23, 59);
          continue;
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        long millis =
            offsets.isEmpty() ? afterMillis : local.toInstant(offsets.getFirst()).toEpochMilli();
        if (millis > afterMillis) {
          return OptionalLong.of(millis);
        }
      }
      return OptionalLong.empty();
    }
  }

  /**
   * The occurrence with which an overdue timer continues: the first after the oldest allowed time,
   * or else the last that was missed, so that an outage never costs all of them.
   */
  default long resumeMillis(long overdueMillis, long oldestMillis, long latestMillis) {
    long first =
        overdueMillis > oldestMillis
            ? overdueMillis
            : next(overdueMillis, oldestMillis).orElse(Long.MAX_VALUE);
    if (first <= latestMillis) {
      return first;
    }
    long low = overdueMillis;
    for (long high = latestMillis; low < high; ) {
      long middle = low + (high - low) / 2;
      if (next(overdueMillis, middle).orElse(Long.MAX_VALUE) > latestMillis) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /**
   * How many occurrences there are from this one up to a time, counting no further than a limit.
   */
  default int count(long occurrenceMillis, long untilMillis) {
    int count = 0;
    for (long at = occurrenceMillis;
        at <= untilMillis && count < TimerLimits.COUNTED_MISSES;
        at = next(at, at).orElse(Long.MAX_VALUE)) {
      count++;
    }
    return count;
  }
}
