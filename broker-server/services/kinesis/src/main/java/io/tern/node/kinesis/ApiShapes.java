package io.tern.node.kinesis;

import io.tern.node.streams.HashKey;
import io.tern.node.streams.Lineage;
import io.tern.node.streams.RecordPage;
import io.tern.node.streams.StoredRecord;
import io.tern.proto.kinesis.ChildShard;
import io.tern.proto.kinesis.HashKeyRange;
import io.tern.proto.kinesis.StreamRecord;
import io.tern.proto.streams.ShardDefinition;
import io.tern.protocols.Memo;
import java.util.ArrayList;
import java.util.List;

/** Records and shards as the API shows them. */
final class ApiShapes {
  /** Consumers list the same shards again and again, and numbers of 128 bits are slow to spell. */
  private static final Memo<List<HashKey>, HashKeyRange> RANGES = new Memo<>(4_096);

  private ApiShapes() {}

  static List<StreamRecord> records(ShardDefinition shard, RecordPage page, boolean isEncrypted) {
    SequenceTexts numbers = new SequenceTexts(shard);
    List<StreamRecord> records = new ArrayList<>(page.records().size());
    for (StoredRecord stored : page.records()) {
      StreamRecord.Builder record =
          StreamRecord.newBuilder()
              .setSequenceNumber(numbers.text(stored.number(), stored.arrivalMillis()))
              .setApproximateArrivalTimestamp(stored.arrivalMillis())
              .setData(stored.data());
      if (!stored.key().isEmpty()) {
        record.setPartitionKeyBytes(stored.key());
      }
      if (isEncrypted) {
        record.setEncryptionType("KMS");
      }
      records.add(record.build());
    }
    return records;
  }

  static List<ChildShard> children(RecordPage page) {
    return page.children().stream()
        .map(child ->
            ChildShard.newBuilder()
                .setShardId(ShardIds.of(child.getIndex()))
                .addAllParentShards(child.getParentsList().stream().map(ShardIds::of).toList())
                .setHashKeyRange(hashKeyRange(child))
                .build())
        .toList();
  }

  static HashKeyRange hashKeyRange(ShardDefinition shard) {
    List<HashKey> hashes =
        List.of(HashKey.of(shard.getFirstHash()), HashKey.of(shard.getLastHash()));
    HashKeyRange range = RANGES.find(hashes);
    if (range == null) {
      range =
          HashKeyRange.newBuilder()
              .setStartingHashKey(Lineage.first(shard).toString())
              .setEndingHashKey(Lineage.last(shard).toString())
              .build();
      RANGES.keep(hashes, range);
    }
    return range;
  }
}
