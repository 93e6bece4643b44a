package io.tern.state.index;

import org.jspecify.annotations.Nullable;

/**
 * A decoded row of a {@link RowSpace}. It may be changed only until the next {@link
 * IndexCache#trim}, and its space must be told.
 */
public abstract class CachedRow {
  /** These fields, and the entry by which the row is found. */
  static final int BYTES = 80;

  final RowSpace space;

  /** The number of a page, or a name. */
  final Object key;

  @Nullable CachedRow older;
  @Nullable CachedRow newer;
  int countedBytes;
  boolean isDirty;
  boolean isStored;

  protected CachedRow(RowSpace space, String name) {
    this.space = space;
    this.key = name;
  }

  CachedRow(RowSpace space, Long page) {
    this.space = space;
    this.key = page;
  }

  protected abstract void write(RowWriter out);

  /** An estimate for what the subclass adds. */
  protected abstract long heapBytes();
}
