package io.tern.state.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.property.Input;
import io.tern.property.Property;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Replicas and leaders follow the lasting load of partitions, and then stay where they are. */
class BalanceByLoadTest {
  private static final PartitionId FIRST = new PartitionId(1);

  private final LoadHistory history = new LoadHistory();
  private long nowMillis;

  @Property(tries = 100)
  void afterGrowingNoNodeHasMuchMoreThanItsShare(Input in) {
    Random random = new Random(in.seed());
    int partitions = 2 + random.nextInt(11);
    PlannedCluster cluster = PlannedCluster.of(partitions, "a1", "b1", "c1");
    for (int i = 0; i < 4; i++) {
      cluster.weights.put(
          new PartitionId(1 + random.nextInt(partitions)), 100L + random.nextInt(900));
    }
    List.of("a2", "b2", "c2").forEach(cluster::join);
    cluster.settle(random, 10);

    TreeMap<PeerId, Long> held = new TreeMap<>();
    cluster.weights.forEach((partition, weight) ->
        cluster
            .placement(partition.number())
            .replicas()
            .forEach(node -> held.merge(node, weight, Long::sum)));
    long total = cluster.weights.values().stream().mapToLong(Long::longValue).sum();
    // The mean is half of the total, and one partition cannot be divided.
    assertThat(Collections.max(held.values()))
        .isLessThanOrEqualTo(Math.max(total * 3 / 4, Collections.max(cluster.weights.values())));
  }

  @Property(tries = 100)
  void threeBusyPartitionsGetThreeLeaders(Input in) {
    Random random = new Random(in.seed());
    PlannedCluster cluster = PlannedCluster.of(6, "a1", "b1", "c1");
    TreeMap<PartitionId, PeerId> leaders = new TreeMap<>();
    cluster.records.forEach((partition, placement) ->
        leaders.put(partition, placement.replicas().get(random.nextInt(3))));
    List.of(1, 2, 3)
        .forEach(each -> cluster.weights.put(new PartitionId(each), 100L + random.nextInt(900)));

    for (int i = 0; i < 2 * leaders.size(); i++) {
      LeaderPlan.next(cluster.view(), leaders)
          .ifPresent(next -> leaders.put(next.partition(), next.to()));
    }

    assertThat(LeaderPlan.next(cluster.view(), leaders)).isEmpty();
    assertThat(cluster.weights.keySet().stream().map(leaders::get)).doesNotHaveDuplicates();
  }

  @Test
  void aShortPeakChangesNothing() {
    last(1, 0, 0);
    last(50, 5_000, 0);
    last(1, 0, 0);
    last(50, 5_000, 0);
    assertThat(history.weights().values()).containsOnly(0L);
    assertThat(history.busy()).isEmpty();
  }

  @Test
  void aRecurringLoadKeepsItsWeightAndALostOneDoesNot() {
    last(1, 0, 0);
    last(61, 1_000, 0);
    assertThat(history.busy()).containsExactly(FIRST);
    for (long load : List.of(0L, 1_400L, 0L, 700L)) {
      last(500, load, 0);
      assertThat(history.weights()).containsEntry(FIRST, 1_000L);
    }
    last(601, 0, 0);
    assertThat(history.weights()).containsEntry(FIRST, 0L);
    assertThat(history.busy()).isEmpty();
  }

  /** Equal loads pass the tolerance at different times, and that must move no replica. */
  @Property(tries = 100)
  void equalLoadsKeepEqualWeightsWhileTheyChange(Input in) {
    Random random = new Random(in.seed());
    LoadHistory changing = new LoadHistory();
    double load = 1_000;
    for (int second = 0; second < 3_000; second++) {
      load *= second < 1_000 ? 1.002 : 0.999;
      TreeMap<PartitionId, Long> measured = new TreeMap<>();
      for (int number = 1; number <= 6; number++) {
        measured.put(new PartitionId(number), (long) (load * random.nextDouble(0.95, 1.05)));
      }
      changing.measured(measured, second * 1_000L);
      Collection<Long> weights = changing.weights().values();
      assertThat(Collections.max(weights) / (double) Collections.min(weights)).isLessThan(1.15);
    }
  }

  @Test
  void aNewPartitionIsComparedWithThePresentLoadOfTheOthers() {
    last(1, 900, 900, 0);
    last(61, 400, 400, 400);
    assertThat(history.weights().values()).containsOnly(400L);

    last(61, 0, 400, 1_000);
    assertThat(history.weights().values()).containsExactly(400L, 400L, 1_000L);
  }

  @Test
  void anEvenLoadMakesNoPartitionBusyAndHalfAlwaysStayOpen() {
    last(100, 900, 1_000, 1_100, 1_000);
    assertThat(history.busy()).isEmpty();
    last(100, 1_000, 1_000, 1_000, 0);
    assertThat(history.busy()).hasSize(2);
  }

  private void last(int seconds, long... loads) {
    TreeMap<PartitionId, Long> measured = new TreeMap<>();
    for (long load : loads) {
      measured.put(new PartitionId(measured.size() + 1), load);
    }
    for (int i = 0; i < seconds; i++) {
      nowMillis += 1_000;
      history.measured(measured, nowMillis);
    }
  }
}
