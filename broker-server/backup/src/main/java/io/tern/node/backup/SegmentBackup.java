package io.tern.node.backup;

import io.tern.disk.Segment;
import io.tern.disk.SegmentRows;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.BackupSegment;
import io.tern.state.Bytes;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts segments into a backup. What an earlier attempt or the base backup holds is not read from
 * the cluster again. The backup gets files of its own, so it does not depend on its base. Used by
 * {@link BackupRun}.
 */
final class SegmentBackup {
  private record Key(int partition, String path) {}

  /** A file that this run put into the backup, or began to. */
  private record Written(long bytes, boolean fromBase) {}

  private final BackupStore place;
  private final @Nullable BackupStore base;
  private final Map<Key, BackupSegment> inBase = new HashMap<>();
  private final Map<Key, BackupSegment> inPlace = new HashMap<>();
  private final Map<String, Written> written = new HashMap<>();

  /**
   * Reads the manifest of the base, if there is one.
   *
   * @throws CommandFailure if the base is no backup, or the place cannot take files from it
   */
  SegmentBackup(BackupStore place, @Nullable BackupStore base) throws IOException {
    this.place = place;
    this.base = base;
    if (base == null) {
      return;
    }
    if (!place.canReuse(base)) {
      throw CommandFailure.usage(
          "the backup and its --base must both be directories, or both be buckets on the same host");
    }
    for (BackupCheckpoint partition : ManifestFile.read(base).getPartitionsList()) {
      for (BackupSegment segment : partition.getSegmentsList()) {
        if (!segment.hasDamagedDigest()) {
          inBase.put(new Key(partition.getPartition(), segment.getPath()), segment);
        }
      }
    }
  }

  /**
   * Returns the segment with its parts.
   *
   * @param index its position in the checkpoint's list
   */
  BackupSegment copy(PartitionCall call, int index, BackupSegment wanted) throws IOException {
    if (!SegmentRows.isName(wanted.getPath())) {
      throw CommandFailure.refused("the cluster lists an invalid segment: " + wanted.getPath());
    }
    Key key = new Key(call.partition(), wanted.getPath());
    BackupSegment have = takeBeginning(key, wanted);
    BackupSegment.Builder copied = wanted.toBuilder().addAllPartEnds(have.getPartEndsList());
    if (have.getBytes() < wanted.getBytes()) {
      SegmentPart part =
          SegmentPart.of(key.partition(), key.path(), have.getBytes(), wanted.getBytes());
      written.put(part.name(), new Written(part.bytes(), false));
      try (OutputStream out = place.create(part.name())) {
        Segment start = have.getBytes() == 0 ? Segment.empty(key.path()) : segment(have);
        call.copySegment(index, start, segment(wanted), out);
      }
      copied.addPartEnds(wanted.getBytes());
    }
    inPlace.put(key, copied.build());
    return copied.build();
  }

  /**
   * What the place holds of the segment, or gets from the base. It is offered only once: if it
   * turns out to be another segment's beginning, the next attempt copies all.
   */
  private BackupSegment takeBeginning(Key key, BackupSegment wanted) throws IOException {
    BackupSegment own = inPlace.remove(key);
    if (own != null && mayBegin(own, wanted)) {
      return own;
    }
    BackupSegment older = inBase.remove(key);
    if (base == null || older == null || !mayBegin(older, wanted)) {
      return BackupSegment.getDefaultInstance();
    }
    for (SegmentPart part : SegmentPart.allOf(key.partition(), older)) {
      written.put(part.name(), new Written(part.bytes(), true));
      if (!place.reuse(base, part.name(), part.bytes())) {
        return BackupSegment.getDefaultInstance();
      }
    }
    return older;
  }

  private static boolean mayBegin(BackupSegment have, BackupSegment wanted) {
    return have.getBytes() == wanted.getBytes()
        ? have.getDigest().equals(wanted.getDigest())
        : have.getBytes() < wanted.getBytes()
            && have.getPartEndsCount() < ClusterLimits.BACKUP_SEGMENT_PARTS;
  }

  private static Segment segment(BackupSegment listed) {
    Bytes digest = Bytes.of(HexFormat.of().parseHex(listed.getDigest()));
    return new Segment(listed.getPath(), listed.getBytes(), false, digest);
  }

  /** Deletes the files that the finished backup does not list. */
  void removeOthers(BackupManifest manifest) throws IOException {
    Set<String> others = new HashSet<>(written.keySet());
    for (BackupCheckpoint partition : manifest.getPartitionsList()) {
      for (BackupSegment segment : partition.getSegmentsList()) {
        SegmentPart.allOf(partition.getPartition(), segment)
            .forEach(part -> others.remove(part.name()));
      }
    }
    for (String name : others) {
      Written other = written.remove(name);
      if (other != null) {
        place.delete(name, other.bytes());
      }
    }
  }

  /** How much of the backup came from its base; known after {@link #removeOthers}. */
  long reusedBytes() {
    return written.values().stream().filter(Written::fromBase).mapToLong(Written::bytes).sum();
  }
}
