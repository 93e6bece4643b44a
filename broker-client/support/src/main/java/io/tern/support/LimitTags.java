package io.tern.support;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tags that set a limit for a queue. Older nodes and AWS store them without acting on them. */
public final class LimitTags {
  public static final String MESSAGES = "tern:max-messages";
  public static final String BYTES = "tern:max-bytes";

  /** How long messages may wait before the queue needs attention. */
  public static final String WAIT_SECONDS = "tern:max-wait-seconds";

  private static final List<String> KEYS = List.of(MESSAGES, BYTES, WAIT_SECONDS);
  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

  private LimitTags() {}

  /** Whether the tag looks like a limit and would not be one. */
  public static boolean isInvalid(String key, String value) {
    return KEYS.contains(key) && number(value) == 0;
  }

  /** An older node may have stored any text, which counts as 0. */
  public static long number(@Nullable String text) {
    return text != null && NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
  }
}
