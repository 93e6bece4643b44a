package io.tern.node.grpc;

import io.grpc.Status;
import io.tern.disk.Segment;
import io.tern.disk.SegmentDamaged;
import io.tern.disk.SegmentReader;
import io.tern.disk.SegmentRows;
import io.tern.disk.SegmentStore;
import io.tern.node.raft.checkpoints.PinnedCheckpoint;
import io.tern.proto.cluster.BackupSegment;
import io.tern.proto.cluster.BackupSegments;
import io.tern.state.Bytes;
import io.tern.state.limits.Limits;
import io.tern.state.limits.SegmentLimits;
import java.util.HexFormat;
import java.util.List;

/** The segments of the checkpoint that a {@link BackupCall} has pinned. Its methods block. */
final class PinnedSegments {
  private final SegmentStore store;
  private final List<Segment> segments;

  PinnedSegments(PinnedCheckpoint pinned) {
    this.store = pinned.segments();
    this.segments = SegmentRows.of(pinned.folder());
  }

  int count() {
    return segments.size();
  }

  /** The next segments from that position on. */
  BackupSegments page(int from) {
    BackupSegments.Builder page = BackupSegments.newBuilder();
    for (Segment segment :
        segments.subList(from, Math.min(count(), from + SegmentLimits.PAGE_ROWS))) {
      page.addSegments(
          BackupSegment.newBuilder()
              .setPath(segment.path())
              .setBytes(segment.length())
              .setDigest(HexFormat.of().formatHex(segment.digest().array())));
    }
    return page.build();
  }

  /**
   * Verified frames; none at the end. Damage is reported, so the next attempt finds it repaired.
   */
  Bytes frames(int index, long offset) {
    if (index < 0 || index >= count() || offset < 0 || offset > segments.get(index).length()) {
      throw Status.INVALID_ARGUMENT
          .withDescription("the checkpoint has no segment " + index + " with an offset " + offset)
          .asRuntimeException();
    }
    Segment segment = segments.get(index);
    try {
      return SegmentReader.frames(
          store.file(segment.path()), segment, offset, Limits.CHECKPOINT_CHUNK_BYTES);
    } catch (SegmentDamaged damaged) {
      store.report(damaged);
      throw Status.UNAVAILABLE.withDescription(damaged.getMessage()).asRuntimeException();
    }
  }
}
