package io.tern.command.queue;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.TimeRange;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.BrowseMessagesResult;
import io.tern.proto.console.BrowsedMessage;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.OtherAccounts;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine;

/** {@code tern queue search}. */
@CommandLine.Command(
    name = "search",
    description = {
      "Searches the messages in a queue without receiving them.",
      "Each result has a number, which you can pass to tern queue move-messages or"
          + " delete-messages."
    },
    footer = {
      "  tern queue search orders tea",
      "  tern queue search '*' tea",
      "  tern queue search orders 'customer.id = 17 and paid = false' --since 2h --newest --max 1"
    })
public final class SearchMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name of a queue, 'PREFIX*' for several queues, or '*' for all.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TEXT",
      description =
          "The text to find (case-insensitive), or conditions such as 'path = value' for JSON, joined by 'and'. If you omit it,"
              + " every message matches.")
  private String text = "";

  @CommandLine.Mixin private TimeRange period = new TimeRange();

  @CommandLine.Option(
      names = "--max",
      paramLabel = "N",
      defaultValue = "10",
      description = "The maximum number of results (default: 10).")
  private int max = 10;

  @CommandLine.Option(names = "--newest", description = "Searches the newest messages first.")
  private boolean newest;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private int parts = 1;
  private int found;
  private int deniedQueues;
  private long lookedAt;
  private long total;
  private boolean blocked;
  private boolean stopped;

  public SearchMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (max < 1 || max > CommandLimits.PEEKED) {
      throw CommandFailure.usage("--max must be from 1 to " + CommandLimits.PEEKED);
    }
    return client.run(session -> {
      List<String> urls =
          isPrefix()
              ? QueueNames.urls(session, name.substring(0, name.length() - 1), Integer.MAX_VALUE)
              : List.of(QueueNames.url(session, name));
      Optional<String> others = isPrefix() ? OtherAccounts.note(session) : Optional.empty();
      ItemStream items =
          ItemStream.begin(
              client.output(), console.out(), Value.fields().with("queue", name), "messages");
      boolean complete = false;
      try {
        for (String url : urls) {
          searchQueue(session, url, items);
        }
        complete = !blocked && !stopped && deniedQueues == 0;
      } finally {
        items.end(
            List.of(ending()),
            Value.fields()
                .with("found", found)
                .with("lookedAt", lookedAt)
                .with("total", total)
                .with("complete", complete)
                .withIf(others.isPresent(), "leftOut", others.orElse("")));
      }
      others.ifPresent(note -> console.err().println("tern: " + note));
      return 0;
    });
  }

  private boolean isPrefix() {
    return name.endsWith("*");
  }

  private String ending() {
    return "looked at "
        + lookedAt
        + " of "
        + total
        + ", found "
        + found
        + (stopped && !blocked ? "; there may be more, so raise --max" : "")
        + (deniedQueues > 0 ? "; queues skipped for lack of permission: " + deniedQueues : "")
        + (blocked
            ? "; the search stopped at a long run of deleted messages, try it in the other"
                + " direction (with or without --newest)"
            : "");
  }

  private void searchQueue(Session session, String url, ItemStream items) throws IOException {
    try {
      BrowseMessagesResult first = count(session, request(url, 0));
      parts = first.getParts();
      if (parts == 1 && first.getTotal() == 0) {
        return;
      }
      List<Integer> oldestFirst =
          first.getActivePartsCount() == 0
              ? IntStream.range(0, parts).boxed().toList()
              : first.getActivePartsList();
      for (int part : newest ? oldestFirst.reversed() : oldestFirst) {
        search(session, request(url, part), items);
      }
    } catch (StatusRuntimeException refusal) {
      // The list has queues that the caller may not read, and one may have been deleted since.
      if (isPrefix() && Failures.isDenied(refusal)) {
        deniedQueues++;
      } else if (!isPrefix() || !Failures.isMissing(refusal)) {
        throw refusal;
      }
    }
  }

  private static BrowseMessagesRequest.Builder request(String url, int part) {
    return BrowseMessagesRequest.newBuilder().setQueueUrl(url).setPart(part);
  }

  /** Asks for the size of a part and the parts of the queue, and reads one message at most. */
  private static BrowseMessagesResult count(Session session, BrowseMessagesRequest.Builder part) {
    return session.console().browseMessages(part.addNumbers(1).setPreviewBytes(1).build());
  }

  /** Goes through one part; when enough are found already, it only counts its messages. */
  private void search(Session session, BrowseMessagesRequest.Builder request, ItemStream items)
      throws IOException {
    BrowseMessagesResult page;
    if (found == max) {
      page = count(session, request);
      total += page.getTotal();
      stopped |= page.getTotal() > 0;
      return;
    }
    request.setContains(period.addedTo(text)).setNewestFirst(newest);
    do {
      request.setMaxMessages(Math.min(max - found, CommandLimits.PEEK_PAGE));
      page = session.console().browseMessages(request.build());
      lookedAt += page.getLookedAt();
      for (BrowsedMessage message : page.getMessagesList()) {
        show(message, QueueNames.of(request.getQueueUrl()), request.getPart(), items);
      }
      request.setBeyond(page.getNext());
    } while (page.getNext() > 0 && found < max);
    total += page.getTotal();
    stopped |= page.getNext() > 0;
    blocked |= page.getIncomplete();
  }

  private void show(BrowsedMessage browsed, String queue, int part, ItemStream items)
      throws IOException {
    PeekedMessage message = browsed.getPeeked();
    boolean isPublished = !browsed.getPublishedId().isEmpty();
    String origin =
        isPublished
            ? "  published to "
                + TopicNames.of(browsed.getTopicArn())
                + " as "
                + browsed.getPublishedId()
            : "";
    ReceivedMessage printed = new ReceivedMessage(message.getMessage());
    String place =
        (isPrefix() ? "  queue " + queue : "")
            + (parts > 1 ? "  part " + part : "")
            + "  number "
            + message.getNumber();
    items.item(
        printed.lines(PeekMessages.state(message) + place + origin),
        PeekMessages.value(message, printed)
            .withIf(isPrefix(), "queue", queue)
            .with("part", part)
            .withIf(isPublished, "publishedId", browsed.getPublishedId())
            .withIf(isPublished, "topicArn", browsed.getTopicArn()));
    found++;
  }
}
