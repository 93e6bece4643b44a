package io.tern.state.index;

import io.tern.state.Listing;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map of any size: a B+ tree whose pages are rows. It needs no iterator of the storage, so
 * deleted rows never slow it down. A page is deleted when it is empty. Values must be immutable.
 */
public final class PagedMap<V> {
  /** Entries are ordered by key and then by subkey, which is 0 if the format has none. */
  public record Entry<V>(long key, long subkey, V value) {}

  private final RowSpace space;
  private final PageFormat<V> format;
  private final int leafEntries;
  private @Nullable Long root;
  private long size;

  /** Null if it is not known. Queues ask for it after every change. */
  private @Nullable Entry<V> first;

  public PagedMap(RowSpace space, PageFormat<V> format) {
    this(space, format, Integer.MAX_VALUE);
  }

  /** For large values, where each change of a full-sized leaf would rewrite too much. */
  public PagedMap(RowSpace space, PageFormat<V> format, int leafEntries) {
    this.leafEntries = leafEntries;
    this.space = space;
    this.format = format;
  }

  public long size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Of a map that is not empty. */
  public Entry<V> first() {
    if (first == null) {
      first = ceiling(Long.MIN_VALUE);
      if (first == null) {
        throw new NoSuchElementException();
      }
    }
    return first;
  }

  /** {@link Long#MAX_VALUE} if the map is empty. */
  public long firstKey() {
    return isEmpty() ? Long.MAX_VALUE : first().key();
  }

  public @Nullable V get(long key) {
    return get(key, 0);
  }

  public @Nullable V get(long key, long subkey) {
    Page<V> leaf = leafFrom(key, subkey);
    if (leaf == null) {
      return null;
    }
    int at = leaf.ceiling(key, subkey);
    return leaf.hasAt(at, key, subkey) ? leaf.value(at) : null;
  }

  /** The first entry whose key is not lower. */
  public @Nullable Entry<V> ceiling(long key) {
    return ceiling(key, lowestSubkey());
  }

  /** The first entry with that key whose subkey is not lower. */
  public @Nullable Entry<V> firstOf(long key, long subkey) {
    Entry<V> found = ceiling(key, subkey);
    return found != null && found.key() == key ? found : null;
  }

  private @Nullable Entry<V> ceiling(long key, long subkey) {
    Page<V> leaf = leafFrom(key, subkey);
    return leaf == null ? null : entry(leaf, leaf.ceiling(key, subkey));
  }

  /** The entries from that key on. The map must not change meanwhile. */
  public Iterator<Entry<V>> from(long key) {
    return new Cursor(key);
  }

  /** The entries up to that key, which are read one by one. The map must not change meanwhile. */
  public Stream<Entry<V>> upTo(long key) {
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(from(Long.MIN_VALUE), Spliterator.ORDERED), false)
        .takeWhile(entry -> entry.key() <= key);
  }

  /** A view of all entries, for an image. */
  public <E> List<E> list(Function<Entry<V>, E> element) {
    return new Listing<>(Math.toIntExact(size), () -> upTo(Long.MAX_VALUE).map(element).iterator());
  }

  public void put(long key, V value) {
    put(key, 0, value);
  }

  public void put(long key, long subkey, V value) {
    forgetFirst(key);
    Page<V> top = root == null ? newRoot(/* isLeaf= */ true) : page(root);
    Page<V> right = insert(top, key, subkey, value, /* isLast= */ true);
    if (right != null) {
      Page<V> parent = newRoot(/* isLeaf= */ false);
      parent.insert(0, top.key(0), top.subkey(0), top.number());
      parent.insert(1, right.key(0), right.subkey(0), right.number());
      space.changed(parent);
    }
  }

  public void remove(long key) {
    remove(key, 0);
  }

  /** Does nothing if there is no such entry. */
  public void remove(long key, long subkey) {
    if (root == null) {
      return;
    }
    forgetFirst(key);
    Page<V> top = page(root);
    delete(top, key, subkey);
    while (!top.isLeaf() && top.size() == 1) {
      space.remove(top);
      top = page(top.child(0));
    }
    root = isEmpty() ? null : top.number();
  }

  /** Its work grows with the number of entries removed. */
  public void removeUpTo(long key) {
    while (!isEmpty() && firstKey() <= key) {
      remove(first().key(), first().subkey());
    }
  }

  /** Goes with {@link RowSpace#clear}, which deletes the pages. */
  public void clear() {
    root = null;
    first = null;
    size = 0;
  }

  /** Writes what is needed to find its pages again. */
  public void write(RowWriter out) {
    out.number(size);
    if (root != null) {
      out.number(root);
    }
  }

  public void read(RowReader in) {
    size = in.number();
    root = isEmpty() ? null : in.number();
  }

  /** Writes all entries, for an image that needs no rows. */
  public void writeEntries(RowWriter out) {
    out.number(size);
    upTo(Long.MAX_VALUE)
        .forEach(entry -> {
          out.number(entry.key());
          out.number(entry.subkey());
          format.encoder().accept(entry.value(), out);
        });
  }

  public void readEntries(RowReader in) {
    for (long left = in.number(); left > 0; left--) {
      long key = in.number();
      put(key, in.number(), format.decoder().read(key, in));
    }
  }

  private void forgetFirst(long changedKey) {
    if (first != null && changedKey <= first.key()) {
      first = null;
    }
  }

  private Page<V> page(Long number) {
    return space.page(number, format);
  }

  private long lowestSubkey() {
    return format.keyNumbers() == 1 ? 0 : Long.MIN_VALUE;
  }

  private Entry<V> entry(Page<V> leaf, int at) {
    return new Entry<>(leaf.key(at), leaf.subkey(at), leaf.value(at));
  }

  /** The leaf with the first entry that is not lower. */
  private @Nullable Page<V> leafFrom(long key, long subkey) {
    return root == null ? null : descend(page(root), key, subkey);
  }

  private @Nullable Page<V> descend(Page<V> page, long key, long subkey) {
    if (page.isLeaf()) {
      return page.isLower(page.size() - 1, key, subkey) ? null : page;
    }
    Page<V> found = null;
    for (int child = page.childFor(key, subkey); found == null && child < page.size(); child++) {
      found = descend(page(page.child(child)), key, subkey);
    }
    return found;
  }

  private Page<V> newRoot(boolean isLeaf) {
    Page<V> page = new Page<>(space, format, isLeaf);
    space.add(page);
    root = page.number();
    return page;
  }

  /** Returns the page's new neighbour if it had to be split. */
  private @Nullable Page<V> insert(Page<V> page, long key, long subkey, V value, boolean isLast) {
    int at;
    if (page.isLeaf()) {
      at = page.ceiling(key, subkey);
      if (page.hasAt(at, key, subkey)) {
        page.replace(at, value);
      } else {
        page.insert(at, key, subkey, value);
        size++;
      }
    } else {
      at = page.childFor(key, subkey) + 1;
      Page<V> child =
          insert(page(page.child(at - 1)), key, subkey, value, isLast && at == page.size());
      if (child == null) {
        return null;
      }
      page.insert(at, child.key(0), child.subkey(0), child.number());
    }
    Page<V> right = null;
    if (page.size() > space.cache().pageEntries() || (page.isLeaf() && page.size() > leafEntries)) {
      // Most keys arrive in order, and then leave full pages behind.
      right = page.split(isLast && at == page.size() - 1 ? at : page.size() / 2);
      space.add(right);
    }
    space.changed(page);
    return right;
  }

  private void delete(Page<V> page, long key, long subkey) {
    int at = page.isLeaf() ? page.ceiling(key, subkey) : page.childFor(key, subkey);
    if (!page.isLeaf()) {
      Page<V> child = page(page.child(at));
      delete(child, key, subkey);
      if (child.size() > 0) {
        return;
      }
    } else if (page.hasAt(at, key, subkey)) {
      size--;
    } else {
      return;
    }
    page.remove(at);
    if (page.size() == 0) {
      space.remove(page);
    } else {
      space.changed(page);
    }
  }

  /** Walks through a leaf, and finds the next one from the root. */
  private final class Cursor implements Iterator<Entry<V>> {
    private @Nullable Page<V> leaf;
    private int at;

    Cursor(long key) {
      seek(key, lowestSubkey());
    }

    @Override
    public boolean hasNext() {
      if (leaf != null && at == leaf.size()) {
        seek(leaf.key(at - 1), leaf.subkey(at - 1) + 1);
      }
      return leaf != null;
    }

    @Override
    public Entry<V> next() {
      if (!hasNext() || leaf == null) {
        throw new NoSuchElementException();
      }
      return entry(leaf, at++);
    }

    private void seek(long key, long subkey) {
      leaf = leafFrom(key, subkey);
      at = leaf == null ? 0 : leaf.ceiling(key, subkey);
    }
  }
}
