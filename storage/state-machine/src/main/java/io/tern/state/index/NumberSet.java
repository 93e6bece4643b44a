package io.tern.state.index;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Sorted numbers within another row, such as the messages of a group. Beyond a few, they move to
 * pages of their own.
 */
public final class NumberSet {
  private static final long[] NONE = {};
  private static final int OBJECT_BYTES = 24;

  private final RowSpace space;
  private long[] few = NONE;
  private @Nullable PagedMap<Boolean> many;

  public NumberSet(RowSpace space) {
    this.space = space;
  }

  public long size() {
    return many == null ? few.length : many.size();
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  /** {@link Long#MAX_VALUE} if it is empty. */
  public long first() {
    return many != null ? many.firstKey() : at(0);
  }

  /** The lowest number above that one, or {@link Long#MAX_VALUE}. */
  public long above(long number) {
    if (many == null) {
      return at(Math.abs(Arrays.binarySearch(few, number) + 1));
    }
    PagedMap.Entry<Boolean> next = many.ceiling(number + 1);
    return next == null ? Long.MAX_VALUE : next.key();
  }

  public boolean contains(long number) {
    return number < Long.MAX_VALUE && above(number - 1) == number;
  }

  public void add(long number) {
    if (many == null && few.length >= space.cache().pageEntries() / 2) {
      many = new PagedMap<>(space, PageFormat.NUMBERS);
      for (long each : few) {
        many.put(each, true);
      }
      few = NONE;
    }
    int at = -1 - Arrays.binarySearch(few, number);
    if (many != null) {
      many.put(number, true);
    } else if (at >= 0) {
      few = Arrays.copyOf(few, few.length + 1);
      System.arraycopy(few, at, few, at + 1, few.length - at - 1);
      few[at] = number;
    }
  }

  public void remove(long number) {
    int at = Arrays.binarySearch(few, number);
    if (many != null) {
      many.remove(number);
      many = many.isEmpty() ? null : many;
    } else if (at >= 0) {
      System.arraycopy(few, at + 1, few, at, few.length - at - 1);
      few = few.length == 1 ? NONE : Arrays.copyOf(few, few.length - 1);
    }
  }

  public void removeUpTo(long number) {
    while (!isEmpty() && first() <= number) {
      remove(first());
    }
  }

  /** In order. The set must not change meanwhile. */
  public LongStream stream() {
    return many == null
        ? LongStream.of(few)
        : many.upTo(Long.MAX_VALUE).mapToLong(PagedMap.Entry::key);
  }

  /** Without its pages. */
  public long heapBytes() {
    return OBJECT_BYTES * (isEmpty() ? 1L : 2L) + (long) Long.BYTES * few.length;
  }

  public void write(RowWriter out) {
    out.number(many == null ? few.length : -1);
    if (many != null) {
      many.write(out);
    }
    for (int i = 0; i < few.length; i++) {
      out.number(few[i] - (i == 0 ? 0 : few[i - 1]));
    }
  }

  /** Fills an empty set. */
  public void read(RowReader in) {
    int count = in.count();
    if (count < 0) {
      many = new PagedMap<>(space, PageFormat.NUMBERS);
      many.read(in);
    }
    few = count > 0 ? new long[count] : NONE;
    for (int i = 0; i < count; i++) {
      few[i] = in.number() + (i == 0 ? 0 : few[i - 1]);
    }
  }

  private long at(int position) {
    return position < few.length ? few[position] : Long.MAX_VALUE;
  }
}
