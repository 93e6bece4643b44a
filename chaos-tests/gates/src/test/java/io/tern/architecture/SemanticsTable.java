package io.tern.architecture;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One table of the API reference or of the test matrix. Used by {@link SemanticsTest}.
 *
 * @param rows the cells of each row below the header
 */
record SemanticsTable(List<List<String>> rows) {

  /** The tables of a Markdown page, in their order. */
  static List<SemanticsTable> of(String page) {
    List<SemanticsTable> tables = new ArrayList<>();
    for (String paragraph : page.split("\n\n", -1)) {
      if (paragraph.startsWith("|")) {
        tables.add(
            new SemanticsTable(paragraph.lines().skip(2).map(SemanticsTable::cells).toList()));
      }
    }
    return tables;
  }

  /** The names that have no row in the table that has most of them. */
  static List<String> missing(List<SemanticsTable> tables, Collection<String> names) {
    return tables.stream()
        .map(SemanticsTable::names)
        .map(present -> names.stream().filter(name -> !present.contains(name)).toList())
        .min(Comparator.comparingInt(List::size))
        .orElseThrow();
  }

  /** The parts of a text that are set as code. */
  static List<String> quoted(String text) {
    String[] parts = text.split("`", -1);
    return IntStream.range(0, parts.length / 2).mapToObj(i -> parts[2 * i + 1]).toList();
  }

  /** The first cell of each row. */
  List<String> subjects() {
    return rows.stream().map(List::getFirst).toList();
  }

  /** The names in the first column. */
  List<String> names() {
    return quoted(String.join(" ", subjects()));
  }

  private static List<String> cells(String line) {
    return List.of(line.substring(2, line.length() - 2).split(" \\| ", -1));
  }
}
