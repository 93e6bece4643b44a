package io.tern.disk;

import io.tern.state.MachineImage;
import io.tern.state.index.IndexRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Function;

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
      database.scan(Table.INDEX, (key, value) -> rows.put(bytes(key), bytes(value)));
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

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }
}
