package io.tern.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.partition.AdmissionControl;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a partition takes no more messages, and when replicas are said to differ. */
class ReplicaGuardTest {
  private static final PartitionId PARTITION = new PartitionId(1);

  private final Map<PartitionId, AdmissionControl.State> open = new HashMap<>();
  private final List<ReplicaStatus> own = new ArrayList<>();
  private final ReplicaGuard guard = new ReplicaGuard(peer(0), () -> own, open::put);

  /** Each letter is a replica: with room (+), with next to none (-), or without an answer (?). */
  @ParameterizedTest
  @CsvSource({
    "+, true",
    "-, false",
    "+-, false",
    "+++, true",
    "-++, true",
    "+--, false",
    "---, false",
    "+?+, true",
    "+??, true",
    "+?-, false",
    "-+++-, true",
    "-+?+-, false",
  })
  void messagesAreTakenWhileAMajorityWouldStillDelete(String disks, boolean takesMessages) {
    List<String> voters = new ArrayList<>();
    Map<PeerId, ReplicaStatus> others = new HashMap<>();
    for (int i = 0; i < disks.length(); i++) {
      voters.add(peer(i).text());
    }
    for (int i = 1; i < disks.length(); i++) {
      if (disks.charAt(i) != '?') {
        others.put(peer(i), replica(Role.FOLLOWER, 1, voters, disks.charAt(i) == '-'));
      }
    }
    own.add(replica(Role.LEADER, 1, voters, disks.charAt(0) == '-'));
    guard.look(_ -> others);
    assertThat(open)
        .containsOnly(
            Map.entry(
                PARTITION,
                takesMessages ? AdmissionControl.State.OPEN : AdmissionControl.State.DISK_FULL));
  }

  @Test
  void nothingNewIsTakenWhileTheMemoryOfAnyReplicasNodeIsFull() {
    own.add(replica(Role.LEADER, 1, List.of("n0", "n1", "n2"), false));
    ReplicaStatus fine = replica(Role.FOLLOWER, 1, List.of(), false);
    ReplicaStatus full =
        new ReplicaStatus(
            PARTITION, Role.LISTENER, true, 1, "n0", 5, 5, 5, 1, -1, List.of(), false, true);
    guard.look(_ -> Map.of(peer(1), fine, peer(2), fine, peer(3), full));
    assertThat(open).containsOnly(Map.entry(PARTITION, AdmissionControl.State.MEMORY_FULL));

    guard.look(_ -> Map.of(peer(1), fine.withFullSegments(), peer(3), full));
    assertThat(open).containsValue(AdmissionControl.State.MEMORY_AND_SEGMENTS_FULL);

    guard.look(_ -> Map.of(peer(1), fine, peer(2), fine, peer(3), fine));
    assertThat(open).containsOnly(Map.entry(PARTITION, AdmissionControl.State.OPEN));
  }

  @Test
  void oneReplicaWithoutRoomForSegmentsStopsAppends() {
    own.add(replica(Role.LEADER, 1, List.of("n0", "n1", "n2"), false));
    ReplicaStatus fine = replica(Role.FOLLOWER, 1, List.of(), false);
    guard.look(_ -> Map.of(peer(1), fine, peer(2), fine.withFullSegments()));
    assertThat(open).containsOnly(Map.entry(PARTITION, AdmissionControl.State.SEGMENTS_FULL));

    guard.look(_ -> Map.of(peer(1), fine));
    assertThat(open).containsOnly(Map.entry(PARTITION, AdmissionControl.State.OPEN));
  }

  @Test
  void replicasDifferAfterTheSameEntryOnly() {
    own.add(replica(Role.FOLLOWER, 7, List.of(), false));
    guard.look(_ -> Map.of(peer(1), replica(Role.LEADER, 7, List.of(), false)));
    assertThat(guard.differing()).isZero();

    guard.look(_ -> Map.of(peer(1), replica(Role.HEALING, 8, List.of(), false)));
    assertThat(guard.differing()).isZero();

    guard.look(_ -> Map.of(peer(1), replica(Role.LEADER, 8, List.of(), false)));
    assertThat(guard.differing()).isEqualTo(1);

    guard.look(_ -> Map.of());
    assertThat(guard.differing()).as("until they agree").isEqualTo(1);

    guard.look(_ -> Map.of(peer(1), replica(Role.LEADER, 7, List.of(), false)));
    assertThat(guard.differing()).isZero();
    assertThat(open).as("only leaders take messages").isEmpty();
  }

  @Test
  void aDifferenceFromOneReplicaIsNotHiddenByAnotherThatIsTheSame() {
    own.add(replica(Role.FOLLOWER, 7, List.of("n0", "n1", "n2"), false));
    for (int same = 1; same <= 2; same++) {
      PeerId agrees = peer(same);
      PeerId differs = peer(3 - same);
      guard.look(_ ->
          Map.of(
              agrees, replica(Role.LEADER, 7, List.of(), false),
              differs, replica(Role.FOLLOWER, 8, List.of(), false)));
      assertThat(guard.differing()).isEqualTo(1);
    }

    own.set(0, replica(Role.FOLLOWER, 7, List.of("n0", "n2"), false));
    guard.look(_ -> Map.of(peer(2), replica(Role.LEADER, 7, List.of(), false)));
    assertThat(guard.differing()).as("the replica that differed is gone").isZero();
  }

  /** Each digit is the hash of another voter; this replica's is 7. */
  @ParameterizedTest
  @CsvSource({
    "3, 88, true",
    "3, 78, false",
    "3, 89, false",
    "3, 8, false",
    "1, 8, false",
    "5, 88, false",
    "5, 8788, true"
  })
  void onlyAMajorityThatAgreesOutvotesAReplica(int voters, String hashes, boolean outvoted) {
    List<String> names = List.of("n0", "n1", "n2", "n3", "n4").subList(0, voters);
    List<ReplicaStatus> others =
        hashes.chars().mapToObj(hash -> replica(Role.FOLLOWER, hash - '0', names, false)).toList();

    assertThat(Divergence.isOutvoted(replica(Role.LEADER, 7, names, false), others))
        .isEqualTo(outvoted);
    assertThat(Divergence.isOutvoted(replica(Role.HEALING, 7, names, false), others)).isFalse();
  }

  private static PeerId peer(int number) {
    return new PeerId("n" + number);
  }

  private static ReplicaStatus replica(
      Role role, long hash, List<String> voters, boolean diskIsLow) {
    return new ReplicaStatus(
        PARTITION, role, true, 1, "n0", 5, 5, 5, hash, -1, voters, diskIsLow, false);
  }
}
