package io.tern.node.destinations;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Text as a prefix, and as a partition key in one. For the fuzzer. */
public final class PrefixInput {
  private static final Prefix KEYED = new Prefix("a/!{partitionKeyFromQuery:k}/");

  private PrefixInput() {}

  public static void read(String text) {
    Prefix.Context context =
        new Prefix.Context(
            Instant.EPOCH.atZone(ZoneOffset.UTC), "", Map.of("partitionKeyFromQuery:k", text));
    try {
      if (List.of(KEYED.evaluate(context).split("/", -1)).contains("..")) {
        throw new AssertionError("a key leaves its prefix");
      }
      var _ = new Prefix(text).evaluate(context);
    } catch (IllegalArgumentException refused) {
      // That is its way to refuse.
    }
  }
}
