package io.tern.disk;

import io.tern.state.service.RowEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Applies the segment edits of one log entry: bytes go to the files at once, rows into the entry's
 * batch. Used by {@link ChangeWriter}, on the apply thread.
 */
final class SegmentWriter {
  private final Database database;
  private final SegmentStore store;
  private final WriteBatch batch;

  /** The segments that this entry changed, of which the database may have older rows. */
  private final Map<String, Segment> changed = new HashMap<>();

  private final Map<String, Segment> deleted = new HashMap<>();

  SegmentWriter(Database database, SegmentStore store, WriteBatch batch) {
    this.database = database;
    this.store = store;
    this.batch = batch;
  }

  void put(int service, RowEdit.SegmentEdit edit) throws RocksDBException {
    String path = Segment.pathOf(service, edit.name());
    switch (edit) {
      case RowEdit.AppendFrame append -> append(path, append);
      case RowEdit.CloseSegment _ -> {
        Optional<Segment> segment = find(path);
        if (segment.isPresent()) {
          put(segment.get().asClosed());
          store.closed(segment.get());
        }
      }
      case RowEdit.DeleteSegment _ -> delete(path);
      case RowEdit.DeleteSegments _ -> {
        List<String> paths = new ArrayList<>();
        store.rows().forEach(path, segment -> paths.add(segment.path()));
        changed.keySet().stream().filter(each -> each.startsWith(path)).forEach(paths::add);
        for (String each : paths) {
          delete(each);
        }
      }
    }
  }

  private void append(String path, RowEdit.AppendFrame append) throws RocksDBException {
    Segment before = find(path).orElseGet(() -> Segment.empty(path));
    if (before.closed() || before.length() != append.offset() || deleted.containsKey(path)) {
      throw new IllegalStateException("Cannot append at " + append.offset() + " to " + before);
    }
    store.append(before, append.header().array(), append.content());
    put(before.with(append.header().array(), append.content().remaining()));
  }

  private Optional<Segment> find(String path) {
    return deleted.containsKey(path)
        ? Optional.empty()
        : Optional.ofNullable(changed.get(path)).or(() -> store.find(path));
  }

  private void put(Segment segment) throws RocksDBException {
    batch.put(
        database.familyForWriting(Table.SEGMENTS),
        SegmentRows.key(segment.path()),
        SegmentRows.row(segment));
    changed.put(segment.path(), segment);
  }

  private void delete(String path) throws RocksDBException {
    Optional<Segment> segment = find(path);
    if (segment.isPresent()) {
      batch.delete(database.family(Table.SEGMENTS), SegmentRows.key(path));
      deleted.put(path, segment.get());
    }
  }

  /** After all rows of the entry were written. */
  void written(AppliedIndex entry) {
    changed.clear();
    if (!deleted.isEmpty()) {
      deleted.values().forEach(segment -> store.deleted(segment, entry.index()));
      deleted.clear();
    }
  }
}
