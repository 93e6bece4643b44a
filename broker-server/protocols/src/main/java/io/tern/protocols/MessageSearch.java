package io.tern.protocols;

import io.tern.proto.content.MessageContent;
import io.tern.state.limits.BrowseLimits;
import io.tern.state.limits.ErrorCode;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What somebody looks for in messages. Plain text is one phrase. An expression has conditions that
 * are joined by {@code and}: {@code path = value}, {@code sent >= TIME}, and text. No search runs
 * code or a pattern of the caller's.
 */
public final class MessageSearch {
  private static final String PATH = "[\\p{L}\\p{N}_$@.\\[\\]:-]+";

  /** A quote counts only around whole words, so that an apostrophe is none. */
  private static final Pattern QUOTED = Pattern.compile("(?<![^\\s=])(\"[^\"]*\"|'[^']*')(?!\\S)");

  private static final Pattern AND = Pattern.compile("(?i)(?:^|\\s)and(?:\\s|$)");
  private static final Pattern TIME = Pattern.compile("sent\\s*([<>]=?)\\s*(.*)");
  private static final Pattern EQUALS = Pattern.compile(PATH + "\\s*==?\\s*(.*)");
  private static final Pattern OPERATOR =
      Pattern.compile(
          PATH
              + "(\\s*!=|\\s+([<>]=?|<>|=~|~)\\s|\\s*[<>]=?\\s*-?\\d).*|\\(+\\s*"
              + PATH
              + "\\s*[=<>!].*");
  private static final Pattern LAST_TIME =
      Pattern.compile("(?s)(.*\\S)\\s+and\\s+sent\\s*([<>]=?)\\s*(\\S+)");

  /** In a value, these show that its author expected an operator that there is not. */
  private static final Pattern STRAY =
      Pattern.compile("(?i)^not\\s|\\s(or|not|==?|!=|[<>]=?)(\\s|$)|&&|\\|\\||^[\"'=~]");

  private final List<TextCondition> texts = new ArrayList<>();
  private long fromMillis = Long.MIN_VALUE;
  private long untilMillis = Long.MAX_VALUE;
  private boolean isCompound;

  /**
   * @throws TernException if it is an expression that cannot be understood
   */
  public MessageSearch(String asked) {
    if (asked.length() > BrowseLimits.SEARCH_CHARACTERS) {
      throw invalid(
          "A search text may have at most " + BrowseLimits.SEARCH_CHARACTERS + " characters.");
    }
    String rest = withoutLastTimes(asked.strip());
    List<String> conditions = conditions(rest);
    if (conditions.stream().anyMatch(MessageSearch::isExpression)) {
      isCompound |= conditions.size() > 1;
      conditions.forEach(this::add);
    } else {
      texts.add(new TextCondition(rest, /* isLiteral= */ false));
    }
  }

  /** A time range at the end only narrows a search: a phrase before it stays one phrase. */
  private String withoutLastTimes(String asked) {
    Matcher last = LAST_TIME.matcher(masked(asked));
    if (!last.matches()) {
      return asked;
    }
    isCompound = true;
    addTime(last.group(2), millis(last.group(3)));
    return withoutLastTimes(asked.substring(0, last.end(1)));
  }

  private static List<String> conditions(String asked) {
    List<String> conditions = new ArrayList<>();
    int from = 0;
    for (Matcher and = AND.matcher(masked(asked)); and.find(); from = and.end()) {
      conditions.add(asked.substring(from, and.start()).strip());
    }
    conditions.add(asked.substring(from).strip());
    return conditions;
  }

  /** A text of the same length, in which nothing within quotes looks like an operator. */
  private static String masked(String text) {
    return QUOTED.matcher(text).replaceAll(quoted -> "_".repeat(quoted.group().length()));
  }

  private static boolean isExpression(String condition) {
    return isLiteral(condition)
        || Stream.of(TIME, EQUALS, OPERATOR).anyMatch(form -> form.matcher(condition).matches());
  }

  private static boolean isLiteral(String condition) {
    return condition.matches("'[^']+'");
  }

  private void add(String condition) {
    Matcher time = TIME.matcher(condition);
    Matcher equals = EQUALS.matcher(masked(condition));
    if (isLiteral(condition)) {
      isCompound = true;
      texts.add(
          new TextCondition(condition.substring(1, condition.length() - 1), /* isLiteral= */ true));
    } else if (time.matches()) {
      isCompound = true;
      addTime(time.group(1), millis(time.group(2)));
    } else if (condition.isEmpty()
        || OPERATOR.matcher(condition).matches()
        || condition.matches(".*\\s==?")
        || isStray(equals.matches() ? equals.group(1) : masked(condition))) {
      throw invalid(
          "The search cannot be understood at \""
              + condition
              + "\". Write path = value, sent >= TIME or sent < TIME,"
              + " and join conditions with \"and\". To search for such text itself, put it in single quotes.");
    } else {
      texts.add(new TextCondition(condition, /* isLiteral= */ false));
    }
  }

  /** An equals sign alone is the end of Base64. */
  private static boolean isStray(String value) {
    return !value.equals("=") && STRAY.matcher(value).find();
  }

  private void addTime(String operator, long millis) {
    if (operator.startsWith(">")) {
      fromMillis = Math.max(fromMillis, operator.equals(">") ? millis + 1 : millis);
    } else {
      untilMillis = Math.min(untilMillis, operator.equals("<") ? millis - 1 : millis);
    }
  }

  private static long millis(String time) {
    try {
      return OffsetDateTime.parse(time).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException _) {
      throw invalid(
          "\"" + time + "\" is no time. Write it with its zone, as 2026-03-01T14:00:00Z.");
    }
  }

  private static TernException invalid(String why) {
    return new TernException(ErrorCode.INVALID_PARAMETER_VALUE, why);
  }

  /** Whether it has more than one text or comparison, so that version 0.4.0 would misread it. */
  public boolean isCompound() {
    return isCompound;
  }

  /** The text in lower case, if it has the form of a message ID. */
  public static Optional<String> id(String text) {
    return Optional.of(text.strip().toLowerCase(Locale.ROOT)).filter(TextCondition::isId);
  }

  /**
   * Whether the message meets every condition; its ID and its group count only as a whole.
   *
   * @param hadId whether the message was published or redriven under that ID
   */
  public boolean finds(
      MessageContent message, String group, long sentMillis, Predicate<String> hadId) {
    return sentMillis >= fromMillis
        && sentMillis <= untilMillis
        && texts.stream()
            .allMatch(text -> text.finds(message, group) || text.id().filter(hadId).isPresent());
  }
}
