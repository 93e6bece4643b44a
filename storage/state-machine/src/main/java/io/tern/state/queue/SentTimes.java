package io.tern.state.queue;

import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.SentMark;
import java.util.ArrayList;
import java.util.List;

/**
 * A sparse map from message number to the time it was sent, to answer "up to which number is
 * everything older than this?". It errs to the late side only: no message is called older than it
 * is.
 *
 * <p>A mark says that all numbers up to its own were sent at its time or before. Sends of one slice
 * of time share a mark; a retention period has {@value #SLICES} slices.
 */
public final class SentTimes {
  private static final int SLICES = Limits.SENT_TIME_MARKS / 2;
  private static final long NONE = 0;

  private final RowSpace space;

  /** All marks but the newest, which every send changes. The subkey is the time. */
  private final PagedMap<Boolean> earlier;

  private long newestNumber = NONE;
  private long newestMillis;

  public SentTimes(IndexCache cache, long owner) {
    this.space = new RowSpace(cache, owner, 't');
    this.earlier = new PagedMap<>(space, PageFormat.PAIRS);
  }

  public int size() {
    return newestNumber == NONE ? 0 : Math.toIntExact(earlier.size()) + 1;
  }

  /** Notes a number above all noted before, at a time not before theirs. */
  public void sent(long number, long atMillis, long retentionMillis) {
    long slice = Math.max(1, retentionMillis / SLICES);
    if (Math.floorDiv(newestMillis, slice) != Math.floorDiv(atMillis, slice)) {
      keepNewest();
    }
    newestNumber = number;
    newestMillis = atMillis;
  }

  /** The highest number known to be sent before that time; 0 when none is. */
  public long sentBefore(long atMillis) {
    if (oldestMillis() >= atMillis) {
      return 0;
    }
    return newestMillis < atMillis
        ? newestNumber
        : earlier
            .upTo(Long.MAX_VALUE)
            .takeWhile(mark -> mark.subkey() < atMillis)
            .mapToLong(PagedMap.Entry::key)
            .reduce(0, Math::max);
  }

  /** When that number was sent at the latest; {@link Long#MAX_VALUE} of one never noted. */
  public long sentAtMillis(long number) {
    if (newestNumber == NONE || number > newestNumber) {
      return Long.MAX_VALUE;
    }
    PagedMap.Entry<Boolean> mark = earlier.ceiling(number);
    return mark == null ? newestMillis : mark.subkey();
  }

  /** The time of the oldest mark, or {@link Long#MAX_VALUE}. */
  public long oldestMillis() {
    if (newestNumber == NONE) {
      return Long.MAX_VALUE;
    }
    return earlier.isEmpty() ? newestMillis : earlier.first().subkey();
  }

  /** Drops the marks that only speak of numbers below this one, all of which are gone. */
  public void forgetBelow(long number) {
    if (newestNumber < number) {
      newestNumber = NONE;
      newestMillis = 0;
      if (earlier.size() > IndexLimits.PAGE_ENTRIES) {
        earlier.clear();
        space.clear();
      }
    }
    earlier.removeUpTo(number - 1);
  }

  public void append(SentMark mark) {
    keepNewest();
    newestNumber = mark.number();
    newestMillis = mark.retentionMillis();
  }

  /** All marks, ascending. */
  public List<SentMark> image() {
    if (newestNumber == NONE) {
      return List.of();
    }
    List<SentMark> marks =
        new ArrayList<>(earlier.list(mark -> new SentMark(mark.key(), mark.subkey())));
    marks.add(new SentMark(newestNumber, newestMillis));
    return marks;
  }

  public void write(RowWriter out) {
    space.write(out);
    earlier.write(out);
    out.number(newestNumber);
    out.number(newestMillis);
  }

  public void read(RowReader in) {
    space.read(in);
    earlier.read(in);
    newestNumber = in.number();
    newestMillis = in.number();
  }

  /** Makes room for a newer mark. */
  private void keepNewest() {
    if (size() >= Limits.SENT_TIME_MARKS) {
      thin();
    }
    if (newestNumber != NONE) {
      earlier.put(newestNumber, newestMillis, true);
    }
  }

  /** Keeps every second mark, the newest included; numbers of a dropped one take the next time. */
  private void thin() {
    List<PagedMap.Entry<Boolean>> marks = earlier.upTo(Long.MAX_VALUE).toList();
    for (int i = marks.size() - 1; i >= 0; i -= 2) {
      earlier.remove(marks.get(i).key(), marks.get(i).subkey());
    }
  }
}
