package io.tern.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.ListedShard;
import io.tern.chaos.history.StreamRecord;
import java.math.BigInteger;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.kinesis.model.ChildShard;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.GetShardIteratorRequest;
import software.amazon.awssdk.services.kinesis.model.ListShardsResponse;
import software.amazon.awssdk.services.kinesis.model.Shard;
import software.amazon.awssdk.services.kinesis.model.ShardIteratorType;

/** The responses of the Java SDK for Kinesis, as a history keeps them. */
public final class KinesisAnswers {
  private KinesisAnswers() {}

  public static Answer.Records of(GetRecordsResponse page) {
    return new Answer.Records(
        page.records().stream()
            .map(record ->
                new StreamRecord(
                    record.sequenceNumber(),
                    record.partitionKey(),
                    StreamRecord.summary(new String(record.data().asByteArrayUnsafe(), UTF_8))))
            .toList(),
        page.millisBehindLatest() == 0,
        page.childShards().stream()
            .collect(Collectors.toMap(ChildShard::shardId, ChildShard::parentShards)));
  }

  public static Answer.Shards of(ListShardsResponse listing) {
    return new Answer.Shards(listing.shards().stream().map(KinesisAnswers::listed).toList());
  }

  private static ListedShard listed(Shard shard) {
    return new ListedShard(
        shard.shardId(),
        new BigInteger(shard.hashKeyRange().startingHashKey()),
        new BigInteger(shard.hashKeyRange().endingHashKey()),
        Stream.of(shard.parentShardId(), shard.adjacentParentShardId())
            .filter(Objects::nonNull)
            .toList(),
        shard.sequenceNumberRange().endingSequenceNumber());
  }

  /** The request for an iterator at the position of that read. */
  public static GetShardIteratorRequest iteratorFor(Call.GetRecords read) {
    return GetShardIteratorRequest.builder()
        .streamName(read.target())
        .shardId(read.shard())
        .shardIteratorType(
            read.after() == null
                ? ShardIteratorType.TRIM_HORIZON
                : ShardIteratorType.AFTER_SEQUENCE_NUMBER)
        .startingSequenceNumber(read.after())
        .build();
  }
}
