package io.tern.node.partition;

import io.tern.node.peers.PeerClient;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import io.tern.state.catalogue.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Whom to ask for a partition. Of one that has a replica here, replication knows the leader; of
 * others it is whoever answered last, or one replica after the other: each names the leader. Asked
 * by {@link PartitionRouter}.
 */
public final class LeaderCache {
  private final String self;
  private final Function<PartitionId, Optional<String>> replicated;
  private final Function<PartitionId, Placement> placements;
  private final PeerClient peers;
  private final Map<PartitionId, String> answered = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();

  /**
   * @param self this node, which is never asked: what it leads it knows
   * @param replicated the leader as this node's replica knows it; an empty text where there is a
   *     replica that knows none, nothing where no replica is open
   */
  public LeaderCache(
      String self,
      Function<PartitionId, Optional<String>> replicated,
      Function<PartitionId, Placement> placements,
      PeerClient peers) {
    this.self = self;
    this.replicated = replicated;
    this.placements = placements;
    this.peers = peers;
  }

  /** The node that probably leads the partition, or knows who does. */
  public Optional<String> ask(PartitionId partition) {
    Optional<String> known = replicated.apply(partition);
    if (known.isPresent() && !known.get().isEmpty()) {
      return known;
    }
    return known.isPresent() && !isMoving(partition)
        ? Optional.empty()
        : Optional.ofNullable(answered.get(partition)).or(() -> anyReplica(partition));
  }

  /**
   * A replica that is being added was not told yet who leads, one that is removed is told no more.
   */
  private boolean isMoving(PartitionId partition) {
    return placements.apply(partition).isMoving(new PeerId(self));
  }

  private Optional<String> anyReplica(PartitionId partition) {
    Placement placement = placements.apply(partition);
    List<String> replicas =
        placement.replicas().isEmpty()
            ? List.copyOf(peers.known())
            : placement.replicas().stream().map(PeerId::text).toList();
    return replicas.isEmpty()
        ? Optional.empty()
        : Optional.of(replicas.get(Math.floorMod(turn.getAndIncrement(), replicas.size())));
  }

  /**
   * That node led the partition a moment ago. This node itself is not remembered: once its replica
   * is gone, nobody would take the name back.
   */
  void answered(PartitionId partition, String node) {
    if (!node.equals(self) && !node.equals(answered.get(partition))) {
      answered.put(partition, node);
    }
  }

  /** That node does not lead the partition any more. */
  void refused(PartitionId partition, String node) {
    answered.remove(partition, node);
  }
}
