package io.tern.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tern.proto.rows.ImageHead;
import io.tern.state.Bytes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** Reads one table of a checkpoint that no replica has opened, and changes nothing there. */
public final class CheckpointRows {
  private CheckpointRows() {}

  @FunctionalInterface
  interface Reading {
    void read(RocksDB open, ColumnFamilyHandle family) throws RocksDBException;
  }

  /**
   * Visits the rows of one service in the order of their keys.
   *
   * @throws DamagedCheckpoint if they cannot be read
   */
  public static void ofService(Path checkpoint, int service, Consumer<ServiceRows.Row> visitor) {
    try {
      read(
          checkpoint,
          Table.SERVICES,
          (open, family) -> {
            try (Slice end = new Slice(Keys.serviceEnd(service, Bytes.EMPTY));
                ReadOptions options = RocksSettings.scanOptionsUpTo(end);
                RocksIterator rows = open.newIterator(family, options)) {
              for (rows.seek(Keys.service(service, Bytes.EMPTY)); rows.isValid(); rows.next()) {
                visitor.accept(
                    new ServiceRows.Row(Keys.withoutService(rows.key()), Bytes.of(rows.value())));
              }
              rows.status();
            }
          });
    } catch (RocksDBException e) {
      throw new DamagedCheckpoint(checkpoint, "the rows of its services cannot be read", e);
    }
  }

  /**
   * The feature level in a checkpoint of the catalogue.
   *
   * @throws DamagedCheckpoint if it cannot be read
   */
  public static int catalogueLevel(Path checkpoint) {
    int[] level = {0};
    try {
      read(
          checkpoint,
          Table.IMAGE,
          (open, family) -> {
            byte[] head =
                Objects.requireNonNullElse(open.get(family, Keys.imageHead()), new byte[0]);
            level[0] =
                RowCodec.parse(ImageHead.parser(), ByteBuffer.wrap(head), "image head")
                    .getCatalogue()
                    .getLogic();
          });
    } catch (RocksDBException e) {
      throw new DamagedCheckpoint(checkpoint, "its state image cannot be read", e);
    }
    return level[0];
  }

  /** Does nothing if the checkpoint lacks the table. */
  static void read(Path checkpoint, Table table, Reading reading) throws RocksDBException {
    RocksSettings.loadLibrary();
    byte[] family = table.family().getBytes(US_ASCII);
    try (Options options = new Options()) {
      List<byte[]> families = RocksDB.listColumnFamilies(options, checkpoint.toString());
      if (families.isEmpty()) {
        throw new DamagedCheckpoint(checkpoint, "its column families cannot be listed");
      }
      if (families.stream().noneMatch(name -> Arrays.equals(name, family))) {
        return;
      }
    }
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (DBOptions options = new DBOptions().setMaxFileOpeningThreads(1);
        ColumnFamilyOptions settings = new ColumnFamilyOptions();
        RocksDB open =
            RocksDB.openReadOnly(
                options,
                checkpoint.toString(),
                List.of(
                    new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, settings),
                    new ColumnFamilyDescriptor(family, settings)),
                handles)) {
      try {
        reading.read(open, handles.getLast());
      } finally {
        handles.forEach(ColumnFamilyHandle::close);
      }
    }
  }
}
