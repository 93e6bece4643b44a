package io.tern.node.accounts;

import io.tern.proto.access.Account;
import io.tern.proto.console.AccountFiguresOrBuilder;
import java.util.Comparator;
import java.util.stream.Stream;

/** The limits of an account, and how much of each it uses. */
public enum AccountLimit {
  RESOURCES("its maximum number of resources"),
  QUEUE_BYTES("the maximum size of its queues"),
  STREAM_BYTES("the maximum size of its streams"),
  RATE("its rate limit");

  private final String text;

  AccountLimit(String text) {
    this.text = text;
  }

  /** The one of which the account uses the largest share. */
  public static AccountLimit nearest(AccountFiguresOrBuilder figures) {
    return Stream.of(values())
        .max(Comparator.comparingDouble(limit -> limit.ratio(figures)))
        .orElseThrow();
  }

  /** It continues "The account has reached". */
  public String text() {
    return text;
  }

  /** At least 1 if the limit is reached, and 0 if the account has none. */
  public double ratio(AccountFiguresOrBuilder used) {
    Account limits = used.getAccount();
    return switch (this) {
      case RESOURCES -> share(used.getResources(), limits.getMaxResources());
      case QUEUE_BYTES -> share(used.getQueueBytes(), (double) limits.getMaxBytes());
      case STREAM_BYTES -> share(used.getStreamBytes(), (double) limits.getMaxStreamBytes());
      case RATE ->
          // A burst is refused although the average of the minute is low.
          used.getRecentOverRate() > 0
              ? 1
              : Math.max(
                  share(used.getRecentRequests(), 60.0 * limits.getCallsPerSecond()),
                  share(used.getRecentRequestBytes(), 60.0 * limits.getBytesPerSecond()));
    };
  }

  private static double share(long used, double limit) {
    return limit == 0 ? 0 : used / limit;
  }
}
