package io.tern.conformance.kinesis;

import static io.tern.conformance.kinesis.Kinesis.HASH_KEYS;
import static io.tern.conformance.kinesis.Kinesis.bytes;
import static io.tern.conformance.kinesis.Kinesis.entry;
import static io.tern.conformance.kinesis.Kinesis.invalid;
import static io.tern.conformance.kinesis.Kinesis.notFound;
import static io.tern.conformance.kinesis.Kinesis.shardId;
import static io.tern.conformance.kinesis.Kinesis.zeros;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.model.ChildShard;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.ListShardsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.Shard;
import software.amazon.awssdk.services.kinesis.model.ShardFilter;

/** Splits, merges and their lineage, as consumers that follow it see them. */
@OnEachDeployment
class ReshardingTest {
  private static final BigInteger HALF = HASH_KEYS.shiftRight(1);

  private final Kinesis kinesis;

  ReshardingTest(Deployment deployment) {
    this.kinesis = Kinesis.of(deployment);
  }

  @Test
  void aParentEndsWithItsChildrenWhichEveryNodeKnowsAtOnce() {
    String name = kinesis.newStream(2);
    String last = kinesis.put(name, "e", "parent").sequenceNumber();
    split(name, 1, HALF.add(BigInteger.TWO));
    assertThat(kinesis.texts(kinesis.iterator(name, 3, "TRIM_HORIZON"))).isEmpty();
    merge(name, 0, 2);

    List<Shard> shards = kinesis.shards(name);
    assertThat(shards)
        .extracting(Shard::parentShardId)
        .containsExactly(null, null, shardId(1), shardId(1), shardId(0));
    assertThat(shards.get(4).adjacentParentShardId()).isEqualTo(shardId(2));
    assertThat(shards.get(4).hashKeyRange().endingHashKey())
        .isEqualTo(HALF.add(BigInteger.ONE).toString());
    assertThat(
            Stream.of(
                    last,
                    shards.get(1).sequenceNumberRange().endingSequenceNumber(),
                    shards.get(3).sequenceNumberRange().startingSequenceNumber(),
                    kinesis.put(name, "e", "child").sequenceNumber())
                .map(BigInteger::new))
        .isSorted()
        .doesNotHaveDuplicates();

    GetRecordsResponse records = kinesis.read(kinesis.iterator(name, 1, "TRIM_HORIZON"));
    assertThat(records.records()).hasSize(1);
    GetRecordsResponse end = kinesis.read(records.nextShardIterator());
    assertThat(end.nextShardIterator()).isNull();
    assertThat(end.childShards())
        .extracting(ChildShard::shardId)
        .containsExactly(shardId(2), shardId(3));
    assertThat(kinesis.read(kinesis.iterator(name, 2, "LATEST")).childShards())
        .extracting(ChildShard::parentShards)
        .containsExactly(List.of(shardId(0), shardId(2)));
  }

  @Test
  void impossibleReshardingsAreRefused() {
    String name = kinesis.newStream(4);

    invalid(() -> split(name, 0, BigInteger.ONE)).contains("is not both greater than one plus");
    notFound(() -> split(name, 4, HALF)).startsWith("Could not find shard " + shardId(4));
    invalid(() -> merge(name, 1, 0)).endsWith("adjacent pair of shards eligible for merging");
    invalid(() -> kinesis.scale(name, 9)).contains("up over double", "4 Target shard count: 9");
    invalid(() -> kinesis.scale(name, 1)).contains("down below half");
    merge(name, 0, 1);
    invalid(() -> merge(name, 1, 2)).contains("has already been merged or split");
  }

  @Test
  void shardsAreListedByFilterAndInPages() {
    String name = kinesis.newStream(2);
    kinesis.scale(name, 4);

    assertThat(ids(name, f -> f.type("AT_TRIM_HORIZON"))).containsExactly(0, 1);
    assertThat(ids(name, f -> f.type("AT_LATEST"))).containsExactly(2, 3, 4, 5);
    assertThat(ids(name, f -> f.type("AFTER_SHARD_ID").shardId(shardId(3)))).containsExactly(4, 5);
    assertThat(ids(name, f -> f.type("FROM_TIMESTAMP").timestamp(Instant.EPOCH))).hasSize(6);
    Instant ahead = Instant.now().plusSeconds(240);
    assertThat(ids(name, f -> f.type("FROM_TIMESTAMP").timestamp(ahead))).hasSize(4);
    invalid(() -> ids(name, f -> f.type("AT_TIMESTAMP"))).contains("Timestamp must be provided");

    String token = kinesis.next().listShards(r -> r.streamName(name).maxResults(1)).nextToken();
    invalid(() -> kinesis.next().listShards(r -> r.streamName(name).nextToken(token)))
        .isEqualTo("NextToken and StreamName cannot be provided together.");
    invalid(() -> kinesis.next().listShards(r -> r.nextToken("tea")))
        .isEqualTo("Invalid NextToken.");
  }

  @Test
  void eachKeyKeepsItsOrderFromOneToEightToThreeShards() {
    String name = kinesis.newStream(1);
    AtomicBoolean isScaled = new AtomicBoolean();
    AtomicInteger rounds = new AtomicInteger();
    Runnable round =
        () -> {
          SdkBytes data = bytes(Integer.toString(rounds.getAndIncrement()));
          List<PutRecordsRequestEntry> entries =
              IntStream.range(0, 20).mapToObj(key -> entry("key" + key, data)).toList();
          assertThat(
                  kinesis
                      .next()
                      .putRecords(r -> r.streamName(name).records(entries))
                      .failedRecordCount())
              .isZero();
        };
    round.run();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (!isScaled.get()) {
                round.run();
              }
            },
            Thread::startVirtualThread);
    try {
      IntStream.of(2, 4, 8, 4, 3).forEach(shards -> kinesis.scale(name, shards));
    } finally {
      isScaled.set(true);
    }
    writer.join();
    round.run();

    // Parents have lower ids than their children, so this order follows the lineage.
    Map<String, List<Integer>> byKey = new HashMap<>();
    int shards = kinesis.shards(name).size();
    for (int shard = 0; shard < shards; shard++) {
      for (var record : kinesis.records(kinesis.iterator(name, shard, "TRIM_HORIZON"))) {
        byKey
            .computeIfAbsent(record.partitionKey(), _ -> new ArrayList<>())
            .add(Integer.valueOf(record.data().asUtf8String()));
      }
    }
    assertThat(byKey.values())
        .hasSize(20)
        .containsOnly(IntStream.range(0, rounds.get()).boxed().toList());
    assertThat(kinesis.summary(name).openShardCount()).isEqualTo(3);
  }

  @Tag("streams")
  @Test
  void anOnDemandStreamSplitsItsHotShard() {
    String name = kinesis.newStream(_ -> {});
    List<PutRecordsRequestEntry> entries = Collections.nCopies(500, entry("a", zeros(1)));

    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(50))
        .until(() -> {
          kinesis.next().putRecords(r -> r.streamName(name).records(entries));
          return kinesis.summary(name).openShardCount() > 4;
        });

    assertThat(kinesis.shards(name))
        .extracting(Shard::parentShardId)
        .containsExactly(null, null, null, null, shardId(0), shardId(0));
  }

  /** Lists in pages of three, and passes the filter only with the first request. */
  private List<Integer> ids(String stream, Consumer<ShardFilter.Builder> filter) {
    ListShardsResponse page =
        kinesis.next().listShards(r -> r.streamName(stream).shardFilter(filter).maxResults(3));
    List<Shard> shards = new ArrayList<>(page.shards());
    for (String next = page.nextToken(); next != null; next = page.nextToken()) {
      String token = next;
      page = kinesis.next().listShards(r -> r.nextToken(token).maxResults(3));
      shards.addAll(page.shards());
    }
    return shards.stream().map(s -> Integer.valueOf(s.shardId().replace("shardId-", ""))).toList();
  }

  private void split(String stream, int shard, BigInteger at) {
    kinesis
        .next()
        .splitShard(r ->
            r.streamName(stream).shardToSplit(shardId(shard)).newStartingHashKey(at.toString()));
  }

  private void merge(String stream, int lower, int upper) {
    kinesis
        .next()
        .mergeShards(r ->
            r.streamName(stream).shardToMerge(shardId(lower)).adjacentShardToMerge(shardId(upper)));
  }
}
