package io.tern.chaos.nemesis;

import io.tern.chaos.DataFiles;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.disk.Checkpoints;
import io.tern.disk.DamagedCheckpoint;
import io.tern.disk.SegmentRows;
import io.tern.disk.SegmentStore;
import io.tern.disk.StorageFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A segment file of a stream that a node's newest checkpoint needs. Damage to it must be repaired
 * from another replica, whereas a start rewrites all later bytes from the log.
 *
 * @param length how much of the file the checkpoint needs
 */
record CheckpointedSegment(Path file, long length) {

  /** Waits until the node has one, unless the run has no streams. */
  static void awaitAny(ContainerCluster cluster, ContainerNode node) {
    if (!new DataFiles(node.data()).streamSegments().isEmpty()) {
      CheckpointFiller.sendUntil(cluster, node, () -> !of(node).isEmpty());
    }
  }

  /** One of a node that is down. */
  static Optional<CheckpointedSegment> choose(ContainerNode node, Random chance) {
    List<CheckpointedSegment> all = of(node);
    return all.isEmpty() ? Optional.empty() : Optional.of(Chance.of(all, chance));
  }

  private static List<CheckpointedSegment> of(ContainerNode node) {
    try (Stream<Path> partitions = Files.list(node.data().resolve("partitions"))) {
      return partitions
          .sorted()
          .filter(partition -> Files.isDirectory(partition.resolve(SegmentStore.FOLDER)))
          .flatMap(CheckpointedSegment::of)
          // One that is shorter still waits for the repair of an earlier fault.
          .filter(each -> each.length > 0 && each.file.toFile().length() >= each.length)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<CheckpointedSegment> of(Path partition) {
    Path segments = partition.resolve(SegmentStore.FOLDER);
    try {
      return new Checkpoints(partition.resolve("checkpoints"))
          .newest().stream()
              .flatMap(kept -> SegmentRows.of(kept.directory()).stream())
              .map(segment ->
                  new CheckpointedSegment(segments.resolve(segment.path()), segment.length()))
              .toList()
              .stream();
    } catch (DamagedCheckpoint | StorageFailure _) {
      // The node is replacing it, or an earlier fault has damaged it.
      return Stream.empty();
    }
  }
}
