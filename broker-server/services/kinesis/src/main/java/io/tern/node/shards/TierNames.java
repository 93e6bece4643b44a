package io.tern.node.shards;

import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of a partition's objects in the bucket. Those of a shard sort by their first number,
 * and two objects with different content never have the same name.
 *
 * <pre>
 * tier/tern-tier                          the marker, which identifies the bucket
 * tier/stream/shard/first number-digest   a segment and its index
 * </pre>
 */
public record TierNames(long tier) {
  private static final int DIGEST_DIGITS = 16;
  private static final Pattern SEGMENT = Pattern.compile("(\\d{19})-[0-9a-f]{16}");

  /** All that the partition writes and deletes is in this folder. */
  public String folder() {
    return HexFormat.of().toHexDigits(tier) + "/";
  }

  public String marker() {
    return markerOf(folder());
  }

  /** The marker of the folder that has this object. */
  static String markerOf(String object) {
    return object.substring(0, object.indexOf('/') + 1) + "tern-tier";
  }

  public String folder(ShardKey shard) {
    return folder() + shard.folder();
  }

  /**
   * The name of a segment's object.
   *
   * @param sha256 of the object, in hexadecimal digits
   */
  public String object(ShardKey shard, long firstNumber, String sha256) {
    return folder(shard) + digits(firstNumber) + "-" + sha256.substring(0, DIGEST_DIGITS);
  }

  /** Whether the name is that of one of the shard's segments that begin before the number. */
  public boolean isBefore(String name, ShardKey shard, long number) {
    String folder = folder(shard);
    if (!name.startsWith(folder)) {
      return false;
    }
    Matcher segment = SEGMENT.matcher(name.substring(folder.length()));
    return segment.matches() && segment.group(1).compareTo(digits(number)) < 0;
  }

  /** Whether the name sorts after those for which {@link #isBefore} is true. */
  public boolean isPast(String name, ShardKey shard, long number) {
    return name.compareTo(folder(shard) + digits(number)) >= 0;
  }

  private static String digits(long number) {
    return String.format(Locale.ROOT, "%019d", number);
  }
}
