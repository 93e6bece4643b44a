package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.HashKeyRange;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.Shard;

/**
 * A KCL application with a stream of four shards that has its name. Writes to the stream in rounds,
 * one record for each key, and checks the application's journal against what was written.
 */
final class KclApplication {
  private static final int SHARDS = 4;

  /** Spread evenly, so that each shard and each half of a shard has two. */
  private static final int KEYS = 16;

  final String name;

  private final KinesisClient kinesis;
  private final Journal journal;
  private final Set<String> written = new HashSet<>();
  private int rounds;
  private String parent = "";

  KclApplication(String name, ApplicationCluster cluster, KinesisClient kinesis)
      throws IOException {
    this.name = name;
    this.kinesis = kinesis;
    this.journal = Journal.create(cluster.folder, name);
    kinesis.createStream(request -> request.streamName(name).shardCount(SHARDS));
  }

  /** Returns when all records of the round are acknowledged; retries may store some twice. */
  void writeRound() {
    List<PutRecordsRequestEntry> records = IntStream.range(0, KEYS).mapToObj(this::record).toList();
    await("a write to " + name)
        .atMost(KinesisApplicationsTest.WITHIN)
        .ignoreExceptionsInstanceOf(SdkException.class)
        .until(() ->
            kinesis
                    .putRecords(request -> request.streamName(name).records(records))
                    .failedRecordCount()
                == 0);
    records.forEach(record -> written.add(record.data().asUtf8String()));
    rounds++;
  }

  private PutRecordsRequestEntry record(int key) {
    BigInteger hash =
        BigInteger.valueOf(2L * key + 1).shiftLeft(127).divide(BigInteger.valueOf(KEYS));
    return PutRecordsRequestEntry.builder()
        .partitionKey("key" + key)
        .explicitHashKey(hash.toString())
        .data(SdkBytes.fromUtf8String(key + ":" + rounds))
        .build();
  }

  /** Whether all shards are being read, and by two workers. */
  boolean isShared() {
    Map<String, String> owners = journal.owners();
    return owners.size() == SHARDS && Set.copyOf(owners.values()).size() == 2;
  }

  /** Splits a shard that this worker has read last; the first one if it has just lost them all. */
  void splitShardOf(String worker) {
    Map<String, String> owners = journal.owners();
    List<Shard> shards = kinesis.listShards(request -> request.streamName(name)).shards();
    Shard shard =
        shards.stream()
            .filter(each -> worker.equals(owners.get(each.shardId())))
            .findFirst()
            .orElse(shards.getFirst());
    HashKeyRange range = shard.hashKeyRange();
    BigInteger middle =
        new BigInteger(range.startingHashKey())
            .add(new BigInteger(range.endingHashKey()))
            .shiftRight(1);
    parent = shard.shardId();
    kinesis.splitShard(request ->
        request.streamName(name).shardToSplit(parent).newStartingHashKey(middle.toString()));
  }

  void assertAllProcessed() {
    Set<String> missing = new HashSet<>(written);
    missing.removeAll(journal.data());
    assertThat(missing.size()).as("records that %s has not processed", name).isZero();
  }

  /** Judges when each record was first processed: a worker that lost its lease may repeat some. */
  void assertOrder() {
    Set<String> seen = new HashSet<>();
    Map<String, Integer> roundsByKey = new HashMap<>();
    List<String> family = new ArrayList<>();
    for (Journal.Entry entry : journal.entries()) {
      if (!seen.add(entry.data())) {
        continue;
      }
      String key = entry.data().substring(0, entry.data().indexOf(':'));
      assertThat(entry.data())
          .as("the next record of its key in %s", name)
          .isEqualTo(key + ":" + (roundsByKey.merge(key, 1, Integer::sum) - 1));
      if (entry.shard().equals(parent) || isChild(entry.shard())) {
        family.add(entry.shard());
      }
    }
    assertThat(seen).isEqualTo(written);
    int afterParent = family.lastIndexOf(parent) + 1;
    assertThat(family.subList(0, afterParent)).as("%s reads first", name).containsOnly(parent);
    assertThat(Set.copyOf(family.subList(afterParent, family.size()))).hasSize(2);
    System.out.printf(
        "%s: %d records written, %d processed%n", name, written.size(), journal.entries().size());
  }

  private static boolean isChild(String shard) {
    return Long.parseLong(shard.substring(shard.indexOf('-') + 1)) >= SHARDS;
  }
}
