package io.tern.disk;

import io.tern.state.Bytes;
import io.tern.state.limits.SegmentLimits;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Reads and verifies a segment's file, wherever it lies. Every method blocks, and throws {@link
 * SegmentDamaged}. Bytes past the segment's length are ignored.
 */
public final class SegmentReader {
  private static final int READ_STEP_BYTES = 64 * 1_024;

  /**
   * The whole frames within {@code maxBytes} from the offset, which is that of a frame. The first
   * frame is returned even if it is larger. No bytes at the segment's end.
   */
  public static Bytes frames(Path file, Segment segment, long offset, int maxBytes) {
    if (offset < 0 || offset > segment.length() || maxBytes < 0) {
      throw new IllegalArgumentException(
          "Cannot read " + maxBytes + " bytes at " + offset + " of " + segment + ".");
    }
    long left = segment.length() - offset;
    if (left == 0 || maxBytes == 0) {
      return Bytes.EMPTY;
    }
    int wanted = (int) Math.min(left, Math.max(maxBytes, SegmentFrame.HEADER_BYTES));
    byte[] read = read(file, segment, offset, wanted);
    int end = 0;
    try {
      int first = SegmentFrame.bytesAt(ByteBuffer.wrap(read));
      if (first > wanted && first <= left) {
        read = read(file, segment, offset, first);
      }
      ByteBuffer bytes = ByteBuffer.wrap(read);
      while (bytes.hasRemaining()) {
        // The range may end within a frame, but the segment may not.
        boolean mayBeCut = end > 0 && read.length < left;
        if (mayBeCut && bytes.remaining() < SegmentFrame.HEADER_BYTES) {
          break;
        }
        int frameBytes = SegmentFrame.bytesAt(bytes);
        if (mayBeCut && bytes.remaining() < frameBytes) {
          break;
        }
        SegmentFrame.verify(bytes, frameBytes);
        end += frameBytes;
        bytes.position(end);
      }
    } catch (UnreadableBytes e) {
      throw new SegmentDamaged(segment.path(), offset + end, String.valueOf(e.getMessage()));
    }
    return Bytes.of(end == read.length ? read : Arrays.copyOf(read, end));
  }

  /**
   * Compares all of the file with the segment's length and digest.
   *
   * @param progress is told the size of each piece that was read; it may wait, or throw
   */
  public static void verify(Path file, Segment segment, LongConsumer progress) {
    Segment seen = Segment.empty(segment.path());
    while (seen.length() < segment.length()) {
      Bytes piece = frames(file, segment, seen.length(), SegmentLimits.BUFFER_BYTES);
      ByteBuffer frames = ByteBuffer.wrap(piece.array());
      while (frames.hasRemaining()) {
        int contentBytes = SegmentFrame.bytesAt(frames) - SegmentFrame.HEADER_BYTES;
        byte[] header = new byte[SegmentFrame.HEADER_BYTES];
        frames.get(header).position(frames.position() + contentBytes);
        seen = seen.with(header, contentBytes);
      }
      progress.accept(piece.size());
    }
    if (!seen.digest().equals(segment.digest())) {
      throw new SegmentDamaged(segment.path(), 0, "It holds other frames than the log had.");
    }
  }

  private static byte[] read(Path file, Segment segment, long offset, int length) {
    // Unlike a channel, this neither fails on an interrupt nor keeps a buffer for each thread.
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      byte[] bytes = new byte[length];
      in.seek(offset);
      // The JDK reads through a native buffer of the requested size, which should fit in the cache.
      for (int at = 0; at < length; at += READ_STEP_BYTES) {
        in.readFully(bytes, at, Math.min(READ_STEP_BYTES, length - at));
      }
      return bytes;
    } catch (EOFException _) {
      throw new SegmentDamaged(
          segment.path(), offset, "The file has only " + file.toFile().length() + " bytes.");
    } catch (IOException e) {
      if (DiskFault.of(e).orElse(null) == DiskFault.TOO_MANY_FILES) {
        throw new UncheckedIOException("Cannot open " + file + ".", e);
      }
      throw new SegmentDamaged(segment.path(), offset, "The file cannot be read: " + e);
    }
  }

  private SegmentReader() {}
}
