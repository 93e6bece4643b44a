package io.tern.topics.filter;

/** What bounds the cost of filters; whoever writes policies and messages by hand meets none. */
final class FilterLimits {

  /** Depth of a filter policy. */
  static final int POLICY_DEPTH = 128;

  /** Combinations of the branches of $or in an EventBridge pattern. */
  static final int PATTERN_COMBINATIONS = 1_000;

  /** Of the wildcards of one key in an EventBridge pattern. AWS is known to refuse 11. */
  static final int WILDCARD_COMPLEXITY = 10;

  /** Depth of a body, or of an attribute's array, that filter policies look into. */
  static final int MESSAGE_DEPTH = 1_000;

  /** Characters of a number that is compared as a number. */
  static final int NUMBER_CHARACTERS = 1_000;

  /** Values and patterns that one message may have compared; beyond, the rest does not match. */
  static final int STEPS = 20_000_000;

  /** Vain attempts of matching one rule that are remembered; beyond, some are made again. */
  static final int ATTEMPTS = 100_000;

  /** Changed filter policies of a topic that are kept apart from the large index of the others. */
  static final int CHANGES = 64;

  /** Characters of a policy in words, or of the reason why a message does not match it. */
  static final int WORDS_CHARACTERS = 240;

  /** Characters of one path or value among those words. */
  static final int WORD_CHARACTERS = 60;

  /** Values, branches or reasons that are named there; the others are counted. */
  static final int WORDS_LISTED = 5;

  private FilterLimits() {}
}
