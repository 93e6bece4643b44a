package io.tern.node.topics;

import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.OutboxPayload;
import io.tern.node.queues.QueueLeaderTask;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.crossing.Crossing;
import io.tern.state.crossing.OutboxEntry;
import io.tern.state.crossing.TopicCrossing;
import java.util.Optional;

/**
 * Published messages for the queues of other partitions, as the relay carries them: with their
 * bodies.
 */
final class FanOutPayload implements OutboxPayload {
  /** More than an encoded target takes. */
  static final long TARGET_BYTES = 128;

  private final LeaderTerm term;

  FanOutPayload(LeaderTerm term) {
    this.term = term;
  }

  @Override
  public Optional<Whole> recall(PartitionId destination, OutboxEntry entry) {
    TopicCrossing.FanOut fanOut = (TopicCrossing.FanOut) entry.crossing();
    return QueueLeaderTask.of(term)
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
