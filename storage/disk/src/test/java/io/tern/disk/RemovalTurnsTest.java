package io.tern.disk;

import static io.tern.disk.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.PartitionImage;
import io.tern.state.QueueId;
import io.tern.state.index.IndexCache;
import io.tern.state.limits.IndexLimits;
import io.tern.state.sizes.MessageSizes;
import io.tern.state.topic.TopicsState;
import org.junit.jupiter.api.Test;

/** A queue's expired messages stop counting for its maximum size, whatever other queues remove. */
class RemovalTurnsTest {
  private static final int LARGE = 3 * IndexLimits.STEP_MESSAGES;

  private final IndexCache cache = IndexCache.inMemory();
  private final MessageSizes sizes =
      new MessageSizes(
          cache, Bytes.EMPTY, new TopicsState(cache, PartitionImage.EMPTY.topics(), _ -> 0));

  @Test
  void aSmallExpiryWaitsNeitherForPurgesNorForALargeExpiry() {
    for (int number = 1; number <= 20; number++) {
      sizes.evolve(new Change.QueuePurged(fill(number, LARGE), LARGE, 0));
    }
    QueueId large = fill(21, LARGE);
    sizes.evolve(new Change.MessagesExpired(large, LARGE - 1));
    QueueId small = fill(22, 11);
    sizes.evolve(new Change.MessagesExpired(small, 10));

    sizes.removeStep(_ -> {});
    assertThat(sizes.total(small).messages()).isOne();

    for (int step = 0; step < 22 * 3; step++) {
      sizes.removeStep(_ -> {});
    }
    assertThat(sizes.hasRemovals()).isFalse();
    assertThat(sizes.total(large).messages()).isOne();
  }

  private QueueId fill(long number, int messages) {
    QueueId queue = new QueueId(number);
    for (int message = 1; message <= messages; message++) {
      sizes.evolve(stored(queue, message, "a"));
    }
    return queue;
  }
}
