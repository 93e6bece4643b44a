package io.tern.node.accounts;

import io.tern.node.metrics.Metric;
import io.tern.node.metrics.ResourceMeters.Kind;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.node.service.AlertRule;
import io.tern.proto.console.AccountFigures;
import java.util.List;

/** The metrics and the alert of accounts. */
public final class AccountMetric {
  private static final Metric REQUESTS =
      new Metric("tern_account_requests", "Calls of an account that were not throttled");
  private static final Metric REQUEST_BYTES =
      new Metric("tern_account_request_bytes", "The size of those calls");
  private static final Metric THROTTLED =
      new Metric("tern_account_throttled_requests", "Calls of an account that were throttled");
  private static final Metric QUEUE_BYTES =
      new Metric("tern_account_queue_bytes", "The size of the messages in an account's queues");
  private static final Metric STREAM_BYTES =
      new Metric("tern_account_stream_bytes", "The size of an account's streams");
  private static final Metric RESOURCES =
      new Metric("tern_account_resources", "The queues, topics and other resources of an account");
  private static final Metric LIMIT_RATIO =
      new Metric("tern_account_limit_ratio", "The largest share of a limit that an account uses");

  public static final List<AlertRule> ALERTS =
      List.of(
          new AlertRule(
              "TernAccountAtLimit",
              LIMIT_RATIO,
              0.99,
              0,
              "account {account}",
              "The account {account} has reached one of its limits.",
              "\"tern account list\" shows which. Have the team use less, or raise the limit in the access file."));

  private AccountMetric() {}

  /** Accounts keep their series, whatever they use, because a bill needs them without gaps. */
  static Reading reading(AccountFigures.Builder used) {
    return new Reading(
        List.of(used.getAccount().getName(), used.getAccount().getId()),
        used.getRemoved() ? 0 : 2,
        List.of(
            new Value(REQUESTS, Kind.TOTAL, (double) used.getRequests()),
            new Value(REQUEST_BYTES, Kind.TOTAL, (double) used.getRequestBytes()),
            new Value(THROTTLED, Kind.TOTAL, (double) used.getThrottled()),
            new Value(QUEUE_BYTES, Kind.SUM, (double) used.getQueueBytes()),
            new Value(STREAM_BYTES, Kind.SUM, (double) used.getStreamBytes()),
            new Value(RESOURCES, Kind.SUM, (double) used.getResources()),
            new Value(LIMIT_RATIO, Kind.MAX, AccountLimit.nearest(used).ratio(used))));
  }
}
