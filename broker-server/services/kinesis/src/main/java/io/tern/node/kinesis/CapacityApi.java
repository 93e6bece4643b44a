package io.tern.node.kinesis;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.streams.AccountQuota;
import io.tern.node.streams.AccountSettings;
import io.tern.node.streams.KinesisError;
import io.tern.node.streams.StreamLimits;
import io.tern.node.streams.StreamName;
import io.tern.node.streams.Streams;
import io.tern.proto.kinesis.BillingCommitment;
import io.tern.proto.kinesis.DescribeAccountSettingsRequest;
import io.tern.proto.kinesis.DescribeAccountSettingsResult;
import io.tern.proto.kinesis.DescribeLimitsRequest;
import io.tern.proto.kinesis.DescribeLimitsResult;
import io.tern.proto.kinesis.NoResult;
import io.tern.proto.kinesis.UpdateAccountSettingsRequest;
import io.tern.proto.kinesis.UpdateAccountSettingsResult;
import io.tern.proto.kinesis.UpdateStreamModeRequest;
import io.tern.proto.kinesis.UpdateStreamRecordDistributionStrategyRequest;
import io.tern.proto.kinesis.UpdateStreamWarmThroughputRequest;
import io.tern.proto.kinesis.UpdateStreamWarmThroughputResult;
import io.tern.proto.streams.StreamDefinitionOrBuilder;
import java.util.concurrent.CompletableFuture;

/** The operations on capacity: an account's limits and commitment, and a stream's mode. */
final class CapacityApi {
  private final Streams streams;

  CapacityApi(Streams streams) {
    this.streams = streams;
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("DescribeLimits", DescribeLimitsRequest.class, (caller, _) -> limits(caller));
    handlers.add(
        "DescribeAccountSettings",
        DescribeAccountSettingsRequest.class,
        (caller, _) -> describeAccount(caller));
    handlers.add("UpdateAccountSettings", UpdateAccountSettingsRequest.class, this::updateAccount);
    handlers.add("UpdateStreamMode", UpdateStreamModeRequest.class, this::updateMode);
    handlers.add(
        "UpdateStreamRecordDistributionStrategy",
        UpdateStreamRecordDistributionStrategyRequest.class,
        this::updateDistribution);
    handlers.add(
        "UpdateStreamWarmThroughput", UpdateStreamWarmThroughputRequest.class, this::updateWarm);
  }

  private CompletableFuture<DescribeLimitsResult> limits(Caller caller) {
    return streams
        .directory()
        .upToDate(caller.home())
        .thenApply(_ -> {
          AccountQuota quota =
              AccountQuota.of(streams.directory(), caller.region(), caller.account());
          return DescribeLimitsResult.newBuilder()
              .setShardLimit(StreamLimits.ACCOUNT_SHARDS)
              .setOpenShardCount(quota.openShards())
              .setOnDemandStreamCount(quota.onDemandStreams())
              .setOnDemandStreamCountLimit(StreamLimits.ON_DEMAND_STREAMS)
              .setChannelCount(0)
              .setChannelCountLimit(0)
              .build();
        });
  }

  private CompletableFuture<DescribeAccountSettingsResult> describeAccount(Caller caller) {
    return streams
        .directory()
        .upToDate(caller.home())
        .thenApply(_ ->
            DescribeAccountSettingsResult.newBuilder()
                .setMinimumThroughputBillingCommitment(
                    commitment(AccountSettings.of(streams, caller.region(), caller.account())))
                .build());
  }

  private CompletableFuture<UpdateAccountSettingsResult> updateAccount(
      Caller caller, UpdateAccountSettingsRequest request) {
    String status = request.getMinimumThroughputBillingCommitment().getStatus();
    return AccountSettings.update(streams, caller, status.equals("ENABLED"))
        .thenApply(settings ->
            UpdateAccountSettingsResult.newBuilder()
                .setMinimumThroughputBillingCommitment(commitment(settings))
                .build());
  }

  private static BillingCommitment commitment(AccountSettings settings) {
    BillingCommitment.Builder commitment =
        BillingCommitment.newBuilder().setStatus(settings.isCommitted() ? "ENABLED" : "DISABLED");
    if (settings.startedMillis() != 0) {
      commitment
          .setStartedAt(settings.startedMillis())
          .setEarliestAllowedEndAt(settings.startedMillis());
    }
    if (settings.endedMillis() != 0) {
      commitment.setEndedAt(settings.endedMillis());
    }
    return commitment.build();
  }

  private CompletableFuture<NoResult> updateMode(Caller caller, UpdateStreamModeRequest request) {
    StreamName name = StreamNames.of(caller, "", request.getStreamArn());
    boolean isOnDemand =
        request.getStreamModeDetails().getStreamMode().equals(Descriptions.ON_DEMAND);
    return StreamApi.edit(
        streams,
        caller,
        name,
        (current, next) -> {
          if (isOnDemand && !current.definition().getOnDemand()) {
            AccountQuota.of(streams.directory(), name).checkOnDemandStream();
          }
          checkDistribution(next.setOnDemand(isOnDemand));
          if (request.hasWarmThroughputMibps()) {
            next.setWarmThroughputMibps(request.getWarmThroughputMibps());
            checkWarmThroughput(streams, name, next);
          } else if (!isOnDemand) {
            next.clearWarmThroughputMibps();
          }
        });
  }

  private CompletableFuture<NoResult> updateDistribution(
      Caller caller, UpdateStreamRecordDistributionStrategyRequest request) {
    boolean isAuto = request.getRecordDistributionStrategy().equals(Descriptions.AUTO);
    return StreamApi.edit(
        streams,
        caller,
        StreamNames.of(caller, "", request.getStreamArn()),
        (_, next) -> checkDistribution(next.setAutoDistribution(isAuto)));
  }

  private CompletableFuture<UpdateStreamWarmThroughputResult> updateWarm(
      Caller caller, UpdateStreamWarmThroughputRequest request) {
    StreamName name = StreamNames.of(caller, request.getStreamName(), request.getStreamArn());
    int mibps = request.getWarmThroughputMibps();
    return streams
        .edits()
        .edit(
            name,
            caller.home(),
            (_, next) -> checkWarmThroughput(streams, name, next.setWarmThroughputMibps(mibps)))
        .thenApply(_ ->
            UpdateStreamWarmThroughputResult.newBuilder()
                .setStreamName(name.name())
                .setStreamArn(name.arn())
                .setWarmThroughput(Descriptions.warmThroughput(mibps))
                .build());
  }

  static void checkDistribution(StreamDefinitionOrBuilder stream) {
    if (stream.getAutoDistribution() && !stream.getOnDemand()) {
      throw KinesisError.INVALID_ARGUMENT.with(
          "RecordDistributionStrategy AUTO is only supported for streams in On-Demand StreamMode.");
    }
  }

  /** Checks a definition that is about to get its warm throughput. */
  static void checkWarmThroughput(
      Streams streams, StreamName name, StreamDefinitionOrBuilder stream) {
    if (!stream.getOnDemand()) {
      throw KinesisError.VALIDATION.with(
          "WarmThroughputMiBps is only supported for streams in On-Demand StreamMode.");
    }
    if (!AccountSettings.of(streams, name.region(), name.account()).isCommitted()) {
      throw KinesisError.VALIDATION.with(
          "WarmThroughputMiBps requires MinimumThroughputBillingCommitment. Enable it with"
              + " UpdateAccountSettings.");
    }
    if (stream.getWarmThroughputMibps() > StreamLimits.WARM_THROUGHPUT_MIBPS) {
      throw KinesisError.LIMIT_EXCEEDED.with(
          "WarmThroughputMiBps can be at most " + StreamLimits.WARM_THROUGHPUT_MIBPS + ".");
    }
  }
}
