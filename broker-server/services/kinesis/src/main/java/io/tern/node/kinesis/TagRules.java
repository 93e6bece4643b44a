package io.tern.node.kinesis;

import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Which tags a stream or a consumer may have. */
final class TagRules {
  private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{M}\\p{N}\\p{Zs}_.:/=+@%-]*");

  private TagRules() {}

  /**
   * The tags after some have been added or replaced.
   *
   * @param stream the stream itself, or the consumer's
   */
  static Map<String, String> added(
      StreamName stream, Map<String, String> present, Map<String, String> given) {
    String failed = "Failed to add tags to stream " + stream.underAccount();
    checkKeys(given.keySet(), failed);
    checkCharacters(given.values(), failed);
    String limits = given.get(StreamLimits.THROUGHPUT_TAG);
    if (limits != null && !limits.equals("true") && !limits.equals("false")) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "The value of the tag " + StreamLimits.THROUGHPUT_TAG + " must be true or false.");
    }
    Map<String, String> tags = new TreeMap<>(present);
    tags.putAll(given);
    if (tags.size() > StreamLimits.TAGS) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "%s because a given stream cannot have more than %d tags associated with it."
              .formatted(failed, StreamLimits.TAGS));
    }
    return tags;
  }

  static Map<String, String> removed(
      StreamName stream, Map<String, String> present, List<String> keys) {
    checkKeys(keys, "Failed to remove tags from stream " + stream.underAccount());
    Map<String, String> tags = new TreeMap<>(present);
    keys.forEach(tags::remove);
    return tags;
  }

  private static void checkKeys(Collection<String> keys, String failed) {
    if (keys.stream().anyMatch(key -> key.toLowerCase(Locale.ROOT).startsWith("aws:"))) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Some tag keys in the request started with 'aws:'. System tags cannot be modified.");
    }
    checkCharacters(keys, failed);
  }

  /** The two messages contradict each other about the percent sign, as on AWS. */
  private static void checkCharacters(Collection<String> texts, String failed) {
    if (!texts.stream().allMatch(ALLOWED.asMatchPredicate())) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "Some tags contain invalid characters. Valid characters: Unicode letters, digits, white"
              + " space, _ . / = + - % @.");
    }
    if (texts.stream().anyMatch(text -> text.contains("%"))) {
      throw KinesisError.INVALID_ARGUMENT.with(
          failed
              + " because some tags contained illegal characters. The allowed characters are"
              + " Unicode letters, white-spaces, '_',',','/','=','+','-','@'.");
    }
  }
}
