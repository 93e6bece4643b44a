package io.tern.node.kinesis;

import com.google.protobuf.Message;
import io.tern.node.api.Tags;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.state.limits.Limits;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

/** Which tags a stream or a consumer may have. */
final class TagRules {
  private static final Pattern ALLOWED = Pattern.compile("[\\p{L}\\p{M}\\p{N}\\p{Zs}_.:/=+@%-]*");

  private TagRules() {}

  /**
   * The tags after a request that sets or removes some.
   *
   * @param stream the stream itself, or the consumer's
   */
  static Map<String, String> after(
      StreamName stream, Map<String, String> present, Message request) {
    Map<String, String> given = Tags.given(request);
    String failed =
        "Failed to %s stream %s"
            .formatted(given.isEmpty() ? "remove tags from" : "add tags to", stream.underAccount());
    Tags rules =
        new Tags(
            _ ->
                KinesisError.INVALID_ARGUMENT.with(
                    "Some tag keys in the request started with 'aws:'. System tags cannot be modified."),
            () ->
                KinesisError.INVALID_ARGUMENT.with(
                    "%s because a given stream cannot have more than %d tags associated with it."
                        .formatted(failed, Limits.TAGS)));
    Collection<String> keys = given.isEmpty() ? Tags.removed(request) : given.keySet();
    keys.forEach(rules::checkKey);
    checkCharacters(keys, failed);
    checkCharacters(given.values(), failed);
    String limits = given.get(StreamLimits.THROUGHPUT_TAG);
    if (limits != null && !limits.equals("true") && !limits.equals("false")) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "The value of the tag " + StreamLimits.THROUGHPUT_TAG + " must be true or false.");
    }
    return rules.after(present, request);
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
