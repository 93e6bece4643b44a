package io.tern.protocols;

import com.google.protobuf.ByteString;
import java.util.Base64;

/**
 * Encodes the blobs of one JSON document. The JDK's vectorized encoder takes only whole arrays, so
 * each blob passes through small arrays that are reused and stay in the processor's cache.
 */
final class Base64Blocks {
  /** A multiple of three, so that blocks need no padding. */
  private static final int STEP_BYTES = 96;

  private static final int STEPS = 32;

  private final byte[][] blocks = new byte[STEPS + 1][];
  private byte[] encoded = {};

  void encode(ByteString blob, DocumentWriter out) {
    int length = blob.size();
    out.reserve(Math.ceilDiv(length, 3) * 4);
    for (int at = 0; at < length; at += STEPS * STEP_BYTES) {
      encodeBlock(blob.substring(at, Math.min(length, at + STEPS * STEP_BYTES)), out);
    }
  }

  private void encodeBlock(ByteString part, DocumentWriter out) {
    int length = part.size();
    byte[] block = block(Math.ceilDiv(length, STEP_BYTES));
    part.copyTo(block, 0);
    int padding = Math.floorMod(-length, 3);
    for (int i = 0; i < padding; i++) {
      block[length + i] = 0;
    }
    var _ = Base64.getEncoder().encode(block, encoded);
    int characters = (length + padding) / 3 * 4;
    for (int i = 1; i <= padding; i++) {
      encoded[characters - i] = '=';
    }
    out.append(encoded, 0, characters);
  }

  private byte[] block(int steps) {
    byte[] block = blocks[steps];
    if (block == null) {
      block = new byte[steps * STEP_BYTES];
      blocks[steps] = block;
      if (encoded.length < block.length / 3 * 4) {
        encoded = new byte[block.length / 3 * 4];
      }
    }
    return block;
  }
}
