package io.tern.node.backup;

import io.tern.command.output.ProgressBar;
import io.tern.disk.Segment;
import io.tern.disk.SegmentCopies;
import io.tern.disk.SegmentFrame;
import io.tern.disk.UnreadableBytes;
import io.tern.proto.cluster.BackupCheckpoint;
import io.tern.proto.cluster.BackupFile;
import io.tern.proto.cluster.BackupManifest;
import io.tern.proto.cluster.BackupSegment;
import io.tern.state.Bytes;
import io.tern.support.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Reads every byte of a backup and compares it with the manifest. It needs no disk space. */
final class BackupVerifier {
  private static final long MEBIBYTE = 1024 * 1024;

  private final BackupStore place;
  private final ProgressBar progress;
  private final long allBytes;
  private long doneBytes;

  private BackupVerifier(BackupStore place, ProgressBar progress, long allBytes) {
    this.place = place;
    this.progress = progress;
    this.allBytes = allBytes;
  }

  /**
   * Returns if the backup is sound.
   *
   * @throws CommandFailure naming the first file that is missing or damaged
   */
  static void verify(BackupStore place, BackupManifest manifest, ProgressBar progress)
      throws IOException {
    BackupVerifier verifier = new BackupVerifier(place, progress, BackupRun.bytes(manifest));
    try {
      for (BackupCheckpoint partition : manifest.getPartitionsList()) {
        for (BackupFile file : partition.getFilesList()) {
          String name = BackupRun.name(partition.getPartition(), file.getName());
          verifier.file(name, file.getBytes(), file.getDigest());
        }
        for (BackupSegment segment : partition.getSegmentsList()) {
          verifier.segment(partition.getPartition(), segment);
        }
      }
    } finally {
      progress.end();
    }
  }

  private void file(String name, long bytes, int digest) throws IOException {
    place.copyOut(name, bytes, digest, OutputStream.nullOutputStream());
    advance(bytes);
  }

  private void segment(int partition, BackupSegment segment) throws IOException {
    if (segment.hasDamagedDigest()) {
      String only = SegmentPart.allOf(partition, segment).getFirst().name();
      file(only, segment.getBytes(), segment.getDamagedDigest());
      return;
    }
    Frames frames = new Frames(Segment.empty(segment.getPath()));
    String name = ManifestFile.NAME;
    try {
      for (SegmentPart part : SegmentPart.allOf(partition, segment)) {
        name = part.name();
        place.copyOut(name, part.bytes(), frames);
        advance(part.bytes());
      }
    } catch (UnreadableBytes damaged) {
      throw place.altered(name);
    }
    if (!HexFormat.of().formatHex(frames.seen.digest().array()).equals(segment.getDigest())) {
      throw place.altered(name);
    }
  }

  private void advance(long bytes) {
    doneBytes += bytes;
    progress.show("MiB verified:", doneBytes / MEBIBYTE, allBytes / MEBIBYTE);
  }

  /** Checks a segment frame by frame, in whatever pieces it arrives. */
  private static final class Frames extends OutputStream {
    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private int wantedBytes = SegmentFrame.HEADER_BYTES;
    private Segment seen;

    Frames(Segment empty) {
      this.seen = empty;
    }

    @Override
    public void write(int octet) {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      int at = offset;
      while (at < offset + length) {
        int taken = Math.min(offset + length - at, wantedBytes - frame.size());
        frame.write(bytes, at, taken);
        at += taken;
        if (frame.size() == wantedBytes) {
          check(frame.toByteArray());
        }
      }
    }

    /** Takes a header, which tells the size of its frame, or the whole frame. */
    private void check(byte[] gathered) {
      wantedBytes = SegmentFrame.bytesAt(ByteBuffer.wrap(gathered));
      if (gathered.length == wantedBytes) {
        seen = SegmentCopies.extend(seen, Bytes.of(gathered));
        frame.reset();
        wantedBytes = SegmentFrame.HEADER_BYTES;
      }
    }
  }
}
