package io.tern.node.jq;

import io.tern.node.jq.Regex.Anchor;
import io.tern.node.jq.Regex.Fork;
import io.tern.node.jq.Regex.Instruction;
import io.tern.node.jq.Regex.Mark;
import io.tern.node.jq.Regex.Take;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compiles a {@link Regex}. */
final class RegexParser {
  private static final int LONGEST_CHARACTERS = 500;
  private static final int STEPS_PER_MEMBER = 4;
  private static final Pattern GROUP = Pattern.compile("\\((?:\\?(?:(:)|<(\\w+)>)|(?!\\?))");
  private static final Pattern LOOK = Pattern.compile("\\(\\?(<?)([=!])");
  private static final Pattern CASE = Pattern.compile("\\(\\?(-?)i([:)])");
  private static final Pattern ANCHOR = Pattern.compile("[$^]|\\\\[AZzbB]");
  private static final Pattern REPEAT =
      Pattern.compile("(?:([*+?])|\\{(\\d{1,4})(?:(,)(\\d{1,4})?)?})(\\??)");
  private static final Pattern CHARACTER =
      Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|([tnrf])|(\\W))|([^\\\\\\[])");
  private static final Pattern NAMED =
      Pattern.compile("\\\\([dDwWsS])|\\\\[pP]\\{(L|\\w{2,})}|\\[:(\\w+):]");
  private static final int MEMBERS_PER_STEP = 8;

  private final String pattern;

  private final Budget budget;
  private final List<String> groupNames = new ArrayList<>();
  private boolean ignoresCase;
  private int at;

  private RegexParser(String pattern, boolean ignoresCase, Budget budget) {
    this.pattern = pattern;
    this.ignoresCase = ignoresCase;
    this.budget = budget;
  }

  static Regex parse(String pattern, boolean ignoresCase, Budget budget) {
    if (pattern.length() > LONGEST_CHARACTERS) {
      throw new JqError("a regular expression has more than " + LONGEST_CHARACTERS + " characters");
    }
    RegexParser parser = new RegexParser(pattern, ignoresCase, budget);
    List<Instruction> program = parser.marked(0, parser.alternatives());
    if (parser.at < pattern.length()) {
      throw parser.unsupported();
    }
    return new Regex(program, parser.groupNames);
  }

  private List<Instruction> alternatives() {
    List<Instruction> first = new ArrayList<>();
    while (at < pattern.length() && "|)".indexOf(pattern.charAt(at)) < 0) {
      first.addAll(repeated(atom()));
    }
    if (!skip("|")) {
      return first;
    }
    List<Instruction> rest = alternatives();
    return joined(
        List.of(new Fork(1, first.size() + 2)),
        first,
        joined(List.of(new Fork(rest.size() + 1, rest.size() + 1)), rest, List.of()));
  }

  private List<Instruction> atom() {
    Matcher found = GROUP.matcher(pattern);
    if (skip(found)) {
      return group(found.group(1) == null, found.group(2) == null ? "" : found.group(2));
    } else if (skip(found.usePattern(LOOK))) {
      return look(!found.group(1).isEmpty(), found.group(2).equals("!"));
    } else if (skip(found.usePattern(CASE))) {
      boolean outside = ignoresCase;
      ignoresCase = found.group(1).isEmpty();
      if (found.group(2).equals(")")) {
        return List.of();
      }
      List<Instruction> inner = group(false, "");
      ignoresCase = outside;
      return inner;
    } else if (skip(found.usePattern(ANCHOR))) {
      char kind = found.group().charAt(found.group().length() - 1);
      return List.of(new Anchor(kind == 'A' ? '^' : kind == 'Z' ? '$' : kind));
    } else if (skip(".")) {
      return List.of(new Take(character -> character != '\n', 1));
    } else if ("(*+?".indexOf(pattern.charAt(at)) >= 0) {
      throw unsupported();
    }
    return List.of(skip("[") ? characterClass() : new Take(member(false), 1));
  }

  private List<Instruction> look(boolean isBehind, boolean isNegated) {
    List<Instruction> inner = group(false, "");
    if (isBehind
        && inner.stream()
            .anyMatch(each ->
                each instanceof Fork(int first, int second) && Math.min(first, second) < 0)) {
      throw unsupported();
    }
    return List.of(new Regex.Look(new Regex(inner, groupNames), isBehind, isNegated));
  }

  private Take characterClass() {
    boolean isNegated = skip("^");
    List<IntPredicate> members = new ArrayList<>();
    do {
      if (pattern.startsWith("&&", at)) {
        throw unsupported();
      }
      members.add(member(true));
    } while (!skip("]"));
    return new Take(
        character -> members.stream().anyMatch(member -> member.test(character)) != isNegated,
        1 + members.size() / MEMBERS_PER_STEP);
  }

  /** A character, a named set, or in a class also a range. */
  private IntPredicate member(boolean isInClass) {
    budget.spend(STEPS_PER_MEMBER);
    Matcher named = NAMED.matcher(pattern);
    if (skip(named)) {
      IntPredicate set = caseless(named(named.group(lastGroup(named))));
      return Character.isUpperCase(named.group().charAt(1)) ? set.negate() : set;
    }
    int first = character();
    int last = isInClass && !pattern.startsWith("-]", at) && skip("-") ? character() : first;
    if (last < first) {
      throw unsupported();
    }
    return caseless(character -> character >= first && character <= last);
  }

  private int character() {
    Matcher found = CHARACTER.matcher(pattern);
    if (!skip(found)) {
      throw unsupported();
    }
    int form = lastGroup(found);
    String text = found.group(form);
    return switch (form) {
      case 1, 2 -> Integer.parseInt(text, 16);
      case 3 -> "\t\n\r\f".charAt("tnrf".indexOf(text));
      default -> text.codePointAt(0);
    };
  }

  private IntPredicate named(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "d", "digit", "nd" -> Character::isDigit;
      case "w", "word" -> Regex::isWord;
      case "s", "space" -> c -> Character.isWhitespace(c) || Character.isSpaceChar(c);
      case "l", "alpha" -> Character::isLetter;
      case "lu", "upper" -> Character::isUpperCase;
      case "ll", "lower" -> Character::isLowerCase;
      case "alnum" -> Character::isLetterOrDigit;
      case "xdigit" -> HexFormat::isHexDigit;
      default -> throw unsupported();
    };
  }

  private IntPredicate caseless(IntPredicate set) {
    return ignoresCase
        ? set.or(c -> set.test(Character.toLowerCase(c)) || set.test(Character.toUpperCase(c)))
        : set;
  }

  private static int lastGroup(Matcher found) {
    int group = found.groupCount();
    while (found.group(group) == null) {
      group--;
    }
    return group;
  }

  private List<Instruction> group(boolean captures, String name) {
    if (captures) {
      groupNames.add(name);
    }
    int number = groupNames.size();
    boolean outside = ignoresCase;
    List<Instruction> inner = alternatives();
    ignoresCase = outside;
    if (!skip(")")) {
      throw unsupported();
    }
    return captures ? marked(number, inner) : inner;
  }

  private List<Instruction> repeated(List<Instruction> atom) {
    Matcher repeat = REPEAT.matcher(pattern);
    if (!skip(repeat)) {
      return atom;
    }
    String sign = repeat.group(1) == null ? "" : repeat.group(1);
    int least = sign.isEmpty() ? Integer.parseInt(repeat.group(2)) : sign.equals("+") ? 1 : 0;
    boolean isOpen =
        sign.isEmpty() ? repeat.group(3) != null && repeat.group(4) == null : !sign.equals("?");
    int most = repeat.group(4) != null ? Integer.parseInt(repeat.group(4)) : least + sign.length();
    int optional = isOpen ? 0 : Math.max(0, most - least);
    boolean isGreedy = repeat.group(5).isEmpty();
    budget.spend((least + optional + 1L) * (atom.size() + 1));
    List<Instruction> all = new ArrayList<>();
    for (int i = 0; i < least; i++) {
      all.addAll(atom);
    }
    for (int left = optional; left > 0; left--) {
      all.add(fork(isGreedy, 1, left * (atom.size() + 1)));
      all.addAll(atom);
    }
    if (isOpen) {
      all.add(fork(isGreedy, 1, atom.size() + 2));
      all.addAll(atom);
      all.add(fork(isGreedy, -atom.size(), 1));
    }
    return all;
  }

  private static Fork fork(boolean isGreedy, int again, int onward) {
    return isGreedy ? new Fork(again, onward) : new Fork(onward, again);
  }

  private List<Instruction> marked(int group, List<Instruction> inner) {
    return joined(List.of(new Mark(2 * group)), inner, List.of(new Mark(2 * group + 1)));
  }

  private List<Instruction> joined(
      List<Instruction> start, List<Instruction> middle, List<Instruction> end) {
    List<Instruction> all = new ArrayList<>(start);
    all.addAll(middle);
    all.addAll(end);
    budget.spendOnText(all.size());
    return all;
  }

  private boolean skip(String sign) {
    boolean isThere = pattern.startsWith(sign, at);
    at += isThere ? sign.length() : 0;
    return isThere;
  }

  private boolean skip(Matcher matcher) {
    boolean isThere = matcher.region(at, pattern.length()).lookingAt();
    at = isThere ? matcher.end() : at;
    return isThere;
  }

  private JqError unsupported() {
    return new JqError(
        "the regular expression " + pattern + " is invalid or not supported at character " + at);
  }
}
