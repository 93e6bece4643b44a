package io.tern.node.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of a node's disk the records of streams may take: the value of {@code --stream-quota}.
 *
 * @param amount a percentage of the disk's size, or bytes
 */
public record StreamQuota(long amount, boolean isPercentage) {
  public static final String DEFAULT_TEXT = "50%";

  private static final Pattern FORM = Pattern.compile("(\\d{1,18})(%|([KMGT])iB?)?");
  private static final int WHOLE_PERCENT = 100;
  private static final int BITS_PER_UNIT = 10;

  /**
   * Reads a percentage such as 50%, a size such as 200Gi, or a number of bytes.
   *
   * @throws IllegalArgumentException if it is none of these
   */
  public static StreamQuota parse(String text) {
    Matcher form = FORM.matcher(text);
    if (form.matches()) {
      long number = Long.parseLong(form.group(1));
      boolean isPercentage = "%".equals(form.group(2));
      String unit = form.group(3);
      int shift = unit == null ? 0 : BITS_PER_UNIT * ("KMGT".indexOf(unit) + 1);
      if (number <= (isPercentage ? WHOLE_PERCENT : Long.MAX_VALUE >> shift)) {
        return new StreamQuota(number << shift, isPercentage);
      }
    }
    throw new IllegalArgumentException(
        "--stream-quota is '"
            + text
            + "'; it must be a percentage from 0% to 100%, a size such as 500Mi, 200Gi or 2Ti, or"
            + " a number of bytes");
  }

  /** The quota on a disk of that size. */
  public long bytesOf(long diskBytes) {
    return isPercentage ? diskBytes / WHOLE_PERCENT * amount : amount;
  }
}
