package io.tern.node.backup;

import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.DescribeClusterResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The cluster that writes to a {@link BackupSet}. {@link BackupJob} reaches one over gRPC. */
interface BackupSource {
  /** Describes the cluster. One that has no ID gets one first, if its level of logic allows. */
  DescribeClusterResult identify() throws IOException;

  /** Copies a checkpoint of the catalogue into that directory. */
  void copyCatalogue(Path into) throws IOException;

  /**
   * Copies the whole cluster.
   *
   * @param check sees the checkpoints before they are copied, and may refuse them
   */
  BackupJob.Copy copy(
      BackupStore target, @Nullable BackupStore base, Consumer<BackupManifest> check)
      throws IOException;

  /** Makes the backup complete, and tells the cluster. */
  void complete(BackupStore target, BackupJob.Copy copy, boolean verified) throws IOException;
}
