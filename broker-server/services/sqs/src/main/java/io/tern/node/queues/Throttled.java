package io.tern.node.queues;

import io.tern.node.partition.AdmissionControl;
import io.tern.proto.backlog.Backlog;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import java.util.regex.Pattern;

/**
 * A queue or topic that takes no new messages, and why.
 *
 * @param name such as "queue orders"
 */
public record Throttled(String account, String name, Reason reason) {
  private static final Pattern NAMED =
      Pattern.compile("^" + AdmissionControl.BACKLOG_REFUSAL + "the [^:]+");

  /** In lower case, the names are the values of a metric's label. */
  public enum Reason {
    DISK("it is among the largest, and the disks are nearly full"),
    MEMORY("it is among the largest, and the memory of a node is nearly full"),
    DEAD_LETTERS("it fills a dead-letter queue that is among the largest, and space is short"),
    QUEUE_MAXIMUM("it has reached its maximum size"),
    ACCOUNT_MAXIMUM("its account has reached its maximum size");

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  static Throttled of(Backlog backlog, Reason reason) {
    return new Throttled(backlog.getAccount(), backlog.getName(), reason);
  }

  /** The error, which SDKs retry. */
  public Reply.Rejected refusal() {
    return new Reply.Rejected(
        ErrorCode.REQUEST_THROTTLED,
        AdmissionControl.BACKLOG_REFUSAL + "the " + name + ": " + reason.text + ".");
  }

  /** The reply for a publisher of another account, who must not learn the names of subscribers. */
  public static Reply withoutName(Reply reply) {
    return reply instanceof Reply.Rejected rejected
        ? new Reply.Rejected(
            rejected.code(),
            NAMED
                .matcher(rejected.detail())
                .replaceFirst(AdmissionControl.BACKLOG_REFUSAL + "this topic or a subscriber"))
        : reply;
  }
}
