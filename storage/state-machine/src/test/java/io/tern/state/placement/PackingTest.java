package io.tern.state.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.PartitionId;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many partitions queues share, and which. */
class PackingTest {

  private static final List<PartitionId> SIX = ids(1, 2, 3, 4, 5, 6);
  private static final ClusterView THREE = PlannedCluster.of(6, "a1", "b1", "c1").view();

  @Test
  void theNumberFollowsTheCoresTheNodesAndTheQueues() {
    ClusterView one = PlannedCluster.of(2, "a1").view();
    ClusterView nine =
        PlannedCluster.of(9, "a1", "b1", "c1", "a2", "b2", "c2", "a3", "b3", "c3").view();

    assertThat(Packing.partitions(one, 0, 0, 1)).isOne();
    assertThat(Packing.partitions(one, 8, 0, 1)).isEqualTo(2);
    assertThat(Packing.partitions(THREE, 7, 10_000, 1)).isOne();
    assertThat(Packing.partitions(THREE, 16, 0, 1)).isEqualTo(4);
    assertThat(Packing.partitions(THREE, 2, 25_000, 1)).isEqualTo(3);
    assertThat(Packing.partitions(nine, 2, 0, 1)).isEqualTo(3);
    assertThat(Packing.partitions(nine, 8, 0, 1)).isEqualTo(6);
  }

  @Test
  void queuesThatComeAndGoAroundTheLimitChangeNothing() {
    assertThat(Packing.partitions(THREE, 2, 10_001, 1)).isEqualTo(2);
    assertThat(Packing.partitions(THREE, 2, 9_000, 2)).isEqualTo(2);
    assertThat(Packing.partitions(THREE, 2, 5_000, 2)).isOne();
  }

  @Test
  void aFurtherPartitionIsOnOtherNodes() {
    PlannedCluster cluster = PlannedCluster.of(6, "a1", "b1", "c1");
    List<PeerId> others = List.of(new PeerId("a2"), new PeerId("b2"), new PeerId("c2"));
    cluster.records.put(SIX.get(4), Placement.unrecorded(SIX.get(4)).configured(others));

    assertThat(Packing.next(PackedPartitions.of(null), cluster.view(), SIX, List.of(), 3).usable())
        .isEqualTo(ids(1, 5, 2));
  }

  @Test
  void anotherPartitionStandsInWhileOneIsAvoided() {
    PackedPartitions first = PackedPartitions.of(null);
    PackedPartitions relieved = Packing.next(first, THREE, SIX, ids(1, 2), 1);

    assertThat(relieved.usable()).isEqualTo(ids(3));
    assertThat(Packing.next(relieved, THREE, SIX, ids(1), 1)).isEqualTo(relieved);
    assertThat(Packing.next(relieved, THREE, SIX, List.of(), 1)).isEqualTo(first);
    assertThat(
            PackedPartitions.of(
                new ResourceDefinition(PackedPartitions.KEY, 1, relieved.attributes())))
        .isEqualTo(relieved);
  }

  @Test
  void nothingChangesWhenAllAreAvoidedAndNoMoreThanExistAreChosen() {
    PackedPartitions first = PackedPartitions.of(null);

    assertThat(Packing.next(first, THREE, SIX, SIX, 1).usable()).isEqualTo(ids(1));
    assertThat(Packing.next(first, THREE, SIX, List.of(), 50).usable()).isEqualTo(SIX);
  }

  private static List<PartitionId> ids(int... numbers) {
    return IntStream.of(numbers).mapToObj(PartitionId::new).toList();
  }
}
