package io.tern.state.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.state.Delivery;
import io.tern.state.HeldBytes;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.Attempt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the receives of the last minutes gave out that named an attempt id; of one FIFO queue. Those
 * from before level 30 stay in the heap until they are forgotten.
 */
public final class ReceiveAttempts {
  private static final PageFormat<Attempt> FORMAT =
      new PageFormat<>(
          1,
          null,
          ReceiveAttempts::encode,
          ReceiveAttempts::decode,
          attempt -> 64 + HeldBytes.of(attempt.attemptId()) + 36L * attempt.deliveries().size());

  private final RowSpace space;
  private final PagedMap<Attempt> byNumber;
  private SequencedMap<String, Attempt> older = new LinkedHashMap<>();
  private long lastNumber;

  ReceiveAttempts(IndexCache cache, long queue) {
    this.space = RowSpace.pinned(cache, queue, 'a');
    this.byNumber = new PagedMap<>(space, FORMAT, IndexLimits.PAGE_ATTEMPTS);
  }

  void load(List<Attempt> image) {
    for (Attempt attempt : image) {
      older.putLast(attempt.attemptId(), attempt);
    }
  }

  /** One that is older than five minutes may be missed. */
  @Nullable Attempt find(String attemptId) {
    long number = numberOf(attemptId);
    return number == 0 ? older.get(attemptId) : byNumber.get(number);
  }

  /** Remembers a receive; what is too old, or too much for the heap, is forgotten. */
  public void remember(Attempt attempt) {
    older.remove(attempt.attemptId());
    if (space.isPinned()) {
      older.putLast(attempt.attemptId(), attempt);
      while (older.size() > Limits.RECEIVE_ATTEMPTS) {
        older.pollFirstEntry();
      }
    } else {
      long repeated = numberOf(attempt.attemptId());
      if (repeated != 0) {
        byNumber.remove(repeated);
      }
      byNumber.put(++lastNumber, attempt);
      UUID key = keyOf(attempt.attemptId());
      space
          .cache()
          .recentKeys()
          .put(keyOwner(), key.getMostSignificantBits(), key.getLeastSignificantBits(), lastNumber);
    }
    var _ = forgetExpired(attempt.atMillis(), IndexLimits.PAGE_ENTRIES);
  }

  /**
   * Forgets expired attempts, from the front only. The limit on their number then evicts the same
   * valid attempts on every replica, whether or not it has called this.
   *
   * @param most of those in rows
   * @return how many of these it forgot
   */
  public int forgetExpired(long nowMillis, int most) {
    while (olderExpiryMillis() <= nowMillis) {
      older.pollFirstEntry();
    }
    if (older.isEmpty()) {
      // A hash table never shrinks by itself.
      older = new LinkedHashMap<>();
    }
    int forgotten = 0;
    for (; forgotten < most && storedExpiryMillis() <= nowMillis; forgotten++) {
      byNumber.remove(byNumber.firstKey());
    }
    return forgotten;
  }

  /** Somewhat after the first attempt expires, so that one tick forgets many. */
  public long nextForgettingMillis() {
    long expiryMillis = Math.min(olderExpiryMillis(), storedExpiryMillis());
    return expiryMillis == TimeHeap.NEVER ? expiryMillis : expiryMillis + Limits.FORGETTING_MILLIS;
  }

  private long olderExpiryMillis() {
    return older.isEmpty()
        ? TimeHeap.NEVER
        : older.firstEntry().getValue().atMillis() + Limits.ATTEMPT_MILLIS;
  }

  private long storedExpiryMillis() {
    return byNumber.isEmpty()
        ? TimeHeap.NEVER
        : byNumber.first().value().atMillis() + Limits.ATTEMPT_MILLIS;
  }

  /** 0 if it is not in the rows. A purge leaves the keys behind, so the attempt itself decides. */
  private long numberOf(String attemptId) {
    if (byNumber.isEmpty()) {
      return 0;
    }
    UUID key = keyOf(attemptId);
    long number =
        space
            .cache()
            .recentKeys()
            .find(
                keyOwner(),
                key.getMostSignificantBits(),
                key.getLeastSignificantBits(),
                byNumber.first().value().atMillis());
    Attempt attempt = number == 0 ? null : byNumber.get(number);
    return attempt != null && attempt.attemptId().equals(attemptId) ? number : 0;
  }

  private static UUID keyOf(String attemptId) {
    return UUID.nameUUIDFromBytes(attemptId.getBytes(UTF_8));
  }

  /** The queue's own number is the owner of its deduplication keys. */
  private long keyOwner() {
    return ~space.owner();
  }

  long heldBytes() {
    return (long) older.size() * HeldBytes.ATTEMPT;
  }

  void clear() {
    older = new LinkedHashMap<>();
    byNumber.clear();
    space.clear();
  }

  /** The oldest first; without those in rows unless it is to be complete. */
  List<Attempt> image(boolean isComplete) {
    return Stream.concat(
            older.values().stream(),
            isComplete ? byNumber.upTo(Long.MAX_VALUE).map(PagedMap.Entry::value) : Stream.of())
        .toList();
  }

  void write(RowWriter out) {
    if (!space.isPinned()) {
      space.write(out);
      byNumber.write(out);
      out.number(lastNumber);
    }
  }

  void read(RowReader in) {
    if (!space.isPinned()) {
      space.read(in);
      byNumber.read(in);
      lastNumber = in.number();
    }
  }

  private static void encode(Attempt attempt, RowWriter out) {
    out.text(attempt.attemptId());
    out.number(attempt.atMillis());
    out.number(attempt.untilMillis());
    out.number(attempt.deliveries().size());
    for (Delivery delivery : attempt.deliveries()) {
      out.number(delivery.number());
      out.number(delivery.receiveCount());
      out.number(delivery.firstReceivedMillis());
    }
  }

  private static Attempt decode(long number, RowReader in) {
    return new Attempt(in.text(), in.number(), in.number(), deliveries(in));
  }

  private static List<Delivery> deliveries(RowReader in) {
    List<Delivery> deliveries = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      deliveries.add(new Delivery(in.number(), in.count(), in.number()));
    }
    return List.copyOf(deliveries);
  }
}
