package io.tern.node.timers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which expressions are valid, and when they occur. */
class RecurrenceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cron(30 2 * * ? *)         | Europe/Berlin | 2027-03-27T00:00 | 2027-03-27T01:30 2027-03-29T00:30 2027-03-30T00:30
          cron(30 2 * * ? *)         | Europe/Berlin | 2027-10-30T00:00 | 2027-10-30T00:30 2027-10-31T00:30 2027-11-01T01:30
          cron(30 * * * ? *)         | Europe/Berlin | 2027-10-30T23:00 | 2027-10-30T23:30 2027-10-31T00:30 2027-10-31T02:30
          cron(30 * * * ? *)         | Europe/Berlin | 2027-10-31T01:10 | 2027-10-31T02:30 2027-10-31T03:30 2027-10-31T04:30
          rate(1 day)                | Europe/Berlin | 2027-03-27T12:00 | 2027-03-27T12:00 2027-03-28T12:00 2027-03-29T12:00
          at(2027-03-28T02:30:00)    | Europe/Berlin | 2027-01-01T00:00 | 2027-03-28T01:30
          at(2027-10-31T02:30:00)    | Europe/Berlin | 2027-01-01T00:00 | 2027-10-31T00:30
          cron(0 23-1 * * ? *)       | UTC           | 2027-01-01T12:00 | 2027-01-01T23:00 2027-01-02T00:00 2027-01-02T01:00
          cron(0 0 ? * 1 *)          | UTC           | 2027-01-01T00:00 | 2027-01-03T00:00 2027-01-10T00:00 2027-01-17T00:00
          cron(0 0 ? * 6L *)         | UTC           | 2027-01-01T00:00 | 2027-01-29T00:00 2027-02-26T00:00 2027-03-26T00:00
          cron(0 0 ? jan SAT#3 2027) | UTC           | 2027-01-01T00:00 | 2027-01-16T00:00
          cron(0 0 L 2 ? 2027-2028)  | UTC           | 2027-01-01T00:00 | 2027-02-28T00:00 2028-02-29T00:00
          cron(0 0 2W 1 ? 2027)      | UTC           | 2027-01-01T00:00 | 2027-01-01T00:00
          cron(0 0 1 JAN/3 ? *)      | UTC           | 2027-01-01T00:00 | 2027-01-01T00:00 2027-04-01T00:00 2027-07-01T00:00
          cron(0 0 ? * MON-FRI/2 *)  | UTC           | 2027-01-01T00:00 | 2027-01-01T00:00 2027-01-04T00:00 2027-01-06T00:00
          cron(0 0 30 2 ? *)         | UTC           | 2027-01-01T00:00 | ''
          cron(0/5 8-8 * * ? 2020)   | UTC           | 2027-01-01T00:00 | ''
          """)
  void theFirstThreeOccurrencesInUtc(
      String expression, ZoneId zone, LocalDateTime start, String expected) {
    Recurrence times = Recurrence.parse(expression, zone).orElseThrow();
    assertThat(
            Stream.iterate(
                    times.first(start.toInstant(ZoneOffset.UTC).toEpochMilli()),
                    OptionalLong::isPresent,
                    at -> times.next(at.orElseThrow(), at.orElseThrow()))
                .limit(3)
                .map(at ->
                    LocalDateTime.ofInstant(Instant.ofEpochMilli(at.orElseThrow()), ZoneOffset.UTC)
                        .toString())
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @Test
  void theNearestWeekdayHasAllItsTimes() {
    for (int day = 1; day <= 31; day++) {
      Recurrence times =
          Recurrence.parse("cron(0/60 9,17 " + day + "W * ? *)", ZoneOffset.UTC).orElseThrow();
      int wanted = day;
      LocalDate start = LocalDate.of(2027, 1, 1);
      long at = millis(start, 0);
      for (LocalDate month = start; month.getYear() < 2030; month = month.plusMonths(1)) {
        LocalDate nearest =
            month
                .datesUntil(month.plusMonths(1))
                .filter(date -> date.getDayOfWeek().getValue() <= 5)
                .min(Comparator.comparingInt(date -> Math.abs(date.getDayOfMonth() - wanted)))
                .orElseThrow();
        for (int hour : day <= month.lengthOfMonth() ? List.of(9, 17) : List.<Integer>of()) {
          at = times.next(at, at).orElseThrow();
          assertThat(at).as("%dW of %s", day, month).isEqualTo(millis(nearest, hour));
        }
      }
    }
  }

  private static long millis(LocalDate date, int hour) {
    return date.atTime(hour, 0).toInstant(ZoneOffset.UTC).toEpochMilli();
  }

  @Test
  void anOutageNeverCostsTheLastOccurrence() {
    Recurrence times = new Recurrence.Rate(100);
    assertThat(times.resumeMillis(100, 50, 950)).isEqualTo(100);
    assertThat(times.resumeMillis(100, 650, 950)).isEqualTo(700);
    assertThat(times.resumeMillis(100, 940, 950)).isEqualTo(900);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "at(2027-01-31)",
        "at(2027-01-31T09:00:00Z)",
        "at(2027-02-30T09:00:00)",
        "rate(10 seconds)",
        "rate(0 minutes)",
        "rate(-1 days)",
        "rate( 5 minutes)",
        " rate(5 minutes)",
        "cron(0 1 * * ?)",
        "cron(5x 1 * * ? *)",
        "cron(0 1 * * * *)",
        "cron(0 1 ? * ? *)",
        "cron(60 1 * * ? *)",
        "cron(99 1 * * ? *)",
        "cron(*/60 1 * * ? *)",
        "cron(0 1 0W * ? *)",
        "cron(0 1 ? * 0 *)",
        "cron(0 1 * ABC ? *)"
      })
  void isRefused(String expression) {
    assertThat(Recurrence.parse(expression, ZoneOffset.UTC)).isEmpty();
  }
}
