package io.tern.node.raft;

import io.tern.node.raft.disk.FileTrees;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists, creates and deletes the folders of this node's replicas, for {@link HostedReplicas}. */
final class StoredReplicas {

  private static final String REMOVED_PREFIX = "removed-";

  private StoredReplicas() {}

  /** Also finishes the deletions that a crash has interrupted. */
  static Set<PartitionId> list(RaftSettings settings) throws IOException {
    Path folder = settings.partitionsFolder();
    Set<PartitionId> found = new TreeSet<>();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> entries = Files.list(folder)) {
        for (Path entry : entries.toList()) {
          String name = String.valueOf(entry.getFileName());
          if (name.startsWith(REMOVED_PREFIX)) {
            FileTrees.delete(entry);
          } else if (name.matches("\\d{1,9}")) {
            found.add(new PartitionId(Integer.parseInt(name)));
          }
        }
      }
    }
    return found;
  }

  static void create(RaftSettings settings, PartitionId partition) throws IOException {
    Path current = settings.logFolder(partition);
    Files.createDirectories(current);
    FileTrees.force(current);
    FileTrees.force(settings.partitionFolder(partition.number()));
    FileTrees.force(settings.partitionsFolder());
  }

  static void delete(RaftSettings settings, PartitionId partition) throws IOException {
    Path folder = settings.partitionFolder(partition.number());
    Path log = settings.logFolder(partition).getParent();
    if (log != null) {
      FileTrees.delete(log);
    }
    // At once: a folder that lost half of its files could be taken for a replica.
    Path removed = folder.resolveSibling(REMOVED_PREFIX + partition.number());
    FileTrees.delete(removed);
    Files.move(folder, removed, StandardCopyOption.ATOMIC_MOVE);
    FileTrees.force(settings.partitionsFolder());
    FileTrees.delete(removed);
  }
}
