package io.tern.node.service;

import io.tern.state.limits.StatsLimits;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One numbered page of a list for the console and the command.
 *
 * @param matching the rows of all pages
 */
public record Page<T>(List<T> rows, int matching) {
  /** The number is unsigned, and counts from 0. */
  public static <T> Page<T> of(List<T> all, int number) {
    long skipped = Integer.toUnsignedLong(number) * StatsLimits.PAGE_ROWS;
    return new Page<>(all.stream().skip(skipped).limit(StatsLimits.PAGE_ROWS).toList(), all.size());
  }

  /** A page of those whose text contains the part, in upper or lower case. */
  public static <T> Page<T> search(
      Stream<T> all, Function<T, String> text, String part, int number) {
    String lower = part.toLowerCase(Locale.ROOT);
    return of(
        all.filter(each -> text.apply(each).toLowerCase(Locale.ROOT).contains(lower)).toList(),
        number);
  }
}
