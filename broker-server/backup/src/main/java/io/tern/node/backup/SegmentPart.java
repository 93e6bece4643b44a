package io.tern.node.backup;

import io.tern.proto.cluster.BackupSegment;
import java.util.ArrayList;
import java.util.List;

/**
 * One file of a backup that holds consecutive bytes of a segment. A segment that grew between two
 * backups has one more part in the second, so that the earlier parts can be reused.
 *
 * @param name of the file in the backup
 * @param offset of its first byte in the segment
 */
record SegmentPart(String name, long offset, long bytes) {

  static SegmentPart of(int partition, String path, long offset, long end) {
    String name = BackupRun.name(partition, "segments/" + path + "." + offset);
    return new SegmentPart(name, offset, end - offset);
  }

  /** The parts of a segment as the manifest lists it, in order. */
  static List<SegmentPart> allOf(int partition, BackupSegment segment) {
    List<SegmentPart> parts = new ArrayList<>();
    long offset = 0;
    for (long end : segment.getPartEndsList()) {
      parts.add(of(partition, segment.getPath(), offset, end));
      offset = end;
    }
    return parts;
  }
}
