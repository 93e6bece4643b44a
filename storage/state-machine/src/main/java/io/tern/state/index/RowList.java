package io.tern.state.index;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rows of an {@link IndexCache} in the order of their last use. They are linked to each other. */
final class RowList {
  private @Nullable CachedRow oldest;
  private @Nullable CachedRow newest;
  private long bytes;

  long bytes() {
    return bytes;
  }

  CachedRow oldest() {
    return Objects.requireNonNull(oldest);
  }

  void add(CachedRow row) {
    row.older = newest;
    if (newest == null) {
      oldest = row;
    } else {
      newest.newer = row;
    }
    newest = row;
    bytes += row.countedBytes;
  }

  void remove(CachedRow row) {
    if (row.older == null) {
      oldest = row.newer;
    } else {
      row.older.newer = row.newer;
    }
    if (row.newer == null) {
      newest = row.older;
    } else {
      row.newer.older = row.older;
    }
    row.older = null;
    row.newer = null;
    bytes -= row.countedBytes;
  }
}
