package io.tern.disk;

import io.tern.state.MachineImage;
import io.tern.state.index.IndexRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/**
 * Takes from a checkpoint only what a machine reads: the image and the rows of the index. A restore
 * uses it to replay a partition whose messages it does not keep.
 */
public final class IndexCopy {
  private IndexCopy() {}

  /**
   * Copies the index into those rows, and makes a machine that no longer needs the checkpoint.
   *
   * @param scratch a folder to work in, on the same disk as the checkpoint; deleted afterwards
   * @param machine must read all that it needs of the image before it returns
   */
  public static <M> M load(
      Path checkpoint,
      Path scratch,
      IndexRows rows,
      RocksSettings settings,
      Function<MachineImage, M> machine) {
    var _ = LiveDirectory.prepare(scratch, checkpoint, 0);
    M made;
    try (Database database = Database.open(scratch, settings)) {
      if (database.has(Table.INDEX)) {
        copy(database, rows, settings);
      }
      made =
          machine.apply(
              ImageReader.read(database)
                  .orElseThrow(() -> new UnreadableBytes("A checkpoint without an image.")));
    }
    try {
      Folders.delete(scratch);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return made;
  }

  /** {@link Database#scan} shows only the beginning of keys as long as these. */
  private static void copy(Database from, IndexRows to, RocksSettings settings) {
    from.<@Nullable Void>use(
        "copy the index",
        open -> {
          try (RocksIterator rows =
              open.newIterator(from.family(Table.INDEX), settings.scanOptions())) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
              to.put(rows.key(), rows.value());
            }
            rows.status();
          }
          return null;
        });
  }
}
