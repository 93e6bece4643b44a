package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.limits.CatchUpLimits;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads and checks the pieces in which segments are copied to other replicas and to backups. */
public final class SegmentCopies {

  /**
   * The next piece of a segment for another replica. Empty if this one has no sound frame there.
   *
   * @param end the segment's length as the other replica knows it
   */
  public static Bytes piece(SegmentStore store, String path, long offset, long end) {
    // The file of a deleted segment stays while a checkpoint lists it, and others may need it.
    long length = Math.min(end, store.find(path).map(Segment::length).orElse(end));
    return offset >= length
        ? Bytes.EMPTY
        : soundFrames(
            store.file(path), new Segment(path, length, false, Bytes.EMPTY), offset, store::report);
  }

  /**
   * A piece of a file that ends before its first damaged or missing frame, and so may be empty.
   *
   * @param damaged is told of that frame
   */
  public static Bytes soundFrames(
      Path file, Segment segment, long offset, Consumer<SegmentDamaged> damaged) {
    int bytes = Math.clamp(file.toFile().length() - offset, 1, CatchUpLimits.SEGMENT_PIECE_BYTES);
    while (bytes > 0) {
      try {
        return SegmentReader.frames(file, segment, offset, bytes);
      } catch (SegmentDamaged damage) {
        damaged.accept(damage);
        bytes = (int) (damage.offset() - offset);
      }
    }
    return Bytes.EMPTY;
  }

  /**
   * The segment with these frames appended.
   *
   * @throws UnreadableBytes if a frame is damaged or incomplete
   */
  public static Segment extend(Segment segment, Bytes frames) {
    Segment extended = segment;
    ByteBuffer bytes = ByteBuffer.wrap(frames.array());
    while (bytes.hasRemaining()) {
      SegmentFrame frame = SegmentFrame.read(bytes);
      extended = extended.with(frame.header(), frame.content().remaining());
    }
    return extended;
  }

  private SegmentCopies() {}
}
