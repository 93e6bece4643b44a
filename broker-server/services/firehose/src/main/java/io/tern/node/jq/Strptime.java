package io.tern.node.jq;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses one time as the GNU C library does for jq 1.6. Offsets and zones are read, and have no
 * effect.
 */
final class Strptime {
  private static final Pattern BLANKS = Pattern.compile("\\s*+");
  private static final Pattern ZONE = Pattern.compile("\\s*+\\S*+");
  private static final Pattern OFFSET = Pattern.compile("\\s*+(Z|[-+]\\d\\d:?+([0-5]\\d|(?!\\d)))");
  private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");
  private static final Pattern REST = Pattern.compile("(?s)\\s.*|\\z");

  private final String text;
  private final String format;
  private final Set<Character> seen = new HashSet<>();
  private BrokenDownTime time = new BrokenDownTime();
  private int at;
  private int century;
  private int week;
  private boolean isAfternoon;

  Strptime(String text, String format) {
    this.text = text;
    this.format = format;
  }

  /** The broken-down time. Text that follows after white space becomes a further element. */
  JsonNode parse() {
    read(format);
    String rest = take(REST);
    if (saw("Il") && isAfternoon) {
      time.hour += 12;
    }
    if (saw("C")) {
      time.year = 100 * century + (saw("y") ? time.year % 100 : 0);
    }
    boolean hasWeek = saw("UW") && saw("aAuw");
    if (hasWeek && !saw("j")) {
      int firstDay = saw("U") ? 0 : 1;
      int newYear = LocalDate.of(time.year, 1, 1).getDayOfWeek().getValue();
      time.yearDay =
          Math.floorMod(firstDay - newYear, 7)
              + 7 * (week - 1)
              + Math.floorMod(time.weekday - firstDay, 7);
    }
    if (hasWeek || saw("YyCmbBhde")) {
      if (hasWeek || saw("j")) {
        LocalDate date = LocalDate.of(time.year, 1, 1).plusDays(time.yearDay);
        time.month =
            saw("mbBh") ? time.month : 12 * (date.getYear() - time.year) + date.getMonthValue() - 1;
        time.day = saw("de") ? time.day : date.getDayOfMonth();
      }
      time.deriveDays();
    }
    return rest.isEmpty() ? time.toJson(0) : time.toJson(0).add(rest);
  }

  private boolean saw(String letters) {
    return letters.chars().anyMatch(letter -> seen.contains((char) letter));
  }

  private void read(String parts) {
    for (Matcher part = BrokenDownTime.FORMAT_PART.matcher(parts); part.find(); ) {
      if (part.group(3) != null) {
        convert(part.group(3).charAt(0));
      } else if (BLANKS.matcher(part.group()).matches()) {
        take(BLANKS);
      } else {
        literal(part.group());
      }
    }
  }

  private void convert(char letter) {
    seen.add(letter);
    switch (letter) {
      case 'Y' -> time.year = number(0, 9_999);
      case 'y' -> time.year = 1969 + Math.floorMod(number(0, 99) - 69, 100);
      case 'C' -> century = number(0, 99);
      case 'm' -> time.month = number(1, 12) - 1;
      case 'b', 'B', 'h' -> time.month = name(BrokenDownTime.MONTHS);
      case 'd', 'e' -> time.day = number(1, 31);
      case 'j' -> time.yearDay = number(1, 366) - 1;
      case 'H', 'k' -> time.hour = number(0, 23);
      case 'I', 'l' -> time.hour = number(1, 12) % 12;
      case 'p' -> isAfternoon = name(List.of("AM", "PM")) == 1;
      case 'M' -> time.minute = number(0, 59);
      case 'S' -> time.second = number(0, 61);
      case 's' -> time = BrokenDownTime.of(Long.parseLong(take(DIGITS)));
      case 'a', 'A' -> time.weekday = name(BrokenDownTime.WEEKDAYS);
      case 'u' -> time.weekday = number(1, 7) % 7;
      case 'w' -> time.weekday = number(0, 6);
      case 'U', 'W' -> week = number(0, 53);
      case 'V' -> number(0, 53);
      case 'g' -> number(0, 99);
      case 'G' -> take(DIGITS);
      case 'z' -> take(OFFSET);
      case 'Z' -> take(ZONE);
      case 'n', 't' -> take(BLANKS);
      case '%' -> literal("%");
      default ->
          read(
              Optional.ofNullable(BrokenDownTime.COMPOSITES.get(letter))
                  .orElseThrow(this::mismatch));
    }
  }

  /** Reads digits for as long as another one could keep the number in range. */
  private int number(int least, int most) {
    take(BLANKS);
    int start = at;
    int end = Math.min(text.length(), at + Integer.toString(most).length());
    int number = 0;
    while (at < end && 10 * number <= most && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      number = 10 * number + text.charAt(at++) - '0';
    }
    if (at == start || number < least || number > most) {
      throw mismatch();
    }
    return number;
  }

  /** Reads a name or its first three letters. */
  private int name(List<String> names) {
    for (String name : names) {
      for (int length : List.of(name.length(), 3)) {
        if (text.regionMatches(true, at, name, 0, length)) {
          at += length;
          return names.indexOf(name);
        }
      }
    }
    throw mismatch();
  }

  private void literal(String expected) {
    if (!text.startsWith(expected, at)) {
      throw mismatch();
    }
    at += expected.length();
  }

  private String take(Pattern pattern) {
    Matcher found = pattern.matcher(text).region(at, text.length());
    if (!found.lookingAt()) {
      throw mismatch();
    }
    at = found.end();
    return found.group();
  }

  private JqError mismatch() {
    return new JqError("date " + Values.of(text) + " does not match format " + Values.of(format));
  }
}
