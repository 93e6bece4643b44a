package io.tern.node.jq;

import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;

/** Formats a time as the GNU C library does for jq, in English and UTC. */
record Strftime(BrokenDownTime time, Budget budget) {
  /** The text of a conversion, and how it is padded unless flags say otherwise. */
  private record Converted(String text, int width, String padding) {}

  String format(String format) {
    StringBuilder text = new StringBuilder();
    for (Matcher part = BrokenDownTime.FORMAT_PART.matcher(format); part.find(); ) {
      String next = part.group(3) == null ? part.group() : padded(part);
      budget.spendOnText(next.length());
      text.append(next);
    }
    return text.toString();
  }

  private String padded(Matcher part) {
    String flags = part.group(1);
    char letter = part.group(3).charAt(0);
    Converted value = convert(letter, part.group());
    int width =
        Math.max(flags.contains("-") ? 0 : value.width(), Integer.parseInt("0" + part.group(2)));
    String padding =
        flags.contains("0")
            ? "0"
            : flags.contains("_") || flags.contains("-") ? " " : value.padding();
    String text = padding.repeat(Math.max(0, width - value.text().length())) + value.text();
    if (letter == 'P' || (flags.contains("#") && (letter == 'p' || letter == 'Z'))) {
      return text.toLowerCase(Locale.ROOT);
    }
    return flags.contains("^") || flags.contains("#") ? text.toUpperCase(Locale.ROOT) : text;
  }

  private Converted convert(char letter, String written) {
    String composite = BrokenDownTime.COMPOSITES.get(letter);
    int twelveHours = (time.hour + 11) % 12 + 1;
    int sinceMonday = (time.weekday + 6) % 7;
    return switch (letter) {
      case 'Y' -> digits(time.year, 1);
      case 'C' -> digits(Math.floorDiv(time.year, 100), 2);
      case 'y' -> digits(Math.floorMod(time.year, 100), 2);
      case 'm' -> digits(time.month + 1L, 2);
      case 'd' -> digits(time.day, 2);
      case 'e' -> blankPadded(time.day);
      case 'j' -> digits(time.yearDay + 1L, 3);
      case 'H' -> digits(time.hour, 2);
      case 'k' -> blankPadded(time.hour);
      case 'I' -> digits(twelveHours, 2);
      case 'l' -> blankPadded(twelveHours);
      case 'M' -> digits(time.minute, 2);
      case 'S' -> digits(time.second, 2);
      case 's' -> text(Long.toString(time.epochSeconds()));
      case 'w' -> digits(time.weekday, 1);
      case 'u' -> digits(sinceMonday + 1L, 1);
      case 'U' -> digits((time.yearDay + 7L - time.weekday) / 7, 2);
      case 'W' -> digits((time.yearDay + 7L - sinceMonday) / 7, 2);
      case 'V' -> digits(time.date().get(IsoFields.WEEK_OF_WEEK_BASED_YEAR), 2);
      case 'G' -> digits(time.date().get(IsoFields.WEEK_BASED_YEAR), 1);
      case 'g' -> digits(Math.floorMod(time.date().get(IsoFields.WEEK_BASED_YEAR), 100), 2);
      case 'a', 'A' -> name(BrokenDownTime.WEEKDAYS, time.weekday, letter == 'A');
      case 'b', 'h', 'B' -> name(BrokenDownTime.MONTHS, time.month, letter == 'B');
      case 'p', 'P' -> text(time.hour < 12 ? "AM" : "PM");
      case 'z' -> text("+0000");
      case 'Z' -> text("UTC");
      case 'n' -> text("\n");
      case 't' -> text("\t");
      case '%' -> text("%");
      default -> text(composite == null ? written : format(composite));
    };
  }

  private static Converted name(List<String> names, int index, boolean isWhole) {
    if (index < 0 || index >= names.size()) {
      return text("?");
    }
    return text(isWhole ? names.get(index) : names.get(index).substring(0, 3));
  }

  private static Converted digits(long number, int width) {
    return new Converted(Long.toString(number), width, "0");
  }

  private static Converted blankPadded(int number) {
    return new Converted(Integer.toString(number), 2, " ");
  }

  private static Converted text(String text) {
    return new Converted(text, 0, " ");
  }
}
