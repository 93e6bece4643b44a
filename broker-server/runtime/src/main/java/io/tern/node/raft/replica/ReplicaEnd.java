package io.tern.node.raft.replica;

import io.tern.node.config.WallClock;
import io.tern.state.PartitionId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether Ratis closed a replica while the node runs, and when it may be opened again. Ratis does
 * not say why it closes one: the others may have removed this node while it was away. For {@link
 * Replica}.
 */
public final class ReplicaEnd {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaEnd.class);

  /** One that is closed again and again has its files read once in this time. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final PartitionId partition;
  private final WallClock clock;
  private final long openedNanos;
  private volatile boolean ended;
  private volatile boolean unexpected;

  ReplicaEnd(PartitionId partition, WallClock clock) {
    this.partition = partition;
    this.clock = clock;
    this.openedNanos = clock.monotonicNanos();
  }

  /**
   * Only the files are there.
   *
   * @param surprise what happened, if nobody wanted it
   */
  void ended(@Nullable String surprise) {
    if (surprise != null && !unexpected) {
      unexpected = true;
      LOG.warn(
          "{} {}: this node may have been removed from it; the replica is being reopened",
          surprise,
          partition.number());
    }
    ended = true;
  }

  /** It ended, and may be opened again. */
  public boolean isOver() {
    return ended && (!unexpected || clock.monotonicNanos() - openedNanos >= PAUSE_NANOS);
  }
}
