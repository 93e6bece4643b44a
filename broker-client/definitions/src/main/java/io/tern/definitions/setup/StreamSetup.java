package io.tern.definitions.setup;

import io.tern.proto.kinesis.CreateStreamRequest;
import io.tern.proto.kinesis.DecreaseStreamRetentionPeriodRequest;
import io.tern.proto.kinesis.EnableEnhancedMonitoringRequest;
import io.tern.proto.kinesis.IncreaseStreamRetentionPeriodRequest;
import io.tern.proto.kinesis.RegisterStreamConsumerRequest;
import io.tern.proto.kinesis.StartStreamEncryptionRequest;
import io.tern.proto.kinesis.StreamDescriptionSummary;
import io.tern.proto.kinesis.UpdateMaxRecordSizeRequest;
import io.tern.proto.kinesis.UpdateStreamModeRequest;
import io.tern.proto.kinesis.UpdateStreamRecordDistributionStrategyRequest;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates a stream, or gives an existing one its settings. For the commands and for imports. */
public final class StreamSetup {
  private final Session session;
  private final StreamSettings wanted;
  private final RemoteStream stream;

  /** A setting that differs, and the calls that change it. */
  private record Change(String setting, Runnable calls) {}

  public StreamSetup(Session session, StreamSettings wanted) {
    this.session = session;
    this.wanted = wanted;
    this.stream = new RemoteStream(session, wanted.name());
  }

  /** The stream's ARN, if it exists. */
  public Optional<String> find() {
    return stream.find().map(StreamDescriptionSummary::getStreamArn);
  }

  /** Creates the stream with all its settings, and returns its ARN. */
  public String create() {
    CreateStreamRequest.Builder request =
        CreateStreamRequest.newBuilder().setStreamName(wanted.name()).putAllTags(wanted.tags());
    Optional.ofNullable(wanted.shards()).ifPresent(request::setShardCount);
    Optional.ofNullable(wanted.mode())
        .ifPresent(mode -> request.setStreamModeDetails(mode.details()));
    Optional.ofNullable(wanted.maxRecordKib()).ifPresent(request::setMaxRecordSizeInKib);
    session.kinesis().createStream(request.build());
    StreamDescriptionSummary created = stream.active();
    apply(laterChanges(created));
    return created.getStreamArn();
  }

  /** The names of the settings in which the stream differs. */
  public List<String> differences() {
    return changes(stream.summary()).stream().map(Change::setting).toList();
  }

  /** Changes the settings that differ, and returns their names. */
  public List<String> update() {
    return apply(changes(stream.active()));
  }

  private List<String> apply(List<Change> changes) {
    for (Change change : changes) {
      change.calls().run();
      stream.active();
    }
    return changes.stream().map(Change::setting).toList();
  }

  /** The mode comes first, because only a provisioned stream can be resharded. */
  private List<Change> changes(StreamDescriptionSummary present) {
    String arn = present.getStreamArn();
    List<Change> changes = new ArrayList<>();
    StreamMode mode = wanted.mode();
    if (mode != null && !mode.details().equals(present.getStreamModeDetails())) {
      UpdateStreamModeRequest request =
          UpdateStreamModeRequest.newBuilder()
              .setStreamArn(arn)
              .setStreamModeDetails(mode.details())
              .build();
      changes.add(new Change("mode", () -> session.kinesis().updateStreamMode(request)));
    }
    Integer shards = wanted.shards();
    if (shards != null && shards != present.getOpenShardCount()) {
      changes.add(new Change("shards", () -> stream.reshard(shards)));
    }
    Integer kib = wanted.maxRecordKib();
    if (kib != null && kib != present.getMaxRecordSizeInKib()) {
      UpdateMaxRecordSizeRequest request =
          UpdateMaxRecordSizeRequest.newBuilder()
              .setStreamArn(arn)
              .setMaxRecordSizeInKib(kib)
              .build();
      changes.add(new Change("record size", () -> session.kinesis().updateMaxRecordSize(request)));
    }
    stream.tagChange(arn, wanted.tags()).ifPresent(call -> changes.add(new Change("tags", call)));
    changes.addAll(laterChanges(present));
    return changes;
  }

  /** The settings that CreateStream does not take. */
  private List<Change> laterChanges(StreamDescriptionSummary present) {
    String arn = present.getStreamArn();
    List<Change> changes = new ArrayList<>();
    Integer hours = wanted.retentionHours();
    if (hours != null && hours != present.getRetentionPeriodHours()) {
      changes.add(new Change("retention", () -> retain(hours, present.getRetentionPeriodHours())));
    }
    stream
        .policyChange(arn, wanted.policy())
        .ifPresent(call -> changes.add(new Change("policy", call)));
    changes.addAll(advancedChanges(present, wanted.advanced()));
    List<String> missing = new ArrayList<>(wanted.consumers());
    if (!missing.isEmpty()) {
      missing.removeAll(stream.consumers(arn));
    }
    for (String consumer : missing) {
      RegisterStreamConsumerRequest request =
          RegisterStreamConsumerRequest.newBuilder()
              .setStreamArn(arn)
              .setConsumerName(consumer)
              .build();
      changes.add(
          new Change(
              "consumer " + consumer, () -> session.kinesis().registerStreamConsumer(request)));
    }
    return changes;
  }

  private List<Change> advancedChanges(
      StreamDescriptionSummary present, StreamSettings.Advanced given) {
    String arn = present.getStreamArn();
    List<Change> changes = new ArrayList<>();
    if (!given.kmsKeyId().isEmpty() && !given.kmsKeyId().equals(present.getKeyId())) {
      var request =
          StartStreamEncryptionRequest.newBuilder()
              .setStreamArn(arn)
              .setEncryptionType("KMS")
              .setKeyId(given.kmsKeyId())
              .build();
      changes.add(new Change("encryption", () -> session.kinesis().startStreamEncryption(request)));
    }
    if (!present
        .getEnhancedMonitoring(0)
        .getShardLevelMetricsList()
        .containsAll(given.shardMetrics())) {
      var request =
          EnableEnhancedMonitoringRequest.newBuilder()
              .setStreamArn(arn)
              .addAllShardLevelMetrics(given.shardMetrics())
              .build();
      changes.add(new Change("metrics", () -> session.kinesis().enableEnhancedMonitoring(request)));
    }
    if (!given.distribution().isEmpty()
        && !given.distribution().equals(present.getRecordDistributionStrategy())) {
      var request =
          UpdateStreamRecordDistributionStrategyRequest.newBuilder()
              .setStreamArn(arn)
              .setRecordDistributionStrategy(given.distribution())
              .build();
      changes.add(
          new Change(
              "distribution",
              () -> session.kinesis().updateStreamRecordDistributionStrategy(request)));
    }
    return changes;
  }

  private void retain(int hours, int presentHours) {
    if (hours > presentHours) {
      session
          .kinesis()
          .increaseStreamRetentionPeriod(
              IncreaseStreamRetentionPeriodRequest.newBuilder()
                  .setStreamName(wanted.name())
                  .setRetentionPeriodHours(hours)
                  .build());
    } else {
      session
          .kinesis()
          .decreaseStreamRetentionPeriod(
              DecreaseStreamRetentionPeriodRequest.newBuilder()
                  .setStreamName(wanted.name())
                  .setRetentionPeriodHours(hours)
                  .build());
    }
  }
}
