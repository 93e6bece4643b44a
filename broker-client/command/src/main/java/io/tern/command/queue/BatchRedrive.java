package io.tern.command.queue;

import io.tern.command.output.ProgressBar;
import io.tern.command.values.CommandLimits;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.BrowsedMessage;
import io.tern.proto.console.SkippedMessage;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.TakeOutResult;
import io.tern.support.CommandFailure;
import io.tern.support.Pause;
import io.tern.support.rpc.Session;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Redrives the dead letters of subscriptions, rules and schedules, which a move task cannot do.
 * Each batch is one TakeOut, so an interruption loses nothing. Used by {@link RedriveQueue}.
 */
final class BatchRedrive {
  private final Session session;
  private final String url;
  private final String to;
  private final String search;
  private final int perSecond;
  private final Map<String, Long> skipped = new TreeMap<>();
  private long moved;
  private long total;

  /**
   * @param to "source", or the URL of a queue
   * @param search empty for all messages
   * @param perSecond 0 for no limit
   */
  BatchRedrive(Session session, String url, String to, String search, int perSecond) {
    this.search = search;
    this.session = session;
    this.url = url;
    this.to = to;
    this.perSecond = perSecond;
  }

  /** Returns the number of moved messages, or fails with the reasons why some were left. */
  long run(ProgressBar progress) {
    try {
      int parts = 1;
      for (int part = 0; part < parts; part++) {
        parts = redrive(part, progress);
      }
    } finally {
      progress.end();
    }
    if (!skipped.isEmpty()) {
      throw failure(
          skipped.entrySet().stream()
              .map(reason -> "skipped " + reason.getValue() + ": " + reason.getKey())
              .collect(Collectors.joining("; ")));
    }
    return moved;
  }

  /**
   * Takes no more messages than the part had at first, because those that fail again come back.
   * Returns the number of parts.
   */
  private int redrive(int part, ProgressBar progress) {
    int batch =
        perSecond == 0 ? CommandLimits.PEEK_PAGE : Math.min(perSecond, CommandLimits.PEEK_PAGE);
    BrowseMessagesRequest.Builder look =
        BrowseMessagesRequest.newBuilder()
            .setQueueUrl(url)
            .setPart(part)
            .setContains(search)
            .setPreviewBytes(1);
    BrowseMessagesResult page =
        session.console().browseMessages(look.setMaxMessages(batch).build());
    long left = page.getTotal();
    total += left;
    while (true) {
      move(part, page);
      progress.show("moved", moved, total);
      left -= page.getLookedAt();
      if (left <= 0 || page.getNext() == 0) {
        break;
      }
      look.setBeyond(page.getNext()).setMaxMessages((int) Math.min(batch, left));
      page = session.console().browseMessages(look.build());
    }
    if (left > 0 && page.getIncomplete()) {
      throw failure(
          "the rest lies behind a long run of deleted messages; try again in a few minutes");
    }
    return page.getParts();
  }

  private void move(int part, BrowseMessagesResult page) {
    if (page.getMessagesCount() == 0) {
      return;
    }
    if (perSecond > 0 && moved > 0) {
      Pause.forMillis(1_000L * page.getMessagesCount() / perSecond);
    }
    TakeOutRequest.Builder request =
        TakeOutRequest.newBuilder().setQueueUrl(url).setPart(part).setTo(to);
    for (BrowsedMessage message : page.getMessagesList()) {
      request.addNumbers(message.getPeeked().getNumber());
      request.addMessageIds(message.getPeeked().getMessage().getMessageId());
    }
    TakeOutResult result = TakeOuts.all(session, request.build());
    moved += result.getTakenCount();
    for (SkippedMessage message : result.getSkippedList()) {
      if (message.getTryAgain()) {
        throw failure(message.getWhy());
      }
      skipped.merge(message.getWhy().replaceFirst("\\.$", ""), 1L, Long::sum);
    }
  }

  private CommandFailure failure(String why) {
    return CommandFailure.refused("moved " + moved + " of " + total + " messages; " + why);
  }
}
