package io.tern.topics.filter;

import java.util.List;
import java.util.Locale;

/**
 * A text of a pattern that matches whatever the case: each of its letters stands for its lower and
 * its upper form, and for no other letter that has one of them in common.
 */
record AnyCase(List<Letter> letters) {
  private record Letter(String lower, String upper) {}

  static AnyCase of(String text) {
    return new AnyCase(
        text.codePoints()
            .mapToObj(Character::toString)
            .map(letter ->
                new Letter(letter.toLowerCase(Locale.ROOT), letter.toUpperCase(Locale.ROOT)))
            .toList());
  }

  String lower() {
    return String.join("", letters.stream().map(Letter::lower).toList());
  }

  /** Where this text ends in another one that begins with it; -1 when it does not. */
  int endIn(String other) {
    int at = 0;
    for (Letter letter : letters) {
      if (other.startsWith(letter.lower(), at)) {
        at += letter.lower().length();
      } else if (other.startsWith(letter.upper(), at)) {
        at += letter.upper().length();
      } else {
        return -1;
      }
    }
    return at;
  }

  /** Where this text starts in another one that ends with it; -1 when it does not. */
  int startIn(String other) {
    int at = other.length();
    for (Letter letter : letters.reversed()) {
      if (other.startsWith(letter.lower(), at - letter.lower().length())) {
        at -= letter.lower().length();
      } else if (other.startsWith(letter.upper(), at - letter.upper().length())) {
        at -= letter.upper().length();
      } else {
        return -1;
      }
    }
    return at;
  }
}
