package io.tern.state.queue;

import io.tern.state.MessageId;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.RememberedSend;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sends of the last minutes of one FIFO queue or topic. Those from before the index had rows
 * stay in a {@link DeduplicationWindow} until they are forgotten.
 */
public final class RememberedSends {
  private static final int SEND_BYTES = 88;
  private static final PageFormat<RememberedSend> FORMAT =
      new PageFormat<>(1, null, RememberedSends::encode, RememberedSends::decode, _ -> SEND_BYTES);

  private final DeduplicationWindow older = new DeduplicationWindow();
  private final RowSpace space;
  private final PagedMap<RememberedSend> byNumber;

  public RememberedSends(IndexCache cache, long owner) {
    this.space = new RowSpace(cache, owner, 's');
    this.byNumber = new PagedMap<>(space, FORMAT);
  }

  public int size() {
    return Math.toIntExact(older.size() + byNumber.size());
  }

  public long heldBytes() {
    return older.bytes();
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
        : older.find(key);
  }

  /** Remembers a send of the present entry. */
  public void add(RememberedSend send) {
    if (!space.cache().isPaging()) {
      older.add(send);
      return;
    }
    Deduplication key = send.deduplication();
    space.cache().recentKeys().put(space.owner(), key.keyHigh(), key.keyLow(), send.number());
    byNumber.put(send.number(), send);
  }

  /** Queue time when some should be forgotten, or {@link TimeHeap#NEVER}. */
  public long nextForgettingMillis() {
    if (size() == 0) {
      return TimeHeap.NEVER;
    }
    return (older.size() > 0 ? older.oldestMillis() : byNumber.first().value().atMillis())
        + Limits.DEDUPLICATION_MILLIS
        + Limits.FORGETTING_MILLIS;
  }

  /** The number up to which one step can forget sends; 0 if none is old enough. */
  public long forgettableUpTo(long nowMillis) {
    long beforeMillis = nowMillis - Limits.DEDUPLICATION_MILLIS;
    long upTo =
        byNumber
            .upTo(Long.MAX_VALUE)
            .limit(IndexLimits.STEP_SENDS)
            .takeWhile(entry -> entry.value().atMillis() < beforeMillis)
            .mapToLong(PagedMap.Entry::key)
            .reduce(older.sentBefore(beforeMillis), Math::max);
    space.cache().trim();
    return upTo;
  }

  public void forgetUpTo(long number) {
    older.forgetUpTo(number);
    byNumber.removeUpTo(number);
  }

  public void clear() {
    older.clear();
    byNumber.clear();
    space.clear();
  }

  /** The oldest first; without those in rows unless it is to be complete. */
  public List<RememberedSend> image(boolean isComplete) {
    return isComplete && !byNumber.isEmpty()
        ? Stream.concat(
                older.image().stream(), byNumber.upTo(Long.MAX_VALUE).map(PagedMap.Entry::value))
            .toList()
        : older.image();
  }

  public void load(List<RememberedSend> image) {
    image.forEach(older::add);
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
