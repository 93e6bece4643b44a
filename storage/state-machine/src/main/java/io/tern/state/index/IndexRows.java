package io.tern.state.index;

import org.jspecify.annotations.Nullable;

/**
 * Where a partition's machine stores its index. A read sees every earlier write. Any method may
 * throw {@link IndexFailure}.
 */
public interface IndexRows {
  byte @Nullable [] get(byte[] key);

  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /** Keys are compared as unsigned bytes, and the end is excluded. */
  void deleteRange(byte[] from, byte[] end);
}
