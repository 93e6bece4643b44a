package io.tern.node.queues;

import io.tern.node.access.AccessNames;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.backlog.Backlog;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The size at which a queue refuses new messages; 0 for no limit. It is set by tags, which older
 * nodes and AWS store without acting on them.
 *
 * @param isSpread whether other partitions hold some of the messages that count
 */
public record MaximumSize(long messages, long bytes, boolean isSpread) {
  static final MaximumSize NONE = new MaximumSize(0, 0, /* isSpread= */ false);

  private static final String MESSAGES_TAG = "tern:max-messages";
  private static final String BYTES_TAG = "tern:max-bytes";
  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

  static MaximumSize of(QueueDefinition queue) {
    long messages = number(queue.tags().get(MESSAGES_TAG));
    long bytes = number(queue.tags().get(BYTES_TAG));
    return messages == 0 && bytes == 0 ? NONE : new MaximumSize(messages, bytes, queue.parts() > 1);
  }

  /** The bytes that all queues of the account may hold together; 0 for no limit. */
  static long bytesOfAccount(CatalogueMirror mirror, String account) {
    return mirror
        .resource(AccessNames.global(ResourceKind.ACCOUNT, account))
        .map(found -> number(found.attributes().get(AccessNames.MAX_BYTES)))
        .orElse(0L);
  }

  /** Refuses tags that look like a limit and would not be one. */
  public static void check(Map<String, String> tags) {
    for (String key : List.of(MESSAGES_TAG, BYTES_TAG)) {
      if (tags.containsKey(key) && number(tags.get(key)) == 0) {
        throw Replies.invalid(
            "The tag " + key + " must be a positive whole number. Remove it for no limit.");
      }
    }
  }

  static boolean isReached(Backlog backlog) {
    return (backlog.getMaxMessages() > 0 && backlog.getMessages() >= backlog.getMaxMessages())
        || (backlog.getMaxBytes() > 0 && backlog.getMessageBytes() >= backlog.getMaxBytes());
  }

  /** How full a backlog is in thousandths, rounded up; 0 without a limit. */
  static long permille(Backlog backlog) {
    return Math.max(
        permille(backlog.getMessages(), backlog.getMaxMessages()),
        permille(backlog.getMessageBytes(), backlog.getMaxBytes()));
  }

  private static long permille(long used, long limit) {
    return limit == 0 ? 0 : Math.ceilDiv(1_000 * used, limit);
  }

  /** An older node may have stored any text. */
  private static long number(@Nullable String text) {
    return text != null && NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
  }
}
