package io.tern.node.backup;

import io.tern.disk.Folders;
import io.tern.disk.PartitionStore;
import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.BackupStatus;
import io.tern.state.Bytes;
import io.tern.state.CatalogueImage;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decides whether a backup that names no cluster was taken of a given one, by comparing their
 * catalogues. {@link SetOwner} asks before a cluster adopts a set of an older version.
 */
final class Ancestry {
  private record Catalogue(long index, Bytes keys, long nextId) {}

  private Ancestry() {}

  /** Whether the cluster is the one of the backup, and has not been restored since. */
  static boolean continues(BackupSource source, BackupStatus status, BackupSet.Member backup)
      throws IOException {
    BackupManifest manifest = backup.manifest();
    Path work = Files.createTempDirectory("tern-backup-");
    try (RocksSettings rocks = new RocksSettings(RocksBudget.SMALL)) {
      for (BackupFile file : manifest.getPartitions(0).getFilesList()) {
        Restore.copy(backup.store(), 0, file, work.resolve("backup"));
      }
      source.copyCatalogue(work.resolve("cluster"));
      Catalogue then = read(work.resolve("backup"), rocks);
      Catalogue now = read(work.resolve("cluster"), rocks);
      // The keys are random for each new cluster, but a rotation changes them.
      boolean isRelated =
          now.keys().equals(then.keys())
              || status.getNewest().getMarkMillis() == manifest.getMarkMillis();
      long newIds = now.nextId() - then.nextId();
      return isRelated
          && now.index() >= then.index()
          && newIds >= 0
          && newIds <= ClusterLimits.IDS_BETWEEN_BACKUPS;
    } catch (RuntimeException failure) {
      throw Restore.inOneLine(failure);
    } finally {
      Folders.delete(work);
    }
  }

  private static Catalogue read(Path checkpoint, RocksSettings rocks) {
    try (PartitionStore store =
        PartitionStore.open(checkpoint.resolveSibling("live"), checkpoint, rocks, 0)) {
      CatalogueImage image = (CatalogueImage) store.storedImage().orElseThrow();
      return new Catalogue(store.applied().index(), image.sealingKey(), image.nextQueue());
    }
  }
}
