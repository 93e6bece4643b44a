package io.tern.pages;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds copies of figures by their digits. For {@link ManualTest}. */
final class PageRules {
  /** The pages that hold current measurements. */
  static final Set<String> WITH_FIGURES =
      Set.of(
          "docs/performance.md",
          "docs/reliability.md",
          "docs/queues/scale.md",
          "docs/start/install.md");

  /** Three digits tell a figure from others; one with two needs the word behind it. */
  private static final Pattern FIGURE =
      Pattern.compile(
          "(?<![\\w.,/-])(\\d+(,\\d{3})+|\\d+\\.\\d{3}|\\d+\\.\\d\\d? (of \\p{Alpha}+|%|s|ms|MB|seconds)|\\d{3} (ms|MB|sends|messages))(?!\\w|[.,]\\d)");

  private PageRules() {}

  /** Figures that stand on a second page, and those of README that stand on no first one. */
  static List<String> copies(List<Page> pages) {
    Map<String, String> homes = new HashMap<>();
    pages.stream()
        .filter(page -> WITH_FIGURES.contains(page.path()))
        .forEach(page -> figures(page).forEach(figure -> homes.putIfAbsent(figure, page.path())));
    List<String> copies = new ArrayList<>();
    for (Page page : pages) {
      for (String figure : figures(page)) {
        String home = homes.get(figure);
        if (page.path().equals("README.md")
            ? home == null
            : home != null && !home.equals(page.path())) {
          copies.add(
              "%s has '%s' of %s".formatted(page.path(), figure, home == null ? "no page" : home));
        }
      }
    }
    return copies;
  }

  private static List<String> figures(Page page) {
    return FIGURE
        .matcher(page.prose())
        .results()
        .map(MatchResult::group)
        .filter(figure -> !isChosen(figure))
        .distinct()
        .toList();
  }

  /** Round numbers and powers of two are limits and settings, not measurements. */
  private static boolean isChosen(String figure) {
    long digits = Long.parseLong(figure.replaceAll("\\D", ""));
    return !figure.contains(".") && (digits % 50 == 0 || Long.bitCount(digits) == 1);
  }
}
