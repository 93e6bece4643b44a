package io.tern.state.queue;

import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.queue.QueueImage.MessageRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set of message numbers kept as intervals, so that a backlog nobody has touched costs one
 * interval however long it is.
 */
final class ReadyRanges {
  /** The key is an interval's last number, and the subkey its first. */
  private final PagedMap<Boolean> ranges;

  private long count;

  ReadyRanges(RowSpace space) {
    this.ranges = new PagedMap<>(space, PageFormat.PAIRS);
  }

  long count() {
    return count;
  }

  long intervals() {
    return ranges.size();
  }

  /** The lowest number, or {@link Long#MAX_VALUE} when there is none. */
  long first() {
    return ranges.isEmpty() ? Long.MAX_VALUE : ranges.first().subkey();
  }

  /** The last number of the first interval, or {@link Long#MAX_VALUE}. */
  long endOfFirst() {
    return ranges.firstKey();
  }

  boolean contains(long number) {
    return around(number) != null;
  }

  void add(long number) {
    PagedMap.Entry<Boolean> next = ranges.ceiling(number);
    if (next != null && next.subkey() <= number) {
      return;
    }
    PagedMap.Entry<Boolean> left = around(number - 1);
    PagedMap.Entry<Boolean> right = next != null && next.subkey() == number + 1 ? next : null;
    append(left == null ? number : left.subkey(), right == null ? number : right.key());
    drop(left);
    drop(right);
  }

  /** Adds an interval without joining it to others. An empty one is left out. */
  void append(MessageRange added) {
    append(added.first(), added.last());
  }

  private void append(long first, long last) {
    if (first <= last) {
      ranges.put(last, first, true);
      count += last - first + 1;
    }
  }

  /** Takes the number out; false when it was not in. */
  boolean remove(long number) {
    PagedMap.Entry<Boolean> range = around(number);
    if (range == null) {
      return false;
    }
    append(range.subkey(), number - 1);
    append(number + 1, range.key());
    drop(range);
    return true;
  }

  /** Takes out every number up to this one. */
  void removeUpTo(long number) {
    while (first() <= number) {
      PagedMap.Entry<Boolean> range = ranges.first();
      append(number + 1, range.key());
      drop(range);
    }
  }

  /** Writes the lowest numbers above the floor into the array and says how many, at most max. */
  int lowestAbove(long floor, int max, long[] into) {
    int found = 0;
    for (var each = ranges.from(floor + 1); found < max && each.hasNext(); ) {
      PagedMap.Entry<Boolean> range = each.next();
      for (long number = Math.max(range.subkey(), floor + 1);
          number <= range.key() && found < max;
          number++) {
        into[found++] = number;
      }
    }
    return found;
  }

  List<MessageRange> image() {
    return ranges.list(ReadyRanges::rangeOf);
  }

  void clear() {
    ranges.clear();
    count = 0;
  }

  void write(RowWriter out) {
    ranges.write(out);
    out.number(count);
  }

  void read(RowReader in) {
    ranges.read(in);
    count = in.number();
  }

  private void drop(PagedMap.@Nullable Entry<Boolean> range) {
    if (range != null) {
      ranges.remove(range.key(), range.subkey());
      count -= range.key() - range.subkey() + 1;
    }
  }

  private PagedMap.@Nullable Entry<Boolean> around(long number) {
    PagedMap.Entry<Boolean> next = ranges.ceiling(number);
    return next == null || next.subkey() > number ? null : next;
  }

  private static MessageRange rangeOf(PagedMap.Entry<Boolean> entry) {
    return new MessageRange(entry.subkey(), entry.key());
  }
}
