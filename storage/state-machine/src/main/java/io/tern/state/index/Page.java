package io.tern.state.index;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link PagedMap}. A leaf has entries. An inner page has the numbers of its
 * children, each with a lower bound of its keys, which is ignored for the first.
 */
final class Page<V> extends CachedRow {
  private static final int LEAST_CAPACITY = 4;
  private static final int OBJECT_BYTES = 80;
  private static final int CHILD_BYTES = 16;

  private final PageFormat<V> format;
  private final boolean isLeaf;
  private long[] keys;

  /** Null in the leaves of a set. */
  private Object @Nullable [] values;

  private int size;
  private long valueBytes;

  Page(RowSpace space, PageFormat<V> format, boolean isLeaf) {
    this(space, space.nextPage(), format, isLeaf);
  }

  private Page(RowSpace space, Long number, PageFormat<V> format, boolean isLeaf) {
    super(space, number);
    this.format = format;
    this.isLeaf = isLeaf;
    this.keys = new long[LEAST_CAPACITY * format.keyNumbers()];
    this.values = isLeaf && format.constant() != null ? null : new Object[LEAST_CAPACITY];
  }

  static <V> Page<V> read(RowSpace space, Long number, PageFormat<V> format, RowReader in) {
    Page<V> page = new Page<>(space, number, format, in.flag());
    long key = 0;
    long subkey = 0;
    for (int left = in.count(); left > 0; left--) {
      key += in.number();
      subkey += format.keyNumbers() == 1 ? 0 : in.number();
      page.insert(
          page.size,
          key,
          subkey,
          page.isLeaf ? format.decoder().read(key, in) : Long.valueOf(in.number()));
    }
    return page;
  }

  @Override
  protected void write(RowWriter out) {
    out.flag(isLeaf);
    out.number(size);
    int width = format.keyNumbers();
    for (int i = 0; i < size; i++) {
      for (int at = i * width; at < (i + 1) * width; at++) {
        out.number(keys[at] - (i == 0 ? 0 : keys[at - width]));
      }
      if (isLeaf) {
        format.encoder().accept(value(i), out);
      } else {
        out.number(child(i));
      }
    }
  }

  /** It allows for some unused capacity. */
  @Override
  protected long heapBytes() {
    return OBJECT_BYTES + valueBytes + size * (9L * format.keyNumbers() + (values == null ? 0 : 5));
  }

  Long number() {
    return (Long) key;
  }

  boolean isLeaf() {
    return isLeaf;
  }

  int size() {
    return size;
  }

  long key(int at) {
    return keys[at * format.keyNumbers()];
  }

  long subkey(int at) {
    return format.keyNumbers() == 1 ? 0 : keys[2 * at + 1];
  }

  @SuppressWarnings("unchecked") // Only its map inserts values into a leaf.
  V value(int at) {
    return (V) content(at);
  }

  Long child(int at) {
    return (Long) content(at);
  }

  /** The position of the first entry that is not lower; its size if there is none. */
  int ceiling(long key, long subkey) {
    int low = isLeaf ? 0 : 1;
    for (int high = size; low < high; ) {
      int middle = (low + high) >>> 1;
      if (isLower(middle, key, subkey)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  boolean isLower(int at, long key, long subkey) {
    long own = key(at);
    return own < key || (own == key && subkey(at) < subkey);
  }

  boolean hasAt(int at, long key, long subkey) {
    return at < size && key(at) == key && subkey(at) == subkey;
  }

  /** The position of the child in which the key belongs. */
  int childFor(long key, long subkey) {
    int at = ceiling(key, subkey);
    return hasAt(at, key, subkey) ? at : at - 1;
  }

  void insert(int at, long key, long subkey, Object content) {
    if (size == capacity()) {
      resize(2 * size);
    }
    move(at, at + 1);
    keys[at * format.keyNumbers()] = key;
    if (format.keyNumbers() > 1) {
      keys[2 * at + 1] = subkey;
    }
    setContent(at, content);
  }

  void replace(int at, V value) {
    valueBytes -= bytesAt(at);
    setContent(at, value);
  }

  void remove(int at) {
    valueBytes -= bytesAt(at);
    move(at + 1, at);
    if (values != null) {
      Arrays.fill(values, size, size + 1, null);
    }
    if (size < capacity() / 4 && capacity() > 4 * LEAST_CAPACITY) {
      resize(capacity() / 2);
    }
  }

  /** Moves the entries from that position on to a new page. */
  Page<V> split(int from) {
    Page<V> right = new Page<>(space, format, isLeaf);
    for (int at = from; at < size; at++) {
      right.insert(right.size, key(at), subkey(at), content(at));
    }
    valueBytes -= right.valueBytes;
    size = from;
    resize(from);
    return right;
  }

  private Object content(int at) {
    return values == null ? Objects.requireNonNull(format.constant()) : values[at];
  }

  private void setContent(int at, Object content) {
    if (values != null) {
      values[at] = content;
    }
    valueBytes += bytesAt(at);
  }

  private long bytesAt(int at) {
    return isLeaf ? format.heapBytes().applyAsLong(value(at)) : CHILD_BYTES;
  }

  /** Shifts all entries from one position on to another. */
  private void move(int from, int to) {
    int width = format.keyNumbers();
    System.arraycopy(keys, from * width, keys, to * width, (size - from) * width);
    if (values != null) {
      System.arraycopy(values, from, values, to, size - from);
    }
    size += to - from;
  }

  private int capacity() {
    return keys.length / format.keyNumbers();
  }

  private void resize(int capacity) {
    keys = Arrays.copyOf(keys, capacity * format.keyNumbers());
    values = values == null ? null : Arrays.copyOf(values, capacity);
  }
}
