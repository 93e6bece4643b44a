package io.tern.node.edge;

import io.tern.state.limits.ConnectionLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * The body of a request while it comes in. Large chunks are kept as they are and small ones are
 * gathered in blocks: an array that doubled would hold much more than a slow sender has sent. Used
 * by {@link Exchange}.
 */
final class UploadedBody {
  private static final byte[] NOTHING = {};

  /** From this size on, keeping a chunk costs less than copying it. */
  private static final int KEPT_BYTES = 4_096;

  private final List<Part> parts = new ArrayList<>();

  /** What follows the parts. Most bodies are a single block and have no parts. */
  private byte[] block = NOTHING;

  private int length;
  private int free;

  /** A piece of the body that can be copied from, now or later. */
  @FunctionalInterface
  interface Chunk {
    void copy(int from, int to, byte[] target, int at);
  }

  private record Part(Chunk source, int from, int to) {}

  /** Bytes that came. */
  int length() {
    return length;
  }

  /** Bytes of memory that so many more would take beside what is there. */
  int memoryFor(int bytes) {
    int missing = Math.max(0, bytes - free);
    if (missing >= KEPT_BYTES) {
      return bytes;
    }
    return missing == 0
        ? 0
        : Math.max(missing, Math.min(length, ConnectionLimits.UPLOAD_STEP_BYTES));
  }

  /** Takes the next bytes. */
  void append(int bytes, Chunk chunk) {
    int memory = memoryFor(bytes);
    int fitting = Math.min(free, bytes);
    if (fitting > 0) {
      chunk.copy(0, fitting, block, block.length - free);
    }
    free -= fitting;
    if (bytes - fitting >= KEPT_BYTES) {
      closeBlock();
      parts.add(new Part(chunk, fitting, bytes));
    } else if (memory > 0) {
      closeBlock();
      block = new byte[memory];
      chunk.copy(fitting, bytes, block, 0);
      free = memory - (bytes - fitting);
    }
    length += bytes;
  }

  private void closeBlock() {
    byte[] full = block;
    if (full.length > 0) {
      Chunk source = (from, to, target, at) -> System.arraycopy(full, from, target, at, to - from);
      parts.add(new Part(source, 0, full.length));
      block = NOTHING;
    }
  }

  /** Its first bytes: they tell in which protocol the caller speaks. */
  byte[] start() {
    return parts.isEmpty() ? block : first(parts.getFirst().to());
  }

  /** All of it in one piece. */
  byte[] whole() {
    byte[] whole = first(length);
    parts.clear();
    block = whole;
    free = 0;
    return whole;
  }

  private byte[] first(int bytes) {
    if (parts.isEmpty() && block.length == bytes) {
      return block;
    }
    byte[] first = new byte[bytes];
    int at = 0;
    for (int i = 0; i < parts.size() && at < bytes; i++) {
      Part part = parts.get(i);
      int used = Math.min(part.to() - part.from(), bytes - at);
      part.source().copy(part.from(), part.from() + used, first, at);
      at += used;
    }
    System.arraycopy(block, 0, first, at, bytes - at);
    return first;
  }

  /** Forgets the bytes. */
  void clear() {
    parts.clear();
    block = NOTHING;
    length = 0;
    free = 0;
  }
}
