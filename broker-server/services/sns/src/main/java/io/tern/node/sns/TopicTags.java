package io.tern.node.sns;

import static io.tern.node.sns.SnsErrors.invalid;

import io.tern.node.api.Tags;
import io.tern.proto.sns.Tag;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tags of topics as callers give them. */
final class TopicTags {
  private static final Tags RULES =
      new Tags(
          null,
          () ->
              new TernException(
                  ErrorCode.TAG_LIMIT_EXCEEDED,
                  "Could not complete request: tag quota of per resource exceeded"));

  private TopicTags() {}

  /** The tags of a topic after these have been added. */
  static SortedMap<String, String> added(Map<String, String> present, List<Tag> tags) {
    SortedMap<String, String> byKey = new TreeMap<>();
    for (Tag tag : tags) {
      SnsErrors.require(tag.hasKey(), "tags.member.key");
      checkLength(tag.getKey(), tag.getValue());
      if (byKey.put(tag.getKey(), tag.getValue()) != null) {
        throw invalid("Duplicated keys are not allowed.");
      }
    }
    return RULES.added(present, byKey);
  }

  private static void checkLength(String key, String value) {
    boolean fine =
        !key.isEmpty()
            && key.codePointCount(0, key.length()) <= Limits.TAG_KEY_CHARACTERS
            && value.codePointCount(0, value.length()) <= 2 * Limits.TAG_KEY_CHARACTERS;
    if (!fine) {
      throw invalid("Tags Reason: keys have 1 to 128 characters, values 256 at most");
    }
  }
}
