package io.tern.runner;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one row of the report runs: a suite, the tests of each change, or classes given by name.
 *
 * @param tags a JUnit tag expression
 * @param methods a regular expression for the names of the chosen methods; empty to omit the class
 */
record Selection(
    String name, String tags, Predicate<TestModule> modules, Function<TestClass, String> methods) {
  private static final String ALL = ".*";
  private static final String IN_NO_SUITE =
      "!(" + String.join("|", Suites.NAMES) + ")|" + Suites.SMOKE;

  /** Reads one word of the command line. */
  static List<Selection> parse(String word) {
    return switch (word) {
      case "all" ->
          Suites.NAMES.stream()
              .filter(name -> !name.equals(Suites.KUBERNETES))
              .map(Selection::suite)
              .toList();
      case "test" -> withoutSuites(word, module -> !module.name().endsWith("/lint"));
      case "check" -> withoutSuites(word, module -> !module.startsClusters());
      case "conformance", "lint" -> withoutSuites(word, module -> module.name().endsWith(word));
      default -> List.of(Suites.NAMES.contains(word) ? suite(word) : classes(word));
    };
  }

  /** Splits a word into its single names: {@code A#x+y,B} into A#x, A#y and B. */
  static List<String> names(String word) {
    return Stream.of(word.split(",", -1))
        .flatMap(entry -> {
          String type = entry.substring(0, entry.indexOf('#') + 1);
          return type.isEmpty()
              ? Stream.of(entry)
              : Stream.of(entry.substring(type.length()).split("\\+", -1)).map(type::concat);
        })
        .toList();
  }

  /** A suite has installed what it needs, so a test that skips itself there is a failure. */
  boolean allowsSkips() {
    return !Suites.NAMES.contains(name);
  }

  private static List<Selection> withoutSuites(String name, Predicate<TestModule> modules) {
    return List.of(new Selection(name, IN_NO_SUITE, modules, _ -> ALL));
  }

  private static Selection suite(String name) {
    return new Selection(
        name, name + "&!" + Suites.SMOKE, _ -> true, type -> type.tags().contains(name) ? ALL : "");
  }

  /** Surefire's notation, such as {@code KillTest,PackagesTest#jar+archive,WalksTest#kube*}. */
  private static Selection classes(String list) {
    List<String[]> entries = Stream.of(list.split(",")).map(entry -> entry.split("#", 2)).toList();
    return new Selection(
        "classes",
        "any()|none()",
        _ -> true,
        type ->
            entries.stream()
                .filter(entry -> ("." + type.name()).endsWith("." + entry[0]))
                .map(entry -> entry.length == 1 ? ALL : methodPattern(entry[1]))
                .filter(pattern ->
                    pattern.equals(ALL)
                        || type.methods().stream().anyMatch(name -> name.matches(pattern)))
                .collect(Collectors.joining("|")));
  }

  private static String methodPattern(String names) {
    return Pattern.quote(names).replace("+", "\\E|\\Q").replace("*", "\\E.*\\Q");
  }
}
