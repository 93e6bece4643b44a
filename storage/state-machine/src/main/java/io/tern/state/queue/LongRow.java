package io.tern.state.queue;

import java.util.Arrays;

/**
 * A row of longs that grows at its end and gives way at its beginning. It lies in blocks, so that a
 * long one needs no copy of itself to grow: beside a full heap there would be no room for one. Used
 * by {@link Numbers} and {@link DeduplicationWindow}.
 */
final class LongRow {
  private static final int BITS = 10;

  /** Longs of a block. A row that is shorter has one smaller block. */
  static final int BLOCK = 1 << BITS;

  private static final int WITHIN = BLOCK - 1;
  private static final int SMALLEST = 4;

  /** A block of so many longs is not worth making smaller. */
  private static final int SMALL = 64;

  private static final long[][] NONE = new long[0][];

  private long[][] blocks = NONE;
  private int start;
  private int size;

  int size() {
    return size;
  }

  long get(int place) {
    int at = start + place;
    return blocks[at >> BITS][at & WITHIN];
  }

  void set(int place, long value) {
    int at = start + place;
    blocks[at >> BITS][at & WITHIN] = value;
  }

  void addLast(long value) {
    if (start + size == capacity()) {
      makeRoom();
    }
    size++;
    set(size - 1, value);
  }

  void removeFirst(int count) {
    start += count;
    size -= count;
    giveBack();
  }

  void clear() {
    blocks = NONE;
    start = 0;
    size = 0;
  }

  /** What the blocks take, and the list of them. */
  long bytes() {
    return (long) capacity() * Long.BYTES + (long) blocks.length * Integer.BYTES;
  }

  private int capacity() {
    return switch (blocks.length) {
      case 0 -> 0;
      case 1 -> blocks[0].length;
      default -> blocks.length << BITS;
    };
  }

  private void makeRoom() {
    int capacity = capacity();
    if (capacity < BLOCK) {
      int roomy = size < capacity / 2 ? capacity : Math.clamp(2L * capacity, SMALLEST, BLOCK);
      long[] block = new long[roomy];

      if (size > 0) {
        System.arraycopy(blocks[0], start, block, 0, size);
      }
      blocks = new long[][] {block};
      start = 0;
      return;
    }
    blocks = Arrays.copyOf(blocks, blocks.length + 1);
    blocks[blocks.length - 1] = new long[BLOCK];
  }

  /** Gives up blocks that nothing is in, but for one at each end. */
  private void giveBack() {
    if (size == 0) {
      clear();
      return;
    }
    int first = start >> BITS;
    int last = (start + size - 1) >> BITS;
    if (first > 0 || last + 2 < blocks.length) {
      blocks = Arrays.copyOfRange(blocks, first, Math.min(blocks.length, last + 2));
      start -= first << BITS;
    }
    int capacity = capacity();
    if (capacity > SMALL && size < Math.min(BLOCK, capacity) / 8) {
      long[] block = new long[Math.clamp(2L * size, SMALLEST, BLOCK)];
      for (int i = 0; i < size; i++) {
        block[i] = get(i);
      }
      blocks = new long[][] {block};
      start = 0;
    }
  }
}
