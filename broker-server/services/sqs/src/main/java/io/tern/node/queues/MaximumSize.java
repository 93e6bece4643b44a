package io.tern.node.queues;

import io.tern.node.access.DeclaredAccount;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.backlog.Backlog;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.support.LimitTags;

/**
 * The size at which a queue refuses new messages; 0 for no limit. It is set by {@link LimitTags}.
 *
 * @param isSpread whether other partitions hold some of the messages that count
 */
public record MaximumSize(long messages, long bytes, boolean isSpread) {
  static final MaximumSize NONE = new MaximumSize(0, 0, /* isSpread= */ false);

  static MaximumSize of(QueueDefinition queue) {
    long messages = LimitTags.number(queue.tags().get(LimitTags.MESSAGES));
    long bytes = LimitTags.number(queue.tags().get(LimitTags.BYTES));
    return messages == 0 && bytes == 0
        ? NONE
        : new MaximumSize(messages, bytes, queue.activeParts().size() > 1);
  }

  /** The bytes that all queues of the account may hold together; 0 for no limit. */
  static long bytesOfAccount(CatalogueMirror mirror, String account) {
    return DeclaredAccount.of(mirror, account).maxBytes();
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
}
