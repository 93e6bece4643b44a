package io.tern.state.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.state.Delivery;
import io.tern.state.HeldBytes;
import io.tern.state.RuleSet;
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
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The receives of the last minutes that named an attempt ID, of one FIFO queue. */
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
  private long lastNumber;

  ReceiveAttempts(IndexCache cache, long queue) {
    this.space = new RowSpace(cache, queue, 'a');
    this.byNumber = new PagedMap<>(space, FORMAT, IndexLimits.PAGE_ATTEMPTS);
  }

  void load(List<Attempt> image) {
    for (Attempt attempt : image) {
      put(attempt);
      space.cache().trim();
    }
  }

  /** One that is older than five minutes may be missed. */
  @Nullable Attempt find(String attemptId) {
    long number = numberOf(attemptId);
    return number == 0 ? null : byNumber.get(number);
  }

  /** Remembers a receive, and forgets the oldest ones if they have expired or are too many. */
  public void remember(Attempt attempt, RuleSet rules) {
    put(attempt);
    while (byNumber.size() > rules.mostReceiveAttempts()) {
      byNumber.remove(byNumber.firstKey());
    }
    var _ = forgetExpired(attempt.atMillis(), IndexLimits.PAGE_ENTRIES);
  }

  private void put(Attempt attempt) {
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

  /**
   * Forgets expired attempts, from the front only. A limit on their number then evicts the same
   * valid attempts on every replica, whether or not it has called this.
   *
   * @return how many it forgot
   */
  public int forgetExpired(long nowMillis, int most) {
    int forgotten = 0;
    for (; forgotten < most && firstExpiryMillis() <= nowMillis; forgotten++) {
      byNumber.remove(byNumber.firstKey());
    }
    return forgotten;
  }

  /** Somewhat after the first attempt expires, so that one tick forgets many. */
  public long nextForgettingMillis() {
    return byNumber.isEmpty() ? TimeHeap.NEVER : firstExpiryMillis() + Limits.FORGETTING_MILLIS;
  }

  private long firstExpiryMillis() {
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

  void clear() {
    byNumber.clear();
    space.clear();
  }

  /** All attempts, the oldest first. */
  List<Attempt> image() {
    return byNumber.list(PagedMap.Entry::value);
  }

  void write(RowWriter out) {
    space.write(out);
    byNumber.write(out);
    out.number(lastNumber);
  }

  void read(RowReader in) {
    space.read(in);
    byNumber.read(in);
    lastNumber = in.number();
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
