package io.tern.state.limits;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Hides a message twice as long with each receive, from the first time up to the ceiling. A queue's
 * tag sets it, as {@code 10s..15m}.
 */
public record RetryBackoff(long firstMillis, long ceilingMillis) {
  public static final String TAG = "tern:retry-backoff";

  private static final Pattern FORM =
      Pattern.compile("([0-9]{1,5})([smh])\\.\\.([0-9]{1,5})([smh])");

  /** Null for no text, and for one that is no backoff: an older node may have stored any. */
  public static @Nullable RetryBackoff parse(@Nullable String text) {
    Matcher range = FORM.matcher(text == null ? "" : text);
    if (!range.matches()) {
      return null;
    }
    long first = millis(range.group(1), range.group(2));
    long ceiling = millis(range.group(3), range.group(4));
    return first > 0 && first <= ceiling && ceiling <= Limits.VISIBILITY_MILLIS
        ? new RetryBackoff(first, ceiling)
        : null;
  }

  private static long millis(String number, String unit) {
    return Long.parseLong(number)
        * switch (unit) {
          case "h" -> 3_600_000;
          case "m" -> 60_000;
          default -> 1_000;
        };
  }

  /** Never less than the visibility timeout, which is the time that a consumer may need. */
  long hiddenMillis(long visibilityMillis, int receives) {
    long doubled = Math.max(firstMillis, visibilityMillis) << Math.clamp(receives - 1, 0, 32);
    return Math.max(visibilityMillis, Math.min(doubled, ceilingMillis));
  }
}
