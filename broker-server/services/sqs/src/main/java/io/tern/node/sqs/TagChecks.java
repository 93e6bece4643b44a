package io.tern.node.sqs;

import static io.tern.node.api.Replies.invalid;

import io.tern.node.api.Tags;
import io.tern.protocols.TernException;
import io.tern.state.limits.Limits;
import io.tern.state.limits.RetryBackoff;
import io.tern.support.LimitTags;
import java.util.Map;
import java.util.regex.Pattern;

/** What tags of queues may be. */
final class TagChecks {
  private static final Pattern ALPHABET = Pattern.compile("[\\p{L}\\p{N}\\p{Z}\\s_.:/=+@-]*");

  private TagChecks() {}

  /** Refuses new tags that look like a limit or a backoff, and would not be one. */
  static void checkLimits(Map<String, String> tags, Map<String, String> present) {
    tags.forEach((key, value) -> {
      if (LimitTags.isInvalid(key, value) && !value.equals(present.get(key))) {
        throw invalid(
            "The tag " + key + " must be a positive whole number. Remove it for no limit.");
      }
      if (key.equals(RetryBackoff.TAG)
          && RetryBackoff.parse(value) == null
          && !value.equals(present.get(key))) {
        throw invalid("The tag " + key + " must be a range such as 10s..15m, from 1s up to 12h.");
      }
    });
  }

  /**
   * Checks tags that are to be added.
   *
   * @throws TernException INVALID_PARAMETER_VALUE
   */
  static void check(String queueName, Map<String, String> tags) {
    Tags rules =
        new Tags(
            _ -> invalid("Tag keys that start with aws: are reserved."),
            () -> invalid("Too many tags added for queue " + queueName + "."));
    for (Map.Entry<String, String> tag : rules.added(Map.of(), tags).entrySet()) {
      checkKey(tag.getKey());
      if (!ALPHABET.matcher(tag.getKey()).matches()
          || !ALPHABET.matcher(tag.getValue()).matches()) {
        throw invalid(
            "Tag keys and values can only include letters, digits, whitespace and _ . : / = + -"
                + " @.");
      }
      if (characters(tag.getValue()) > 2 * Limits.TAG_KEY_CHARACTERS) {
        throw invalid("Tag values must be between 0 and 256 characters in length.");
      }
    }
  }

  /**
   * Checks the length of a key, which is all that matters of one that is removed.
   *
   * @throws TernException INVALID_PARAMETER_VALUE
   */
  static void checkKey(String key) {
    if (key.isEmpty() || characters(key) > Limits.TAG_KEY_CHARACTERS) {
      throw badKey();
    }
  }

  static TernException badKey() {
    return invalid("Tag keys must be between 1 and 128 characters in length.");
  }

  private static int characters(String text) {
    return text.codePointCount(0, text.length());
  }
}
