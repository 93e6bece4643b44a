package io.tern.node.backup;

import io.tern.disk.Folders;
import io.tern.disk.Segment;
import io.tern.disk.SegmentDamaged;
import io.tern.disk.SegmentReader;
import io.tern.disk.SegmentRows;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupSegment;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Joins the parts of a backup's segments, and verifies every frame. Used by {@link
 * PartitionDownloads}.
 */
final class SegmentRestore {

  /**
   * Restores the segments that the checkpoint lists, durably.
   *
   * @param checkpoint the partition's checkpoint, already copied and verified
   * @param progress is told the length of each finished segment
   */
  static void into(
      Path folder,
      BackupStore place,
      BackupCheckpoint partition,
      Path checkpoint,
      LongConsumer progress)
      throws IOException {
    Map<String, BackupSegment> listed = new HashMap<>();
    partition.getSegmentsList().forEach(each -> listed.put(each.getPath(), each));
    for (Segment segment : SegmentRows.of(checkpoint)) {
      BackupSegment entry = listed.getOrDefault(segment.path(), BackupSegment.getDefaultInstance());
      List<SegmentPart> own = SegmentPart.allOf(partition.getPartition(), entry);
      if (own.isEmpty()) {
        throw CommandFailure.refused(
            "the backup is damaged: %s does not list the segment %s of partition %d"
                .formatted(
                    place.show(ManifestFile.NAME), segment.path(), partition.getPartition()));
      }
      Path file = folder.resolve(segment.path());
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      if (entry.hasDamagedDigest()) {
        try (OutputStream out = Files.newOutputStream(file)) {
          place.copyOut(own.getFirst().name(), segment.length(), entry.getDamagedDigest(), out);
        }
      } else {
        restore(file, place, segment, own);
      }
      progress.accept(segment.length());
    }
    if (Files.exists(folder)) {
      try (Stream<Path> tree = Files.walk(folder)) {
        for (Path made : tree.toList()) {
          Folders.sync(made);
        }
      }
      Folders.sync(Objects.requireNonNull(folder.getParent()));
    }
  }

  private static void restore(
      Path file, BackupStore place, Segment segment, List<SegmentPart> parts) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      for (SegmentPart part : parts) {
        place.copyOut(part.name(), part.bytes(), out);
      }
    }
    try {
      SegmentReader.verify(file, segment, _ -> {});
    } catch (SegmentDamaged damage) {
      SegmentPart part =
          parts.stream().filter(each -> each.offset() <= damage.offset()).toList().getLast();
      throw place.altered(part.name());
    }
  }

  private SegmentRestore() {}
}
