package io.tern.state.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one queue or topic that are deleted together: numbered pages, and rows with a name.
 * While all named rows are cached, a search for another reads nothing.
 */
public final class RowSpace {
  private static final byte PAGE = 0;
  private static final byte NAME = 1;
  private static final byte END = 2;

  private final IndexCache cache;
  private final long owner;
  private final byte kind;
  private @Nullable SequencedMap<Object, CachedRow> cached;
  private int mostCached;
  private long lastPage;
  private long names;
  private int cachedNames;
  private boolean mayHaveRows;

  /**
   * @param kind tells the spaces of one owner apart
   */
  public RowSpace(IndexCache cache, long owner, char kind) {
    this.cache = cache;
    this.owner = owner;
    this.kind = (byte) kind;
  }

  public IndexCache cache() {
    return cache;
  }

  public long owner() {
    return owner;
  }

  public <R extends CachedRow> @Nullable R named(
      String name, BiFunction<String, RowReader, R> decoder) {
    R known = findCached(name);
    return known != null || cachedNames == names
        ? known
        : load(name, in -> decoder.apply(name, in));
  }

  <V> Page<V> page(Long number, PageFormat<V> format) {
    Page<V> page = findCached(number);
    if (page == null) {
      page = load(number, in -> Page.read(this, number, format, in));
    }
    if (page == null) {
      throw new IndexFailure("page " + number + " of owner " + owner + " is missing");
    }
    return page;
  }

  Long nextPage() {
    return ++lastPage;
  }

  /** Adds a row whose key is new. */
  public void add(CachedRow row) {
    names += countAsName(row);
    row.isDirty = true;
    keep(row);
  }

  /** Must follow every change of a row. */
  public void changed(CachedRow row) {
    unlink(row);
    row.isDirty = true;
    link(row);
  }

  public void remove(CachedRow row) {
    names -= countAsName(row);
    evict(row);
    if (row.isStored) {
      cache.rows().delete(keyOf(row.key));
    }
  }

  /** Deletes all rows without reading any. Its maps must be cleared too. */
  public void clear() {
    if (cached != null) {
      cached.sequencedValues().forEach(this::unlink);
    }
    if (mayHaveRows) {
      cache.rows().deleteRange(key(PAGE, 0).array(), key(END, 0).array());
    }
    cached = null;
    mostCached = 0;
    cachedNames = 0;
    names = 0;
    lastPage = 0;
    mayHaveRows = false;
  }

  public void write(RowWriter out) {
    out.number(lastPage);
    out.number(names);
  }

  public void read(RowReader in) {
    lastPage = in.number();
    names = in.number();
    mayHaveRows = lastPage > 0 || names > 0;
  }

  void store(CachedRow row) {
    cache.rows().put(keyOf(row.key), RowWriter.encode(row::write).array());
    row.isStored = true;
    mayHaveRows = true;
  }

  void evict(CachedRow row) {
    SequencedMap<Object, CachedRow> rows = Objects.requireNonNull(cached);
    rows.remove(row.key);
    unlink(row);
    cachedNames -= countAsName(row);
    if (rows.isEmpty() || rows.size() < mostCached / 16) {
      // A hash table never shrinks by itself.
      cached = rows.isEmpty() ? null : new LinkedHashMap<>(rows);
      mostCached = rows.size();
    }
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A key has one type of row.
  private <R extends CachedRow> @Nullable R findCached(Object key) {
    CachedRow row = cached == null ? null : cached.get(key);
    if (row != null && row.newer != null) {
      cache.listOf(row).remove(row);
      cache.listOf(row).add(row);
    }
    return (R) row;
  }

  private <R extends CachedRow> @Nullable R load(Object key, Function<RowReader, R> decoder) {
    byte[] stored = cache.rows().get(keyOf(key));
    if (stored == null) {
      return null;
    }
    R row = RowReader.decode(stored, decoder);
    row.isStored = true;
    keep(row);
    return row;
  }

  private void keep(CachedRow row) {
    if (cached == null) {
      cached = new LinkedHashMap<>();
    }
    cached.put(row.key, row);
    mostCached = Math.max(mostCached, cached.size());
    cachedNames += countAsName(row);
    link(row);
  }

  private void link(CachedRow row) {
    row.countedBytes = CachedRow.BYTES + (int) row.heapBytes();
    cache.listOf(row).add(row);
  }

  private void unlink(CachedRow row) {
    cache.listOf(row).remove(row);
  }

  private static int countAsName(CachedRow row) {
    return row.key instanceof String ? 1 : 0;
  }

  private byte[] keyOf(Object key) {
    if (key instanceof Long page) {
      return key(PAGE, Long.BYTES).putLong(page).array();
    }
    byte[] name = key.toString().getBytes(StandardCharsets.UTF_8);
    return key(NAME, name.length).put(name).array();
  }

  private ByteBuffer key(byte type, int moreBytes) {
    return ByteBuffer.allocate(Long.BYTES + 2 + moreBytes).putLong(owner).put(kind).put(type);
  }
}
