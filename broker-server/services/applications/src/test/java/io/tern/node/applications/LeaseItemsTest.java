package io.tern.node.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tern.node.kinesis.SequenceNumber;
import io.tern.proto.dynamodb.AttributeValue;
import io.tern.proto.streams.ShardDefinition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which items are checkpoints, of which application, and in which stream. */
class LeaseItemsTest {
  private static final ShardDefinition SHARD =
      ShardDefinition.newBuilder().setIndex(3).setEpochSeconds(1_700_000_000).build();

  @Test
  void aKclTableHasAnApplicationForEachStreamOfItsAccount() {
    assertThat(
            applications(
                "leaseKey",
                "shardId-000000000001",
                "shardId-000000000012",
                "111:clicks:1:shardId-000000000000",
                "111:orders:77:shardId-000000000002",
                "222:foreign:1:shardId-000000000000",
                "Leader",
                "shardId-999999999999"))
        .extracting(Application::name, Application::stream, each -> each.leases().keySet())
        .containsExactly(
            tuple("table", "", Set.of(1, 12)),
            tuple("table", "clicks", Set.of(0)),
            tuple("table", "orders", Set.of(2)));
  }

  @Test
  void springsTableHasAnApplicationForEachGroupAndStream() {
    assertThat(
            applications(
                "metadataKey",
                "a:b:clicks:shardId-000000000000",
                "billing:clicks:shardId-000000000001",
                "some other metadata"))
        .extracting(Application::name, Application::stream)
        .containsExactly(tuple("a:b", "clicks"), tuple("billing", "clicks"));
  }

  @Test
  void aCheckpointFitsOnlyTheShardThatIssuedIt() {
    Lease lease = Lease.at(new SequenceNumber(1_700_000_000, 3, 41, 1_700_000_900).text());
    assertThat(lease.position()).hasValue(42);
    assertThat(StreamMatcher.fits(lease, SHARD)).isTrue();
    assertThat(StreamMatcher.fits(lease, SHARD.toBuilder().setIndex(4).build())).isFalse();
    assertThat(StreamMatcher.fits(lease, SHARD.toBuilder().setEpochSeconds(5).build())).isFalse();
  }

  @Test
  void springFinishesAShardWithItsEndingSequenceNumber() {
    String ending = new SequenceNumber(1_700_000_000, 3, Long.MAX_VALUE, 1_700_000_900).text();
    assertThat(Lease.at(ending).position()).hasValue(Lease.END);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "1e9", "shard_end", "٣"})
  void anyOtherCheckpointFitsNoStream(String checkpoint) {
    assertThat(Lease.at(checkpoint).position()).isEmpty();
    assertThat(StreamMatcher.fits(Lease.at(checkpoint), SHARD)).isFalse();
  }

  private static List<Application> applications(String hashKey, String... keys) {
    LeaseItems leases = new LeaseItems("111", "table", hashKey);
    Stream.of(keys)
        .map(key -> Map.of(hashKey, AttributeValue.newBuilder().setS(key).build()))
        .forEach(leases::add);
    return leases.applications();
  }
}
