package org.apache.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The checksum of Ratis' log entries, computed by the processor's own instruction.
 *
 * <p>Written by Tern to stand before the class of the same name in Ratis, which uses lookup tables
 * and took a tenth of a node's CPU for large entries. The values are the same, so it does not
 * matter for correctness which of the two is loaded.
 */
public final class PureJavaCrc32C implements Checksum {
  private final CRC32C crc = new CRC32C();

  @Override
  public void update(int value) {
    crc.update(value);
  }

  @Override
  public void update(byte[] bytes, int offset, int length) {
    crc.update(bytes, offset, length);
  }

  @Override
  public void update(ByteBuffer bytes) {
    crc.update(bytes);
  }

  @Override
  public long getValue() {
    return crc.getValue();
  }

  @Override
  public void reset() {
    crc.reset();
  }
}
