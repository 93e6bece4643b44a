package io.tern.disk;

import io.tern.proto.rows.CatalogueHead;
import io.tern.proto.rows.ImageHead;
import io.tern.proto.rows.MembershipHead;
import io.tern.proto.rows.QueueImageRow;
import io.tern.state.Bytes;
import io.tern.state.Logic;
import io.tern.state.catalogue.Secret;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes the checkpoint with which a partition of a new cluster begins from one of a backup. Needs
 * no more memory for a large partition than for a small one. Used by the restore.
 *
 * <p>Two things change. The catalogue forgets nodes and placements: they were the old cluster's.
 * And every queue skips numbers, so that a receipt handle that the old cluster gave out after the
 * backup can never stand for a message that the new one takes in.
 */
public final class RestoredCheckpoint {
  /**
   * What was restored.
   *
   * @param keyring of a catalogue under a master key; no bytes otherwise
   */
  public record Made(AppliedIndex applied, Bytes keyring) {}

  /**
   * Writes it to its place among the partition's checkpoints; the same for each node.
   *
   * @param backup the checkpoint as it was; every byte of it is compared with its digests
   * @param scratch a folder to work in, on the same disk as the place; deleted afterwards
   * @throws DamagedCheckpoint when the checkpoint of the backup is not whole
   * @throws IllegalStateException when a newer version must restore it
   */
  public static Made make(Path backup, Path scratch, Checkpoints place, RocksSettings settings)
      throws IOException {
    CheckpointManifest manifest = LiveDirectory.prepare(scratch, backup, Long.MAX_VALUE);
    if (manifest == null) {
      throw new IllegalArgumentException("No checkpoint in " + backup);
    }
    Bytes keyring;
    try (Database database = Database.open(scratch, settings)) {
      keyring = renew(database, settings);
      new CheckpointWriter(scratch, database, manifest)
          .write(place.place(manifest.applied()), manifest.applied(), manifest.crossing());
    }
    Folders.delete(scratch);
    return new Made(manifest.applied(), keyring);
  }

  /** Returns the keyring, if it comes by one. */
  private static Bytes renew(Database database, RocksSettings settings) {
    AtomicReference<Bytes> sealingKey = new AtomicReference<>(Bytes.EMPTY);
    database.scan(
        Table.IMAGE,
        (key, value) -> {
          byte[] row =
              switch (Keys.imageKey(key)) {
                case Keys.ImageKey.Head _ -> {
                  ImageHead head = RowCodec.parse(ImageHead.parser(), value, "image head");
                  sealingKey.set(Words.bytes(head.getCatalogue().getSealingKey()));
                  yield head(head).toByteArray();
                }
                case Keys.ImageKey.Queue _ ->
                    queue(RowCodec.parse(QueueImageRow.parser(), value, "queue image"))
                        .toByteArray();
                case Keys.ImageKey.Chunk _, Keys.ImageKey.Deletions _ -> null;
                case Keys.ImageKey.Topic _, Keys.ImageKey.TopicChunk _ -> null;
              };
          if (row != null) {
            put(database, settings, bytes(key), row);
          }
        });
    return Secret.keyringIn(sealingKey.get());
  }

  private static ImageHead head(ImageHead head) {
    return switch (head.getMachineCase()) {
      case PARTITION -> {
        Logic.require(head.getPartition().getLogic());
        yield head;
      }
      case CATALOGUE -> {
        Logic.require(head.getCatalogue().getLogic());
        yield head.toBuilder().setCatalogue(catalogue(head.getCatalogue())).build();
      }
      case MACHINE_NOT_SET -> throw new UnreadableBytes("An image of an unknown machine.");
    };
  }

  /**
   * Partitions that were added later are among those of the first start from now on. Nodes and
   * zones are others; how many replicas there are to be stays.
   */
  private static CatalogueHead catalogue(CatalogueHead catalogue) {
    if (!catalogue.hasMembership()) {
      return catalogue;
    }
    MembershipHead membership = catalogue.getMembership();
    return catalogue.toBuilder()
        .setDataPartitions(catalogue.getDataPartitions() + membership.getAddedPartitions())
        .setMembership(
            MembershipHead.newBuilder()
                .setSettings(membership.getSettings().toBuilder().clearLeaderZone()))
        .build();
  }

  private static QueueImageRow queue(QueueImageRow queue) {
    return queue.toBuilder()
        .setNextNumber(queue.getNextNumber() + ClusterLimits.RESTORE_SKIPPED_NUMBERS)
        .build();
  }

  /** The scan goes on over the rows as they were. */
  private static void put(Database database, RocksSettings settings, byte[] key, byte[] row) {
    database.<@Nullable Void>use(
        "renew the image",
        open -> {
          open.put(database.family(Table.IMAGE), settings.writeOptions(), key, row);
          return null;
        });
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.limit()];
    buffer.get(0, bytes);
    return bytes;
  }

  private RestoredCheckpoint() {}
}
