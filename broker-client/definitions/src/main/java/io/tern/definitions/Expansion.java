package io.tern.definitions;

/** Counts what a document expands to, so that a short file cannot fill the memory or the stack. */
final class Expansion {
  private long characters;

  /** Counts one value that has a text of this length. */
  void countValue(String place, int length) {
    characters += (long) ImportLimits.VALUE_CHARACTERS + length;
    if (characters > ImportLimits.EXPANDED_CHARACTERS) {
      throw new IllegalArgumentException(
          "%s: the file expands to more than %d MiB"
              .formatted(place, ImportLimits.EXPANDED_CHARACTERS >> 20));
    }
  }

  static void checkDepth(String place, int depth) {
    if (depth > ImportLimits.DEPTH) {
      throw new IllegalArgumentException(
          place + ": it is nested too deeply, beyond " + ImportLimits.DEPTH + " levels");
    }
  }
}
