package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.chaos.Spread.Holder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is uneven is told, and what is even is not. */
class SpreadTest {
  @Test
  void oneReplicaInEachZoneAndOneLeaderEachIsEven() {
    List<Holder> nodes =
        List.of(
            holder("n1", "a", "0 leader", "1 follower", "2 follower"),
            holder("n2", "b", "0 follower", "1 leader", "2 follower"),
            holder("n3", "c", "0 follower", "1 follower", "2 leader"));
    assertThat(Spread.ofReplicas(nodes, 2)).isEmpty();
    assertThat(Spread.ofLeaders(nodes, 2)).isEmpty();
  }

  @Test
  void twoReplicasInOneZoneAreTold() {
    List<Holder> nodes =
        List.of(
            holder("n1", "a", "1 leader"),
            holder("n4", "a", "1 follower"),
            holder("n2", "b", "1 follower"));
    assertThat(Spread.ofReplicas(nodes, 1))
        .containsExactly("partition 1 is twice in a", "partition 1 is in [a, b]");
  }

  @Test
  void aPartitionWithoutReplicasIsTold() {
    List<Holder> nodes =
        List.of(
            holder("n1", "a", "1 leader"),
            holder("n2", "b", "1 follower"),
            holder("n3", "c", "1 follower", "2 listener"));
    assertThat(Spread.ofReplicas(nodes, 2))
        .containsExactly("2 partitions, and these have replicas: [1]");
  }

  @Test
  void aNodeWithoutItsShareIsTold() {
    List<Holder> nodes =
        List.of(
            holder("n1", "a", "0 leader", "1 leader", "2 leader"),
            holder("n2", "b", "0 follower", "1 follower", "2 follower"),
            holder("n3", "c", "0 follower", "1 follower", "2 follower"),
            holder("n4", "a", "0 listener"));
    assertThat(Spread.ofReplicas(nodes, 2))
        .containsExactly("replicas by node: {n1=2, n2=2, n3=2, n4=0}");
    assertThat(Spread.ofLeaders(nodes, 2))
        .containsExactly("leaders by node: {n1=3, n2=0, n3=0, n4=0}");
  }

  @Test
  void aPartitionWithoutALeaderIsTold() {
    List<Holder> nodes =
        List.of(holder("n1", "a", "0 leader", "1 follower"), holder("n2", "b", "1 candidate"));
    assertThat(Spread.ofLeaders(nodes, 1)).containsExactly("leaders by node: {n1=1, n2=0}");
  }

  /** Replicas as "partition role". */
  private static Holder holder(String name, String zone, String... replicas) {
    List<ReplicaState> states = new ArrayList<>();
    for (String replica : replicas) {
      List<String> words = List.of(replica.split(" "));
      states.add(new ReplicaState(Integer.parseInt(words.get(0)), words.get(1), 0, ""));
    }
    return new Holder(name, zone, states);
  }
}
