package io.tern.protocols;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/** The frames of AWS's event streams: lengths, headers, a payload and two checksums. */
public final class EventFrames {
  public static final String CONTENT_TYPE = "application/vnd.amazon.eventstream";

  private static final int LENGTHS_BYTES = 2 * Integer.BYTES;
  private static final int PRELUDE_BYTES = LENGTHS_BYTES + Integer.BYTES;
  private static final byte TEXT_HEADER = 7;

  private EventFrames() {}

  /**
   * Writes one frame.
   *
   * @param out empty; the payload is written in place
   * @param headers names and values in turn, all short and in ASCII
   */
  public static WireBody frame(
      DocumentWriter out, Consumer<DocumentWriter> payload, String... headers) {
    out.append(new byte[PRELUDE_BYTES]);
    for (int i = 0; i < headers.length; i++) {
      if (i % 2 == 1) {
        out.append(new byte[] {TEXT_HEADER, 0});
      }
      out.append((byte) headers[i].length());
      out.append(headers[i].getBytes(StandardCharsets.US_ASCII));
    }
    int headerBytes = out.size - PRELUDE_BYTES;
    payload.accept(out);
    int checkedBytes = out.size;
    out.append(new byte[Integer.BYTES]);
    ByteBuffer frame = ByteBuffer.wrap(out.bytes).putInt(out.size).putInt(headerBytes);
    frame.putInt(checksum(out.bytes, LENGTHS_BYTES));
    frame.putInt(checkedBytes, checksum(out.bytes, checkedBytes));
    return out.toBody();
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32 crc = new CRC32();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
