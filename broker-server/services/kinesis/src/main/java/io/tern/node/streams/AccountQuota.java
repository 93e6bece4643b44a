package io.tern.node.streams;

import io.tern.state.limits.Limits;

/**
 * The open shards and on-demand streams of one account in one region. Requests for different
 * streams that run at the same moment do not see each other, and may together exceed a limit.
 */
public record AccountQuota(String region, String account, int openShards, int onDemandStreams) {

  /** As far as the mirror knows. */
  public static AccountQuota of(StreamDirectory directory, String region, String account) {
    int openShards = 0;
    int onDemandStreams = 0;
    for (KinesisStream stream : directory.list(region, account, "", Limits.RESOURCES)) {
      openShards += stream.openShards().size();
      onDemandStreams += stream.definition().getOnDemand() ? 1 : 0;
    }
    return new AccountQuota(region, account, openShards, onDemandStreams);
  }

  /** The quota that a stream counts against. */
  public static AccountQuota of(StreamDirectory directory, StreamName stream) {
    return of(directory, stream.region(), stream.account());
  }

  /** How many more open shards a stream may get that has so many now. */
  int room(int ofStream) {
    return Math.min(
        StreamLimits.ACCOUNT_SHARDS - openShards, StreamLimits.STREAM_SHARDS - ofStream);
  }

  /**
   * Checks that a stream may get more open shards.
   *
   * @param ofStream how many it has now
   */
  public void checkShards(int ofStream, int more) {
    if (more > 0 && more > StreamLimits.ACCOUNT_SHARDS - openShards) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          ("This request would exceed the shard limit for the account %s in %s. Current shard count"
                  + " for the account: %d. Limit: %d. Number of additional shards that would have"
                  + " resulted from this request: %d. Refer to the AWS Service Limits page"
                  + " (http://docs.aws.amazon.com/general/latest/gr/aws_service_limits.html) for"
                  + " current limits and how to request higher limits.")
              .formatted(account, region, openShards, StreamLimits.ACCOUNT_SHARDS, more));
    }
    if (more > StreamLimits.STREAM_SHARDS - ofStream) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          "A stream can have at most " + StreamLimits.STREAM_SHARDS + " open shards.");
    }
  }

  /** Checks that the account may get one more on-demand stream. */
  public void checkOnDemandStream() {
    if (onDemandStreams >= StreamLimits.ON_DEMAND_STREAMS) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          "This request would exceed the limit of %d on-demand streams for the account %s in %s."
              .formatted(StreamLimits.ON_DEMAND_STREAMS, account, region));
    }
  }
}
