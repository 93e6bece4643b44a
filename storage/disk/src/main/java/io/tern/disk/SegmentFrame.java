package io.tern.disk;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Some consecutive records in a segment file, which is a sequence of such frames. The content is
 * opaque, and the header has a checksum of its own, so a damaged length is never believed.
 *
 * <pre>
 * first number 8 bytes, records 4, time 8, flags 1, content length 4, content CRC 4, header CRC 4
 * </pre>
 *
 * @param crc the CRC-32C of the content
 * @param content nobody changes its bytes or its position
 */
public record SegmentFrame(
    long firstNumber, int records, long millis, boolean encrypted, int crc, ByteBuffer content) {
  public static final int HEADER_BYTES = 33;
  private static final int CHECKED_BYTES = HEADER_BYTES - Integer.BYTES;
  private static final int CRC_OFFSET = CHECKED_BYTES - Integer.BYTES;
  private static final int LENGTH_OFFSET = CRC_OFFSET - Integer.BYTES;
  private static final byte ENCRYPTED = 1;

  /** The CRC-32C of the remaining bytes. The buffer's position stays. */
  public static int crcOf(ByteBuffer bytes) {
    return crcOf(bytes, bytes.position(), bytes.remaining());
  }

  private static int crcOf(ByteBuffer bytes, int start, int length) {
    CRC32C crc = new CRC32C();
    if (bytes.hasArray()) {
      crc.update(bytes.array(), bytes.arrayOffset() + start, length);
    } else {
      crc.update(bytes.slice(start, length));
    }
    return (int) crc.getValue();
  }

  /**
   * The size of the frame at the buffer's position, by its verified header. The position stays.
   *
   * @throws UnreadableBytes if the header is damaged or incomplete
   */
  public static int bytesAt(ByteBuffer bytes) {
    if (bytes.remaining() < HEADER_BYTES) {
      throw new UnreadableBytes("The header of a frame is incomplete.");
    }
    int start = bytes.position();
    int length = bytes.getInt(start + LENGTH_OFFSET);
    if (bytes.getInt(start + CHECKED_BYTES) != crcOf(bytes, start, CHECKED_BYTES)
        || length < 0
        || length > Integer.MAX_VALUE - HEADER_BYTES) {
      throw new UnreadableBytes("The header of a frame has a wrong checksum.");
    }
    return HEADER_BYTES + length;
  }

  /**
   * Reads and verifies the frame at the buffer's position, and moves the position past it.
   *
   * @throws UnreadableBytes if the frame is damaged or incomplete
   */
  public static SegmentFrame read(ByteBuffer bytes) {
    verify(bytes, bytesAt(bytes));
    return reread(bytes);
  }

  /**
   * Verifies the content of the frame at the buffer's position. The position stays.
   *
   * @param frameBytes the result of {@link #bytesAt}, which has verified the header
   */
  static void verify(ByteBuffer bytes, int frameBytes) {
    if (frameBytes > bytes.remaining()) {
      throw new UnreadableBytes("The content of a frame is incomplete.");
    }
    int start = bytes.position();
    if (bytes.getInt(start + CRC_OFFSET)
        != crcOf(bytes, start + HEADER_BYTES, frameBytes - HEADER_BYTES)) {
      throw new UnreadableBytes("The content of a frame has a wrong checksum.");
    }
  }

  /** As {@link #read}, for a frame that was verified when it was read from its file. */
  public static SegmentFrame reread(ByteBuffer bytes) {
    long firstNumber = bytes.getLong();
    int records = bytes.getInt();
    long millis = bytes.getLong();
    byte flags = bytes.get();
    int length = bytes.getInt();
    int crc = bytes.getInt();
    bytes.position(bytes.position() + Integer.BYTES);
    ByteBuffer content = bytes.slice(bytes.position(), length);

    bytes.position(bytes.position() + length);
    return new SegmentFrame(firstNumber, records, millis, flags == ENCRYPTED, crc, content);
  }

  /** The bytes that stand before the content. */
  public byte[] header() {
    ByteBuffer header =
        ByteBuffer.allocate(HEADER_BYTES)
            .putLong(firstNumber)
            .putInt(records)
            .putLong(millis)
            .put(encrypted ? ENCRYPTED : 0)
            .putInt(content.remaining())
            .putInt(crc);
    return header.putInt(crcOf(header, 0, CHECKED_BYTES)).array();
  }

  /** The size of the header and the content. */
  public int bytes() {
    return HEADER_BYTES + content.remaining();
  }

  /** The number after that of its last record. */
  public long endNumber() {
    return firstNumber + records;
  }
}
