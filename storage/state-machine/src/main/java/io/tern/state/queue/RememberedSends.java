package io.tern.state.queue;

import io.tern.state.MessageId;
import io.tern.state.RuleSet;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.RememberedSend;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sends of the last minutes of one FIFO queue or topic. */
public final class RememberedSends {
  private static final int SEND_BYTES = 88;
  private static final PageFormat<RememberedSend> FORMAT =
      new PageFormat<>(1, null, RememberedSends::encode, RememberedSends::decode, _ -> SEND_BYTES);

  private final RowSpace space;
  private final PagedMap<RememberedSend> byNumber;

  /** Sends up to this number are from before steps were bounded, and count towards no step. */
  private long lastUnbounded;

  public RememberedSends(IndexCache cache, long owner) {
    this.space = new RowSpace(cache, owner, 's');
    this.byNumber = new PagedMap<>(space, FORMAT);
  }

  public int size() {
    return Math.toIntExact(byNumber.size());
  }

  /** The newest send with that key, or null. One that is older than five minutes may be missed. */
  public @Nullable RememberedSend find(Deduplication key) {
    long number =
        byNumber.isEmpty()
            ? 0
            : space
                .cache()
                .recentKeys()
                .find(
                    space.owner(),
                    key.keyHigh(),
                    key.keyLow(),
                    byNumber.first().value().atMillis());
    // A purge leaves the keys behind, so the send itself decides.
    RememberedSend send = number == 0 ? null : byNumber.get(number);
    return send != null
            && send.deduplication().keyHigh() == key.keyHigh()
            && send.deduplication().keyLow() == key.keyLow()
        ? send
        : null;
  }

  /** Remembers a send of the present entry. */
  public void add(RememberedSend send, RuleSet rules) {
    if (!rules.hasBoundedSteps()) {
      lastUnbounded = send.number();
    }
    put(send);
  }

  private void put(RememberedSend send) {
    Deduplication key = send.deduplication();
    space.cache().recentKeys().put(space.owner(), key.keyHigh(), key.keyLow(), send.number());
    byNumber.put(send.number(), send);
  }

  /** Queue time when some should be forgotten, or {@link TimeHeap#NEVER}. */
  public long nextForgettingMillis() {
    return byNumber.isEmpty()
        ? TimeHeap.NEVER
        : byNumber.first().value().atMillis()
            + Limits.DEDUPLICATION_MILLIS
            + Limits.FORGETTING_MILLIS;
  }

  /** The number up to which one step can forget sends; 0 if none is old enough. */
  public long forgettableUpTo(long nowMillis) {
    long beforeMillis = nowMillis - Limits.DEDUPLICATION_MILLIS;
    long upTo = 0;
    int counted = 0;
    Iterator<PagedMap.Entry<RememberedSend>> sends = byNumber.from(0);
    while (counted < IndexLimits.STEP_SENDS && sends.hasNext()) {
      RememberedSend send = sends.next().value();
      if (send.atMillis() >= beforeMillis) {
        break;
      }
      upTo = send.number();
      counted += upTo > lastUnbounded ? 1 : 0;
      space.cache().trim();
    }
    return upTo;
  }

  public void forgetUpTo(long number) {
    byNumber.removeUpTo(number);
    lastUnbounded = lastUnbounded > number ? lastUnbounded : 0;
  }

  public void clear() {
    byNumber.clear();
    space.clear();
    lastUnbounded = 0;
  }

  public long lastUnbounded() {
    return lastUnbounded;
  }

  /** All sends, the oldest first. */
  public List<RememberedSend> image() {
    return byNumber.list(PagedMap.Entry::value);
  }

  /** Adds the sends that an image lists. They are older than those that the rows have already. */
  public void load(List<RememberedSend> listed, long lastUnbounded) {
    this.lastUnbounded = lastUnbounded;
    long firstInRows = byNumber.firstKey();
    for (RememberedSend send : listed) {
      RememberedSend sameKey = firstInRows == Long.MAX_VALUE ? null : find(send.deduplication());
      if (sameKey != null && sameKey.number() >= firstInRows) {
        byNumber.put(send.number(), send);
      } else {
        put(send);
      }
      this.lastUnbounded = send.number();
      space.cache().trim();
    }
  }

  public void write(RowWriter out) {
    space.write(out);
    byNumber.write(out);
  }

  public void read(RowReader in) {
    space.read(in);
    byNumber.read(in);
  }

  private static void encode(RememberedSend send, RowWriter out) {
    Deduplication key = send.deduplication();
    out.number(key.keyHigh());
    out.number(key.keyLow());
    out.number(key.id().high());
    out.number(key.id().low());
    out.number(send.atMillis());
  }

  private static RememberedSend decode(long number, RowReader in) {
    return new RememberedSend(
        number,
        new Deduplication(in.number(), in.number(), new MessageId(in.number(), in.number())),
        in.number());
  }
}
