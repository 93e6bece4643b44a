package io.tern.node.backup;

import io.tern.command.output.CommandFailure;
import io.tern.command.output.Exit;
import io.tern.command.output.ProgressBar;
import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.PrivateFolders;
import io.tern.node.raft.RestoredReplica;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupManifest;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Makes a node's data folder from a backup, partition by partition. Every byte is compared with its
 * digest before it is used. Used by {@link RestoreCommand}.
 */
final class Restore {
  private static final long MEBIBYTE = 1024 * 1024;

  private final BackupStore place;
  private final ProgressBar progress;
  private final BackupAccess access = new BackupAccess();
  private long allBytes;
  private long doneBytes;

  Restore(BackupStore place, ProgressBar progress) {
    this.place = place;
    this.progress = progress;
  }

  /** Returns what the backup was; leaves nothing behind when it fails. */
  BackupManifest into(Path data, String nodeId) throws IOException {
    BackupManifest manifest = ManifestFile.read(place);
    allBytes = BackupRun.bytes(manifest);
    int dataPartitions = manifest.getPartitionsCount() - 1;
    NodeFolder.restore(data, nodeId, dataPartitions, () -> fill(data, nodeId, manifest));
    return manifest;
  }

  /** Who could call the cluster of the backup; known after {@link #into}. */
  BackupAccess access() {
    return access;
  }

  private NodeFolder.Restored fill(Path data, String nodeId, BackupManifest manifest)
      throws IOException {
    Path incoming = data.resolve("restoring");
    Bytes keyring = Bytes.EMPTY;
    try (RocksSettings rocks = new RocksSettings(RocksBudget.SMALL)) {
      for (BackupCheckpoint partition : manifest.getPartitionsList()) {
        PrivateFolders.create(incoming);
        Path checkpoint = incoming.resolve(Integer.toString(partition.getPartition()));
        for (BackupFile file : partition.getFilesList()) {
          copy(partition.getPartition(), file, checkpoint);
          advance(file.getBytes());
        }
        PartitionId id = new PartitionId(partition.getPartition());
        SegmentRestore.into(
            RestoredReplica.segmentFolder(data, id), place, partition, checkpoint, this::advance);
        Bytes found = RestoredReplica.make(data, nodeId, id, checkpoint, rocks, access::keeps);
        keyring = id.isCatalogue() ? found : keyring;
        delete(incoming);
      }
      return new NodeFolder.Restored(keyring, access.mode().text());
    } catch (IOException | RuntimeException failure) {
      for (String made : List.of("restoring", "partitions", "raft")) {
        delete(data.resolve(made));
      }
      throw inOneLine(failure);
    } finally {
      progress.end();
    }
  }

  private static RuntimeException inOneLine(Exception failure) throws IOException {
    return switch (failure) {
      case IOException io -> throw io;
      case DamagedCheckpoint damaged ->
          new CommandFailure(Exit.FAILED, String.valueOf(damaged.getMessage()), damaged);
      // A newer version's data says so.
      case IllegalStateException newer ->
          new CommandFailure(Exit.FAILED, String.valueOf(newer.getMessage()), newer);
      case RuntimeException other -> other;
      default -> new IllegalStateException(failure);
    };
  }

  private void copy(int partition, BackupFile file, Path checkpoint) throws IOException {
    String name = BackupRun.name(partition, file.getName());
    Path target = checkpoint.resolve(file.getName());
    if (!checkpoint.normalize().equals(target.normalize().getParent())) {
      throw CommandFailure.refused(
          place.show(ManifestFile.NAME) + " names a file outside the backup");
    }
    Files.createDirectories(checkpoint);
    CRC32C digest = new CRC32C();
    try (OutputStream out = new CheckedOutputStream(Files.newOutputStream(target), digest)) {
      place.copyOut(name, file.getBytes(), out);
    }
    if ((int) digest.getValue() != file.getDigest()) {
      throw place.altered(name);
    }
  }

  private void advance(long bytes) {
    doneBytes += bytes;
    progress.show("MiB restored:", doneBytes / MEBIBYTE, allBytes / MEBIBYTE);
  }

  private static void delete(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
