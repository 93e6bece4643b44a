package io.tern.topics.filter;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;

/**
 * A filter policy in short words, as {@code amount > 100 and kind in ("tea", "coffee")}; for people
 * only.
 */
public final class FilterDescription {

  private FilterDescription() {}

  /** Empty for a policy that every message matches; a long one ends with an ellipsis. */
  public static String of(FilterPolicy policy) {
    List<Rule> rules = policy.rules();
    List<FieldTest> common = common(rules);
    boolean branches = rules.stream().allMatch(rule -> rule.tests().size() > common.size());
    List<String> parts = new ArrayList<>();
    common.forEach(test -> parts.add(of(test, branches || common.size() > 1)));
    if (branches) {
      String either = some(rules, rule -> branch(rule, common), " or ");
      parts.add(common.isEmpty() ? either : "(" + either + ")");
    }
    String where = policy.scope() == FilterScope.MESSAGE_BODY && !parts.isEmpty() ? "body: " : "";
    return cut(where + String.join(" and ", parts), FilterLimits.WORDS_CHARACTERS);
  }

  /** The same for an event pattern, which has no other scope than the body. */
  public static String ofPattern(FilterPolicy pattern) {
    return of(pattern).replaceFirst("^body: ", "");
  }

  /** The tests that stand outside of every "$or". */
  private static List<FieldTest> common(List<Rule> rules) {
    return rules.getFirst().tests().stream()
        .filter(test -> rules.stream().allMatch(rule -> rule.tests().contains(test)))
        .toList();
  }

  private static String branch(Rule rule, List<FieldTest> common) {
    List<FieldTest> own = rule.tests().stream().filter(test -> !common.contains(test)).toList();
    String all = some(own, test -> of(test, own.size() > 1), " and ");
    return own.size() > 1 ? "(" + all + ")" : all;
  }

  private static String of(FieldTest test, boolean amongOthers) {
    List<Pattern> patterns = test.patterns();
    boolean isList = !test.absent() && patterns.stream().allMatch(FilterDescription::isValue);
    if (isList && patterns.size() > 1) {
      return path(test) + " in (" + some(patterns, FilterDescription::wanted, ", ") + ")";
    }
    boolean isComparison = !patterns.isEmpty() && patterns.getFirst() instanceof Pattern.Range;
    String words = path(test) + (isList ? " = " : isComparison ? " " : " is ") + wanted(test);
    return amongOthers && patterns.size() + (test.absent() ? 1 : 0) > 1 ? "(" + words + ")" : words;
  }

  private static boolean isValue(Pattern pattern) {
    return pattern instanceof Pattern.Equal || pattern instanceof Pattern.SameAddress;
  }

  static String path(FieldTest test) {
    return cut(test.path(), FilterLimits.WORD_CHARACTERS);
  }

  /** The path where it stands in a sentence. */
  static String name(FieldTest test) {
    return text(test.path());
  }

  /** What a value has to be; reads well after "is" and "is not". */
  static String wanted(FieldTest test) {
    String present = some(test.patterns(), FilterDescription::wanted, " or ");
    return test.absent() ? (present.isEmpty() ? "absent" : present + " or absent") : present;
  }

  private static String wanted(Pattern pattern) {
    return switch (pattern) {
      case Pattern.Equal(Value expected) -> value(expected);
      case Pattern.SameAddress(List<Byte> address) -> address(address);
      case Pattern.Prefix(String text) -> like(text + "*");
      case Pattern.Suffix(String text) -> like("*" + text);
      case Pattern.AnyCaseEqual(AnyCase text) -> text(text.lower()) + " (ignoring case)";
      case Pattern.AnyCasePrefix(AnyCase text) -> like(text.lower() + "*") + " (ignoring case)";
      case Pattern.AnyCaseSuffix(AnyCase text) -> like("*" + text.lower()) + " (ignoring case)";
      case Pattern.Wildcard(List<String> parts) -> like(String.join("*", parts));
      case Pattern.Range range -> range(range);
      case Pattern.Network(List<Byte> address, int bits) -> "in " + address(address) + "/" + bits;
      case Pattern.Present _ -> "present";
      case Pattern.NoneEqual none ->
          "not " + some(List.copyOf(none.excluded()), FilterDescription::value, " or ");
      case Pattern.NoneOf none -> "not " + some(none.excluded(), FilterDescription::wanted, " or ");
    };
  }

  private static String like(String text) {
    return "like " + text(text);
  }

  private static String range(Pattern.Range range) {
    List<String> bounds = new ArrayList<>();
    if (range.bottom() != null) {
      bounds.add((range.openBottom() ? "> " : ">= ") + value(new Value.Numeric(range.bottom())));
    }
    if (range.top() != null) {
      bounds.add((range.openTop() ? "< " : "<= ") + value(new Value.Numeric(range.top())));
    }
    return String.join(" and ", bounds);
  }

  private static String address(List<Byte> bytes) {
    if (bytes.size() == Integer.BYTES) {
      return bytes.stream().map(each -> "" + Byte.toUnsignedInt(each)).collect(joining("."));
    }
    String digits = bytes.stream().map(HexFormat.of()::toHexDigits).collect(joining());
    return digits
        .replaceAll("(....)(?!$)", "$1:")
        .replaceAll("\\b0{1,3}", "")
        .replaceFirst("(^|:)0(:0)+(:|$)", "::");
  }

  static String value(Value value) {
    return switch (value) {
      case Value.Text(String text) -> text(text);
      case Value.Literal(String text) -> cut(text, FilterLimits.WORD_CHARACTERS);
      // An exponent may have nine digits, so not every number can be written out.
      case Value.Numeric(var number) ->
          cut(
              number.scale() > -FilterLimits.WORD_CHARACTERS
                  ? number.toPlainString()
                  : number.toString(),
              FilterLimits.WORD_CHARACTERS);
    };
  }

  /** In quotes, so that it cannot be taken for a number or for the words around it. */
  private static String text(String text) {
    return '"' + cut(text, FilterLimits.WORD_CHARACTERS) + '"';
  }

  /** The first few, and how many others there are. */
  static <T> String some(List<T> all, Function<T, String> words, String between) {
    int more = all.size() - FilterLimits.WORDS_LISTED;
    return all.stream().limit(FilterLimits.WORDS_LISTED).map(words).collect(joining(between))
        + (more > 0 ? between + more + " more" : "");
  }

  static String cut(String text, int characters) {
    if (text.length() <= characters) {
      return text;
    }
    int end = characters - (Character.isLowSurrogate(text.charAt(characters - 1)) ? 2 : 1);
    return text.substring(0, end) + "…";
  }
}
