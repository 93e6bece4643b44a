package io.tern.state.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.LayoutCommand.MoveQueue;
import io.tern.state.PartitionId;
import io.tern.state.limits.QueueMoveLimits;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The planner and its history against a model of loads, over hours. */
class QueuePlannerTest {

  private static final long CALM = QueueMoveLimits.CALM_MILLIS;
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private final LoadedQueues cluster = new LoadedQueues(6, 1);

  @Test
  void scatteredQueuesAreGatheredAfterACalmPeriodAndNotBefore() {
    IntStream.range(0, 12).forEach(i -> cluster.add(1 + i % 6, 0.02));

    assertThat(cluster.run(CALM - MINUTE)).isEmpty();
    assertThat(cluster.run(2 * MINUTE)).hasSize(10);
    assertThat(cluster.counts()).containsExactly(12, 0, 0, 0, 0, 0);
    assertThat(cluster.run(HOUR)).isEmpty();
  }

  @Test
  void gatheringStopsWellBelowSaturation() {
    IntStream.range(0, 6).forEach(i -> cluster.add(1 + i, 0.15));

    cluster.run(HOUR);

    assertThat(cluster.counts()).containsExactly(2, 0, 1, 1, 1, 1);
  }

  @Test
  void aQueueGoesToItsTopicAndStaysThere() {
    cluster.add(1, 0.01).topicHomes = List.of(new PartitionId(5), new PartitionId(4));
    cluster.add(5, 0.01).topicHomes = List.of(new PartitionId(5), new PartitionId(4));

    assertThat(cluster.run(HOUR))
        .extracting(MoveQueue::reason)
        .containsExactly("gathered in the partition of its topic");
    assertThat(cluster.counts()).containsExactly(0, 0, 0, 1, 1, 0);
  }

  @Test
  void newPartitionsGetTheirShare() {
    IntStream.range(0, 30).forEach(_ -> cluster.add(1, 0.02));
    assertThat(cluster.run(HOUR)).isEmpty();

    cluster.shared = List.of(new PartitionId(1), new PartitionId(4), new PartitionId(5));
    cluster.run(MINUTE);

    assertThat(cluster.counts()).containsExactly(11, 0, 0, 10, 9, 0);
    assertThat(cluster.run(HOUR)).isEmpty();
  }

  @Test
  void aQueueThatSaturatesItsPartitionIsWidenedAndNarrowedAfterItsLoad() {
    LoadedQueues.Queue hot = cluster.add(1, 1.8);

    assertThat(cluster.run(2 * MINUTE))
        .extracting(MoveQueue::reason)
        .first()
        .isEqualTo("widened, because partition 1 was saturated by this queue");
    assertThat(hot.open).hasSize(3);
    assertThat(cluster.run(HOUR)).isEmpty();

    hot.load = 0.6;
    cluster.run(HOUR);
    assertThat(hot.open).hasSize(2);

    hot.load = 0;
    assertThat(cluster.run(CALM - MINUTE)).isEmpty();
    cluster.run(2 * MINUTE);
    assertThat(hot.open).containsExactly(new PartitionId(1));
  }

  @Test
  void aBacklogThatIsWorkedOffWidensItsQueueOnlyOnce() {
    LoadedQueues.Queue hot = cluster.add(1, 0.1);
    hot.backlogLoad = 1;

    assertThat(cluster.run(HOUR)).hasSize(1);
  }

  @Test
  void aBurstThatCouldNotBeRelievedMovesNothingAfterwards() {
    IntStream.range(0, 20).forEach(_ -> cluster.add(1, 0.001));
    LoadedQueues.Queue hot = cluster.add(1, 0);
    cluster.hasIdleCores = false;
    assertThat(cluster.run(HOUR)).isEmpty();

    hot.load = 1;
    assertThat(cluster.run(MINUTE)).isEmpty();
    hot.load = 0;
    assertThat(cluster.run(HOUR)).isEmpty();
  }

  @Test
  void theLargestQueueLeavesASaturatedPartition() {
    cluster.add(1, 0.3);
    LoadedQueues.Queue largest = cluster.add(1, 0.4);
    cluster.add(1, 0.2);

    assertThat(cluster.run(HOUR)).extracting(MoveQueue::queue).containsExactly(largest.id);
  }

  @Test
  void manySmallQueuesLeaveTogether() {
    IntStream.range(0, 300).forEach(_ -> cluster.add(1, 0.003));

    cluster.run(HOUR);

    assertThat(cluster.counts()).containsExactly(200, 100, 0, 0, 0, 0);
  }

  @Test
  void nothingIsWidenedWithoutIdleCoresOrForAShortPeak() {
    LoadedQueues.Queue hot = cluster.add(1, 0);
    for (int peak = 0; peak < 100; peak++) {
      hot.load = 1;
      assertThat(cluster.run(QueueMoveLimits.SATURATED_MILLIS - 5_000)).isEmpty();
      hot.load = 0;
      assertThat(cluster.run(5_000)).isEmpty();
    }

    hot.load = 1;
    cluster.hasIdleCores = false;
    assertThat(cluster.run(HOUR)).isEmpty();
  }

  @Test
  void aLoadThatRecursWithinTheCalmPeriodMovesItsQueueOnce() {
    LoadedQueues.Queue hot = cluster.add(1, 1);
    assertThat(cluster.run(MINUTE)).hasSize(1);

    for (int peak = 0; peak < 20; peak++) {
      hot.load = 0;
      assertThat(cluster.run(CALM - MINUTE)).isEmpty();
      hot.load = 1;
      assertThat(cluster.run(MINUTE)).isEmpty();
    }
  }

  @Test
  void queuesLeaveACrowdedPartitionAtOnceIfAnotherHasRoom() {
    cluster.add(1, 0.1);
    cluster.crowded = List.of(new PartitionId(1));
    assertThat(cluster.run(MINUTE)).isEmpty();

    cluster.shared = List.of(new PartitionId(3));
    assertThat(cluster.run(MINUTE))
        .extracting(MoveQueue::reason)
        .containsExactly("a node of partition 1 was short of space");
  }

  @Test
  void aQueueThatMayNotMoveStaysAndItsNeighboursLeave() {
    cluster.add(1, 0.9).isMovable = false;
    cluster.add(1, 0.01);
    cluster.add(4, 0.01).isMovable = false;

    cluster.run(HOUR);

    assertThat(cluster.counts()).containsExactly(1, 1, 0, 1, 0, 0);
  }

  @Test
  void onePlanHasALimitedNumberOfMoves() {
    IntStream.range(0, 1_000).forEach(_ -> cluster.add(2, 0));

    assertThat(cluster.run(CALM + QueueMoveLimits.PLAN_MILLIS / 2))
        .hasSize(QueueMoveLimits.QUEUE_MOVES);
  }

  /** No gathering causes a relief, and the moves end. */
  @Test
  void underAnySteadyLoadThePlannerComesToRest() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      int partitions = 2 + random.nextInt(8);
      LoadedQueues any = new LoadedQueues(partitions, 1 + random.nextInt(partitions));
      for (int i = random.nextInt(40); i >= 0; i--) {
        double load = random.nextInt(12) == 0 ? random.nextDouble(1.5) : random.nextDouble(0.06);
        LoadedQueues.Queue queue = any.add(1 + random.nextInt(partitions), load);
        queue.isMovable = random.nextInt(8) > 0;
        if (random.nextInt(3) == 0) {
          queue.topicHomes = List.of(new PartitionId(1 + random.nextInt(partitions)));
        }
      }

      any.run(2 * HOUR);

      assertThat(any.run(HOUR / 2)).as("seed %d", seed).isEmpty();
    }
  }
}
