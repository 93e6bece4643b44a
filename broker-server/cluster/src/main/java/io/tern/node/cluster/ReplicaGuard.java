package io.tern.node.cluster;

import io.tern.node.partition.AdmissionControl;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the replicas of this node against what the other nodes say of theirs. A partition whose
 * disks or memories run full takes no more messages, and replicas that differ are told of. {@link
 * NodeReachability} calls it after each round of answers.
 */
final class ReplicaGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaGuard.class);

  private final PeerId self;
  private final Supplier<List<ReplicaStatus>> own;
  private final BiConsumer<PartitionId, AdmissionControl.State> admission;
  private final Set<PartitionId> full = new ConcurrentSkipListSet<>();
  private final Set<PartitionId> fullOfRecords = new ConcurrentSkipListSet<>();
  private final Set<Difference> differences = ConcurrentHashMap.newKeySet();

  /** A replica here is not what that peer's is. */
  private record Difference(PartitionId partition, PeerId peer) {

    /** Not when the partition has left this node or the peer. */
    boolean mayLast(ReplicaStatus here) {
      return here.partition().equals(partition)
          && (here.voters().isEmpty() || here.voters().contains(peer.text()));
    }
  }

  ReplicaGuard(
      PeerId self,
      Supplier<List<ReplicaStatus>> own,
      BiConsumer<PartitionId, AdmissionControl.State> admission) {
    this.self = self;
    this.own = own;
    this.admission = admission;
  }

  /**
   * Compares once.
   *
   * @param others the replicas of a partition on the other nodes that answer
   */
  void look(Function<PartitionId, Map<PeerId, ReplicaStatus>> others) {
    List<ReplicaStatus> replicas = own.get();
    differences.removeIf(difference -> replicas.stream().noneMatch(difference::mayLast));
    for (ReplicaStatus replica : replicas) {
      Map<PeerId, ReplicaStatus> answering = new HashMap<>(others.apply(replica.partition()));
      answering.forEach((peer, other) -> compare(replica, peer, other));
      answering.put(self, replica);
      if (replica.role() == Role.LEADER) {
        settle(replica.partition(), state(replica.voters(), answering));
      } else {
        full.remove(replica.partition());
        fullOfRecords.remove(replica.partition());
      }
    }
  }

  private static AdmissionControl.State state(
      List<String> voters, Map<PeerId, ReplicaStatus> answering) {
    if (!hasRoom(voters, answering)) {
      return AdmissionControl.State.DISK_FULL;
    }
    // One is enough: a follower must store what is committed, and reading frees nothing.
    boolean segmentsAreFull = answering.values().stream().anyMatch(ReplicaStatus::segmentsAreFull);
    if (!hasMemory(answering.values())) {
      return segmentsAreFull
          ? AdmissionControl.State.MEMORY_AND_SEGMENTS_FULL
          : AdmissionControl.State.MEMORY_FULL;
    }
    return segmentsAreFull ? AdmissionControl.State.SEGMENTS_FULL : AdmissionControl.State.OPEN;
  }

  /** Partitions here whose replica was last seen to differ from another one. */
  int differing() {
    return (int) differences.stream().map(Difference::partition).distinct().count();
  }

  /**
   * False when the disks that are nearly full, were they full, would take the majority away: then
   * nobody could delete anything either.
   */
  static boolean hasRoom(List<String> voters, Map<PeerId, ReplicaStatus> answering) {
    int low = 0;
    int fine = 0;
    for (String voter : voters) {
      ReplicaStatus replica = answering.get(new PeerId(voter));
      if (replica != null && replica.diskIsLow()) {
        low++;
      } else if (replica != null) {
        fine++;
      }
    }
    return low == 0 || 2 * fine > voters.size();
  }

  /**
   * False when the memory of any replica's node is nearly full. All replicas hold the same index,
   * and a node whose heap it outgrew could not start again.
   */
  private static boolean hasMemory(Collection<ReplicaStatus> replicas) {
    return replicas.stream().noneMatch(ReplicaStatus::memoryIsLow);
  }

  /** Told each time: the leader of a new term knows nothing yet. */
  private void settle(PartitionId partition, AdmissionControl.State state) {
    admission.accept(partition, state);
    boolean onlyRecords = state == AdmissionControl.State.SEGMENTS_FULL;
    if (onlyRecords && !partition.isCatalogue() && fullOfRecords.add(partition)) {
      LOG.warn("partition={} takes no stream records: {}", partition, state.cause());
    } else if (state == AdmissionControl.State.OPEN && fullOfRecords.remove(partition)) {
      LOG.info("partition={} takes stream records again", partition);
    }
    boolean takesMessages = onlyRecords || state == AdmissionControl.State.OPEN;
    if (!takesMessages && full.add(partition)) {
      LOG.error("partition={} takes no messages: {}", partition, state.cause());
    } else if (takesMessages && full.remove(partition)) {
      LOG.info("partition={} takes messages again", partition);
    }
  }

  /** Only replicas that have applied the same entries can be compared; busy ones seldom have. */
  private void compare(ReplicaStatus here, PeerId peer, ReplicaStatus there) {
    if (!areComparable(here, there)) {
      return;
    }
    Difference difference = new Difference(here.partition(), peer);
    if (here.hash() == there.hash()) {
      differences.remove(difference);
    } else if (differences.add(difference)) {
      LOG.error(
          "partition={} differs from the replica of {} after entry {}",
          here.partition(),
          peer.text(),
          here.appliedIndex());
    }
  }

  static boolean areComparable(ReplicaStatus here, ReplicaStatus there) {
    return here.partition().equals(there.partition())
        && isOpen(here)
        && isOpen(there)
        && here.appliedIndex() == there.appliedIndex();
  }

  private static boolean isOpen(ReplicaStatus replica) {
    return replica.appliedIndex() > 0
        && switch (replica.role()) {
          case LEADER, CANDIDATE, FOLLOWER, LISTENER -> true;
          case STOPPED, HEALING -> false;
        };
  }
}
