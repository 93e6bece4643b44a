package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Value;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.TimeRange;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.MoveMatchesRequest;
import io.tern.proto.console.MoveProgress;
import io.tern.support.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that choose messages by a search, and the move task that takes them. */
final class Matches {
  @CommandLine.Option(
      names = "--where",
      paramLabel = "SEARCH",
      description = "Only the messages that tern queue search finds with this text or expression.")
  private @Nullable String where;

  @CommandLine.Mixin private TimeRange period = new TimeRange();

  @CommandLine.Option(names = "--dry-run", description = "Only counts the messages that match.")
  private boolean dryRun;

  @CommandLine.Option(
      names = "--rate",
      paramLabel = "N",
      description = "The maximum number of messages per second, up to 500.")
  private @Nullable Integer rate;

  @CommandLine.Option(
      names = "--no-wait",
      description = "Returns as soon as the task has started in the cluster.")
  private boolean noWait;

  /** Empty without a filter. */
  String search() {
    if (where != null && where.isBlank()) {
      // It is probably a variable that was not set.
      throw CommandFailure.usage("--where must not be empty");
    }
    return period.addedTo(where == null ? "" : where);
  }

  boolean isDryRun() {
    return dryRun;
  }

  boolean returnsAtOnce() {
    return noWait;
  }

  /** Null for no limit. */
  @Nullable Integer rate() {
    return rate;
  }

  /** 0 for no limit. */
  int checkedRate() {
    if (rate != null && (rate < 1 || rate > CommandLimits.MOVE_RATE)) {
      throw CommandFailure.refused("--rate must be between 1 and " + CommandLimits.MOVE_RATE);
    }
    return rate == null ? 0 : rate;
  }

  /**
   * Counts or takes the matches, and fails if any is left.
   *
   * @param to "source", "nowhere", or the URL of a queue
   */
  Answer take(MoveProgressView queue, String to, boolean inFlight) {
    if (dryRun) {
      return count(queue);
    }
    MoveMatchesRequest request =
        MoveMatchesRequest.newBuilder()
            .setQueueUrl(queue.url())
            .setWhere(search())
            .setTo(to)
            .setPerSecond(checkedRate())
            .setInFlight(inFlight)
            .build();
    // Whoever may not watch the task is refused before it starts.
    var _ = queue.moves();
    String handle = queue.session().console().moveMatches(request).getTaskHandle();
    MoveProgress move = noWait ? queue.find(handle) : queue.await(handle);
    if (!noWait && (!move.getStatus().equals("COMPLETED") || move.getSkipped() > 0)) {
      throw CommandFailure.refused(queue.words(move));
    }
    return queue.answer(move);
  }

  private Answer count(MoveProgressView queue) {
    long matches = 0;
    long lookedAt = 0;
    for (int part = 0, parts = 1; part < parts; part++) {
      BrowseMessagesRequest.Builder look =
          BrowseMessagesRequest.newBuilder()
              .setQueueUrl(queue.url())
              .setPart(part)
              .setContains(search())
              .setCountOnly(true);
      do {
        BrowseMessagesResult page = queue.session().console().browseMessages(look.build());
        if (page.getIncomplete()) {
          throw CommandFailure.refused(
              "the count stopped at a long run of deleted messages; try again in a few minutes");
        }
        matches += page.getMatches();
        lookedAt += page.getLookedAt();
        parts = page.getParts();
        look.setBeyond(page.getNext());
      } while (look.getBeyond() > 0);
    }
    return Answer.of(
        "%d of %d messages in \"%s\" match; nothing was changed"
            .formatted(matches, lookedAt, queue.name()),
        Value.fields()
            .with("queue", queue.name())
            .with("matches", matches)
            .with("lookedAt", lookedAt));
  }
}
