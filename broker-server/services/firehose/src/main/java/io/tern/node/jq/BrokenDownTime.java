package io.tern.node.jq;

import static io.tern.node.jq.Values.number;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * C's {@code struct tm} in UTC, which jq shows as an array. As there, fields may be out of range.
 */
final class BrokenDownTime {
  /** What jq leaves in the days of the week and of the year if a text has no date. */
  static final int NO_WEEKDAY = 8;

  static final int NO_YEAR_DAY = 367;

  static final List<String> WEEKDAYS =
      List.of("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday");
  static final List<String> MONTHS =
      List.of(
          "January February March April May June July August September October November December"
              .split(" ", -1));

  /** The conversions that stand for several others. */
  static final Map<Character, String> COMPOSITES =
      Map.of(
          'F',
          "%Y-%m-%d",
          'T',
          "%H:%M:%S",
          'X',
          "%H:%M:%S",
          'R',
          "%H:%M",
          'D',
          "%m/%d/%y",
          'x',
          "%m/%d/%y",
          'r',
          "%I:%M:%S %p",
          'c',
          "%a %b %e %H:%M:%S %Y");

  /** A conversion with its flags, width and letter, or else one character. */
  static final Pattern FORMAT_PART = Pattern.compile("(?s)%([-_0^#]{0,9}+)(\\d{0,3}+)[EO]?(.)|.");

  int year = 1900;

  /** From 0, as are the days of the week and of the year. */
  int month;

  int day;
  int hour;
  int minute;
  int second;
  int weekday = NO_WEEKDAY;
  int yearDay = NO_YEAR_DAY;

  static BrokenDownTime of(long epochSeconds) {
    LocalDateTime utc = LocalDateTime.ofEpochSecond(epochSeconds, 0, ZoneOffset.UTC);
    BrokenDownTime time = new BrokenDownTime();
    time.year = utc.getYear();
    time.month = utc.getMonthValue() - 1;
    time.day = utc.getDayOfMonth();
    time.hour = utc.getHour();
    time.minute = utc.getMinute();
    time.second = utc.getSecond();
    time.deriveDays();
    return time;
  }

  static BrokenDownTime of(JsonNode value) {
    Values.require(value.isNumber() || value.isArray(), "a number or a broken-down time", value);
    if (value.isNumber()) {
      return of((long) value.doubleValue());
    }
    BrokenDownTime time = new BrokenDownTime();
    time.year = (int) number(value.path(0));
    time.month = (int) number(value.path(1));
    time.day = (int) number(value.path(2));
    time.hour = (int) number(value.path(3));
    time.minute = (int) number(value.path(4));
    time.second = (int) number(value.path(5));
    if (!value.has(7)) {
      return of(time.epochSeconds());
    }
    time.weekday = (int) number(value.path(6));
    time.yearDay = (int) number(value.path(7));
    return time;
  }

  /** Computes the days of the week and of the year, unless they are known. */
  void deriveDays() {
    if (weekday == NO_WEEKDAY) {
      weekday = date().getDayOfWeek().getValue() % 7;
    }
    if (yearDay == NO_YEAR_DAY) {
      yearDay = (int) ChronoUnit.DAYS.between(LocalDate.of(year, 1, 1), date());
    }
  }

  LocalDate date() {
    return LocalDate.of(year, 1, 1).plusMonths(month).plusDays(day - 1L);
  }

  long epochSeconds() {
    return 86_400 * date().toEpochDay() + 3_600L * hour + 60L * minute + second;
  }

  ArrayNode toJson(double fraction) {
    return Json.array()
        .add(year)
        .add(month)
        .add(day)
        .add(hour)
        .add(minute)
        .add(second + fraction)
        .add(weekday)
        .add(yearDay);
  }
}
