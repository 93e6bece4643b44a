package io.tern.state.index;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a partition's machine stores its index. A read sees every earlier write. Any method may
 * throw {@link IndexFailure}.
 */
public interface IndexRows {
  byte @Nullable [] get(byte[] key);

  /** The values of the first rows of a range, or of its last rows in descending order. */
  List<byte[]> scan(byte[] from, byte[] end, int limit, boolean isDescending);

  void put(byte[] key, byte[] value);

  void delete(byte[] key);

  /** Keys are compared as unsigned bytes, and the end is excluded. */
  void deleteRange(byte[] from, byte[] end);
}
