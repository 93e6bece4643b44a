package io.tern.conformance.kinesis;

import static io.tern.conformance.kinesis.Kinesis.ACCOUNT;
import static io.tern.conformance.kinesis.Kinesis.HASH_KEYS;
import static io.tern.conformance.kinesis.Kinesis.arn;
import static io.tern.conformance.kinesis.Kinesis.bytes;
import static io.tern.conformance.kinesis.Kinesis.entry;
import static io.tern.conformance.kinesis.Kinesis.invalid;
import static io.tern.conformance.kinesis.Kinesis.notFound;
import static io.tern.conformance.kinesis.Kinesis.refused;
import static io.tern.conformance.kinesis.Kinesis.shardId;
import static io.tern.conformance.kinesis.Kinesis.zeros;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.tern.conformance.Deployment;
import io.tern.conformance.OnEachDeployment;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.GetRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResponse;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

/** Writing and reading records, with the mistakes that users of other emulators report. */
@OnEachDeployment
class StreamRecordsTest {
  private static final int MIB = 1 << 20;

  private final Kinesis kinesis;

  StreamRecordsTest(Deployment deployment) {
    this.kinesis = Kinesis.of(deployment);
  }

  @Test
  void keysAndExplicitHashKeysChooseTheShardsThatAwsChooses() {
    String name = kinesis.newStream(3);

    assertThat(Stream.of("a", "b", "e").map(key -> kinesis.put(name, key, "").shardId()))
        .containsExactly(shardId(0), shardId(1), shardId(2));
    Function<BigInteger, String> put =
        hash ->
            kinesis
                .next()
                .putRecord(r ->
                    r.streamName(name)
                        .partitionKey("a")
                        .explicitHashKey(hash.toString())
                        .sequenceNumberForOrdering("0")
                        .data(bytes("")))
                .shardId();
    assertThat(put.apply(HASH_KEYS.subtract(BigInteger.ONE))).isEqualTo(shardId(2));
    invalid(() -> assertThat(put.apply(HASH_KEYS)).isNull()).startsWith("Invalid ExplicitHashKey.");
  }

  @Test
  void recordsOfOneMillisecondAreNeitherRepeatedNorSkipped() {
    String name = kinesis.newStream(1);
    List<PutRecordsResultEntry> written =
        putAll(name, Stream.of("1", "2", "3", "4", "5").map(Kinesis::bytes).toList()).records();

    List<String> read = new ArrayList<>();
    String iterator = kinesis.iterator(name, 0, "TRIM_HORIZON");
    for (int page = 0; page < 4; page++) {
      String from = iterator;
      GetRecordsResponse answer = kinesis.next().getRecords(r -> r.shardIterator(from).limit(2));
      answer.records().forEach(record -> read.add(record.sequenceNumber()));
      assertThat(answer.millisBehindLatest() == 0).isEqualTo(page >= 2);
      iterator = answer.nextShardIterator();
    }
    assertThat(read).isEqualTo(written.stream().map(each -> each.sequenceNumber()).toList());
    assertThat(from(name, "AT_SEQUENCE_NUMBER", read.get(3))).containsExactly("4", "5");
    assertThat(from(name, "AFTER_SEQUENCE_NUMBER", read.get(3))).containsExactly("5");
    String start = kinesis.shards(name).getFirst().sequenceNumberRange().startingSequenceNumber();
    assertThat(from(name, "AT_SEQUENCE_NUMBER", start)).hasSize(5);
    assertThat(from(name, "AFTER_SEQUENCE_NUMBER", start)).hasSize(5);
    invalid(() -> from(name, "AT_SEQUENCE_NUMBER", "5")).contains("It encodes " + shardId(5));
  }

  @Test
  void latestIsFixedWhenItIsAskedForAndAnEmptyReadReturnsANewIterator() {
    String name = kinesis.newStream(1);
    kinesis.put(name, "a", "before");
    String latest = kinesis.iterator(name, 0, "LATEST");

    GetRecordsResponse empty = kinesis.read(latest);
    assertThat(empty.records()).isEmpty();
    assertThat(empty.millisBehindLatest()).isZero();
    assertThat(empty.nextShardIterator()).isNotEqualTo(latest);

    kinesis.put(name, "a", "after");
    assertThat(kinesis.texts(latest)).containsExactly("after");
    assertThat(kinesis.texts('"' + empty.nextShardIterator() + '"')).containsExactly("after");
  }

  @Test
  void timestampsHaveMillisecondsAndOneJustAheadMeansTheTail() {
    String name = kinesis.newStream(1);
    kinesis.put(name, "a", "first");
    Instant arrived =
        kinesis.records(at(name, Instant.EPOCH)).getFirst().approximateArrivalTimestamp();

    assertThat(arrived).isCloseTo(Instant.now(), within(1, ChronoUnit.HOURS));
    assertThat(kinesis.texts(at(name, arrived))).containsExactly("first");
    assertThat(kinesis.texts(at(name, arrived.plusMillis(1)))).isEmpty();
    String ahead = at(name, Instant.now().plusSeconds(240));
    kinesis.put(name, "a", "second");
    assertThat(kinesis.texts(ahead)).containsExactly("second");
    invalid(() -> at(name, Instant.now().plusSeconds(3_600))).contains("cannot be greater");
  }

  @Test
  void aRecordOfTenMebibytesNeedsTheStreamsSetting() {
    String name = kinesis.newStream(1);
    byte[] large = new byte[10 * MIB - 1];
    new Random(1).nextBytes(large);
    List<SdkBytes> data = List.of(SdkBytes.fromByteArrayUnsafe(large));

    assertThat(putAll(name, List.of(zeros(MIB - 1))).failedRecordCount()).isZero();
    refused("ValidationException", () -> putAll(name, List.of(zeros(MIB))))
        .endsWith("less than or equal to 1048576");
    invalid(() -> putAll(name, Collections.nCopies(10, zeros(MIB))))
        .isEqualTo("Records size exceeds 10 MB limit");
    String latest = kinesis.iterator(name, 0, "LATEST");
    kinesis.next().updateMaxRecordSize(r -> r.streamARN(arn(name)).maxRecordSizeInKiB(10_240));

    assertThat(putAll(name, data).failedRecordCount()).isZero();
    assertThat(kinesis.records(latest))
        .extracting(record -> Arrays.equals(record.data().asByteArrayUnsafe(), large))
        .containsExactly(true);
  }

  @Test
  void aDryRunChecksTheRequestAndChangesNothing() {
    String name = kinesis.newStream(1);
    String start = kinesis.iterator(name, 0, "TRIM_HORIZON");
    KinesisClient client = kinesis.next();
    String dryRun = "DryRunOperationException";

    refused(
        dryRun,
        () ->
            client.putRecord(
                r -> r.streamName(name).partitionKey("a").data(zeros(1)).dryRun(true)));
    refused(
        dryRun,
        () ->
            client.putRecords(r -> r.streamName(name).records(entry("a", zeros(1))).dryRun(true)));
    refused(dryRun, () -> client.getRecords(r -> r.shardIterator(start).dryRun(true)));
    refused(
        dryRun, () -> kinesis.iterator(name, 0, r -> r.shardIteratorType("LATEST").dryRun(true)));
    notFound(() -> kinesis.iterator(name, 1, r -> r.shardIteratorType("LATEST").dryRun(true)));
    assertThat(kinesis.records(start)).isEmpty();
  }

  @Test
  void anIteratorCannotBeAlteredAndEndsWithItsStream() {
    String name = kinesis.newStream(1);
    String iterator = kinesis.iterator(name, 0, "TRIM_HORIZON");
    byte[] altered = Base64.getDecoder().decode(iterator);
    altered[10] ^= 1;

    for (String forged : List.of("tea", Base64.getEncoder().encodeToString(altered))) {
      invalid(() -> kinesis.read(forged)).isEqualTo("Invalid ShardIterator.");
    }

    kinesis.next().deleteStream(r -> r.streamName(name));
    kinesis.next().createStream(r -> r.streamName(name).shardCount(1));
    kinesis.put(name, "a", "of the second stream");
    notFound(() -> kinesis.read(iterator)).endsWith("does not exist");
    assertThat(kinesis.texts(kinesis.iterator(name, 0, "TRIM_HORIZON"))).hasSize(1);
  }

  @Test
  void throughputIsLimitedOnlyForAStreamWithTheTag() {
    List<SdkBytes> twoMebibytes = Collections.nCopies(5, zeros(400 * 1_024));
    String limited =
        kinesis.newStream(r -> r.shardCount(1).tags(Map.of("tern:throughput-limits", "true")));
    String exceeded =
        "Rate exceeded for shard %s in stream %s under account %s."
            .formatted(shardId(0), limited, ACCOUNT);

    assertThat(putAll(kinesis.newStream(1), twoMebibytes).failedRecordCount()).isZero();
    PutRecordsResponse partial = putAll(limited, twoMebibytes);
    assertThat(partial.failedRecordCount()).isEqualTo(3);
    assertThat(partial.records())
        .extracting(PutRecordsResultEntry::errorMessage)
        .containsExactly(null, null, exceeded, exceeded, exceeded);
    assertThat(partial.records().getLast().errorCode())
        .isEqualTo("ProvisionedThroughputExceededException");

    String start = kinesis.iterator(limited, 0, "TRIM_HORIZON");
    assertThat(kinesis.read(start).records()).hasSize(2);
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(1))
        .untilAsserted(() ->
            refused("ProvisionedThroughputExceededException", () -> kinesis.read(start))
                .isEqualTo(exceeded));
  }

  private PutRecordsResponse putAll(String stream, List<SdkBytes> data) {
    List<PutRecordsRequestEntry> entries = data.stream().map(each -> entry("a", each)).toList();
    return kinesis.next().putRecords(r -> r.streamName(stream).records(entries));
  }

  private List<String> from(String stream, String type, String number) {
    return kinesis.texts(
        kinesis.iterator(stream, 0, r -> r.shardIteratorType(type).startingSequenceNumber(number)));
  }

  private String at(String stream, Instant time) {
    return kinesis.iterator(stream, 0, r -> r.shardIteratorType("AT_TIMESTAMP").timestamp(time));
  }
}
