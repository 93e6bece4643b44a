package io.tern.node.backup;

import io.tern.disk.Segment;
import io.tern.disk.SegmentDamaged;
import io.tern.disk.SegmentReader;
import io.tern.node.raft.recovery.RestoredReplica;
import io.tern.proto.cluster.BackupSegment;
import io.tern.state.PartitionId;
import io.tern.support.CommandFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Takes the segment files of a {@link Rescue} from the nodes' folders into its backup. */
final class RescuedSegments {
  private static final int PIECE_BYTES = 64 * 1_024;

  /** The smallest part of a file that a disk fails to read. */
  private static final int SECTOR_BYTES = 4_096;

  private final BackupStore place;
  private final Path work;
  private final List<Path> folders;
  private final boolean keepsDamaged;

  /**
   * @param work the folder in which the logs are replayed
   * @param folders those of all surviving nodes
   */
  RescuedSegments(BackupStore place, Path work, List<Path> folders, boolean keepsDamaged) {
    this.place = place;
    this.work = work;
    this.folders = folders;
    this.keepsDamaged = keepsDamaged;
  }

  static Path file(Path data, PartitionId id, String path) {
    return RestoredReplica.segmentFolder(data, id).resolve(path);
  }

  /** A replay cuts segments back and appends to them, so it gets copies. */
  void copyForReplay(Path data, PartitionId id, Segment segment) throws IOException {
    Path copy = file(work, id, segment.path());
    Files.createDirectories(Objects.requireNonNull(copy.getParent()));
    try (OutputStream out = Files.newOutputStream(copy)) {
      copyReadable(file(data, id, segment.path()), segment.length(), out);
    }
  }

  /**
   * Uploads the replayed file, or another node's if that one is damaged.
   *
   * @param data the folder that the partition came from
   * @throws CommandFailure if no folder has it intact, unless damaged files are kept
   */
  BackupSegment upload(Path data, PartitionId id, Segment segment) throws IOException {
    Path copy = file(work, id, segment.path());
    boolean isDamaged = !isIntact(copy, segment) && !replace(copy, id, segment);
    if (isDamaged && !keepsDamaged) {
      throw CommandFailure.refused(
          file(data, id, segment.path())
              + " is damaged; give --data for another node that has it, or use --keep-damaged to"
              + " rescue everything else");
    }
    CRC32C digest = new CRC32C();
    String name = SegmentPart.of(id.number(), segment.path(), 0, segment.length()).name();
    try (OutputStream out = new CheckedOutputStream(place.create(name), digest)) {
      Files.copy(copy, out);
    }
    BackupSegment.Builder uploaded =
        BackupSegment.newBuilder()
            .setPath(segment.path())
            .setBytes(segment.length())
            .setDigest(HexFormat.of().formatHex(segment.digest().array()))
            .addPartEnds(segment.length());
    if (isDamaged) {
      uploaded.setDamagedDigest((int) digest.getValue());
    }
    return uploaded.build();
  }

  /** Returns whether some folder had an intact file to put in the place of the copy. */
  private boolean replace(Path copy, PartitionId id, Segment segment) throws IOException {
    for (Path folder : folders) {
      if (isIntact(file(folder, id, segment.path()), segment)) {
        copyForReplay(folder, id, segment);
        return isIntact(copy, segment);
      }
    }
    return false;
  }

  private static boolean isIntact(Path file, Segment segment) {
    try {
      SegmentReader.verify(file, segment, _ -> {});
      return true;
    } catch (SegmentDamaged _) {
      return false;
    }
  }

  /**
   * Writes exactly so many bytes, with zeros for what is missing or unreadable. Those fail the
   * checksums of their frames, and the frames after them keep their offsets.
   */
  private static void copyReadable(Path file, long bytes, OutputStream out) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    try (FileChannel in = Files.notExists(file) ? null : FileChannel.open(file)) {
      for (long offset = 0; offset < bytes; offset += PIECE_BYTES) {
        int length = (int) Math.min(PIECE_BYTES, bytes - offset);
        Arrays.fill(piece, (byte) 0);
        for (int at = 0; in != null && at < length; at += SECTOR_BYTES) {
          read(in, offset, ByteBuffer.wrap(piece, at, Math.min(SECTOR_BYTES, length - at)));
        }
        out.write(piece, 0, length);
      }
    }
  }

  private static void read(FileChannel in, long pieceOffset, ByteBuffer sector) {
    try {
      while (sector.hasRemaining()) {
        if (in.read(sector, pieceOffset + sector.position()) < 0) {
          return;
        }
      }
    } catch (IOException unreadable) {
      // The sector stays zero, and the segment's verification finds that.
    }
  }
}
