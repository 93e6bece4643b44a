package io.tern.chaos.history;

import java.math.BigInteger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One shard as a listing showed it.
 *
 * @param endingSequenceNumber null while it is open
 */
public record ListedShard(
    String id,
    BigInteger firstHash,
    BigInteger lastHash,
    List<String> parents,
    @Nullable String endingSequenceNumber) {

  public boolean isOpen() {
    return endingSequenceNumber == null;
  }

  /** The id of the shard with that index. */
  public static String idOf(int index) {
    return "shardId-%012d".formatted(index);
  }
}
