package io.tern.node.topics;

import io.tern.node.partition.Cargo;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.QueueDuty;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Published messages for the queues of other partitions, as the courier carries them: with their
 * bodies.
 */
final class FanOutCargo implements Cargo {
  /** More than an encoded target takes. */
  static final long TARGET_BYTES = 128;

  private final LeaderTerm term;

  /**
   * For each destination, the number from which all crossings are known to name bodies of this
   * partition.
   */
  private final Map<PartitionId, Long> ownFrom = new ConcurrentHashMap<>();

  FanOutCargo(LeaderTerm term) {
    this.term = term;
  }

  /** A replayed message brings a body of its own, which is in its row and not in memory. */
  void appended(Change.OutboxAppended appended) {
    if (appended.crossing() instanceof TopicCrossing.CarriedFanOut) {
      ownFrom.put(appended.destination(), appended.number() + 1);
    } else {
      ownFrom.putIfAbsent(appended.destination(), appended.number());
    }
  }

  @Override
  public boolean mayGather() {
    return true;
  }

  @Override
  public Optional<Whole> recall(PartitionId destination, OutboxEntry entry) {
    TopicCrossing.FanOut fanOut = (TopicCrossing.FanOut) entry.crossing();
    return entry.number() < ownFrom.getOrDefault(destination, Long.MAX_VALUE)
        ? Optional.empty()
        : QueueDuty.of(term)
            .recentBody(fanOut.topic(), fanOut.body())
            .map(body -> whole(fanOut, body));
  }

  @Override
  public boolean owns(Crossing crossing) {
    return crossing instanceof TopicCrossing.FanOut;
  }

  @Override
  public Optional<Whole> read(PartitionId destination, OutboxEntry entry) {
    TopicCrossing.FanOut fanOut = (TopicCrossing.FanOut) entry.crossing();
    return term.rows()
        .fanOutBody(destination, entry.number(), fanOut)
        .map(body -> whole(fanOut, body));
  }

  private static Whole whole(TopicCrossing.FanOut fanOut, Bytes body) {
    return new Whole(
        new TopicCrossing.CarriedFanOut(fanOut, body),
        body.size() + TARGET_BYTES * fanOut.targets().size());
  }
}
