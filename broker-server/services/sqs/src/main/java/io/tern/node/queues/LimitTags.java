package io.tern.node.queues;

import io.tern.node.api.Replies;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tags that set a limit for a queue. Older nodes and AWS store them without acting on them. */
public final class LimitTags {
  static final String MESSAGES = "tern:max-messages";
  static final String BYTES = "tern:max-bytes";
  private static final String WAIT_SECONDS = "tern:max-wait-seconds";
  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

  private LimitTags() {}

  /** Refuses new tags that look like a limit and would not be one. */
  public static void check(Map<String, String> tags, Map<String, String> present) {
    for (String key : List.of(MESSAGES, BYTES, WAIT_SECONDS)) {
      String text = tags.get(key);
      if (text != null && number(text) == 0 && !text.equals(present.get(key))) {
        throw Replies.invalid(
            "The tag " + key + " must be a positive whole number. Remove it for no limit.");
      }
    }
  }

  /** How long messages may wait before the queue needs attention; 0 for the default. */
  public static long waitSeconds(QueueDefinition queue) {
    return number(queue.tags().get(WAIT_SECONDS));
  }

  /** An older node may have stored any text, which counts as 0. */
  static long number(@Nullable String text) {
    return text != null && NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
  }
}
