package io.tern.command.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/** The rows of a list up to its {@code --limit}, and whether there are more. */
public record Listed<T>(List<T> rows, boolean more) {
  /** The first of these. A caller that wants to know of more finds one beyond the limit. */
  public static <T> Listed<T> first(int most, List<T> found) {
    return new Listed<>(found.subList(0, Math.min(most, found.size())), found.size() > most);
  }

  /**
   * Reads numbered pages from 0 on.
   *
   * @param matching the number of rows on all pages
   */
  public static <P, T> Listed<T> read(
      int most, IntFunction<P> ask, Function<P, List<T>> rows, ToLongFunction<P> matching) {
    List<T> found = new ArrayList<>();
    for (int number = 0; ; number++) {
      P page = ask.apply(number);
      long all = matching.applyAsLong(page);
      if (!found.addAll(rows.apply(page)) || found.size() >= Math.min(most, all)) {
        return new Listed<>(first(most, found).rows(), all > most);
      }
    }
  }

  /**
   * The answer of a command that lists.
   *
   * @param none the text for an empty list
   * @param field the name of the values in JSON
   */
  public Answer answer(Table table, String none, String field, List<? extends Value> values) {
    Answer answer = Answer.of(table, none, Value.fields().with(field, values).with("more", more));
    return more ? answer.andLine("there are more; see --limit") : answer;
  }
}
