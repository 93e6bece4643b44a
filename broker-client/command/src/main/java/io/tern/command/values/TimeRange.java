package io.tern.command.values;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that limit a search to the messages of a period. */
public final class TimeRange {
  @CommandLine.Option(
      names = "--since",
      paramLabel = "TIME",
      converter = Moment.class,
      description =
          "Only messages sent since this time, such as 2026-03-01T14:00:00Z, or within this age, such as 2h.")
  private @Nullable Instant since;

  @CommandLine.Option(
      names = "--until",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "Only messages sent before this time, or older than this age.")
  private @Nullable Instant until;

  /** The search with these conditions added. */
  public String addedTo(String search) {
    List<String> conditions = new ArrayList<>(search.isBlank() ? List.of() : List.of(search));
    if (since != null) {
      conditions.add("sent >= " + since);
    }
    if (until != null) {
      conditions.add("sent < " + until);
    }
    return String.join(" and ", conditions);
  }
}
