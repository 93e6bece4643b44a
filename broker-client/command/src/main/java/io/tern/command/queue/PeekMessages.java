package io.tern.command.queue;

import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.proto.messaging.PeekRequest;
import io.tern.proto.messaging.PeekResult;
import io.tern.proto.messaging.PeekedMessage;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue peek}. */
@CommandLine.Command(
    name = "peek",
    description = {
      "Shows the messages in a queue without receiving them.",
      "The messages stay visible, and their receive counts do not change. In-flight and"
          + " delayed messages are included. They are listed in the order in which they were"
          + " sent, oldest first."
    },
    footer = {
      "  tern queue peek orders",
      "  tern queue peek orders --newest --max 3",
      "  tern queue peek failed --max 1000 --output json"
    })
public final class PeekMessages implements Callable<Integer> {
  /** The upper bits of a peeked message's number name its part. */
  private static final int PART_SHIFT = 56;

  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Option(
      names = "--max",
      paramLabel = "N",
      defaultValue = "10",
      description = "The maximum number of messages to show (default: 10).")
  private int max = 10;

  @CommandLine.Option(names = "--newest", description = "Shows the newest messages first.")
  private boolean newest;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  private long shown;

  /** Whether the cluster has shown all that it can of a queue in several partitions. */
  private boolean atLastPage;

  public PeekMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (max < 1 || max > CommandLimits.PEEKED) {
      throw CommandFailure.usage("--max must be from 1 to " + CommandLimits.PEEKED);
    }
    return client.run(session -> {
      String url = QueueNames.url(session, name);
      ItemStream items =
          ItemStream.begin(
              client.output(), console.out(), Value.fields().with("queue", name), "messages");
      boolean complete = false;
      List<String> ending = List.of();
      try {
        complete = show(session, url, items);
        ending = ending(complete);
      } finally {
        items.end(ending, Value.fields().with("shown", shown).with("complete", complete));
      }
      return 0;
    });
  }

  private List<String> ending(boolean complete) {
    if (!complete && atLastPage) {
      return List.of(
          "no more messages can be shown, because the queue is spread over several partitions");
    }
    if (!complete) {
      return List.of(
          "more messages may exist, but the scan stopped at a long run of deleted"
              + " messages; try again later");
    }
    return shown == 0 ? List.of("no messages") : List.of();
  }

  /** Page after page; false when the cluster gave up before the end. */
  private boolean show(Session session, String url, ItemStream items) throws IOException {
    long beyond = 0;
    while (shown < max) {
      PeekResult page =
          session
              .messaging()
              .peek(
                  PeekRequest.newBuilder()
                      .setQueueUrl(url)
                      .setMaxMessages((int) Math.min(max - shown, CommandLimits.PEEK_PAGE))
                      .setNewestFirst(newest)
                      .setBeyond(beyond)
                      .build());
      for (PeekedMessage message : page.getMessagesList()) {
        ReceivedMessage printed = new ReceivedMessage(message.getMessage());
        Value.Fields value = value(message, printed);
        long part = message.getNumber() >>> PART_SHIFT;
        items.item(printed.lines(state(message)), part == 0 ? value : value.with("part", part));
        beyond = message.getNumber();
        shown++;
      }
      atLastPage = page.getLastPage();
      if (atLastPage) {
        return !page.getIncomplete() && (shown == max || shown < CommandLimits.PEEK_PAGE);
      }
      if (page.getIncomplete() || page.getMessagesCount() == 0) {
        return !page.getIncomplete();
      }
    }
    return true;
  }

  static String state(PeekedMessage message) {
    String left = String.format(Locale.ROOT, "%.1fs", message.getHiddenMillis() / 1_000.0);
    return switch (message.getState()) {
      case IN_FLIGHT -> "in flight for " + left;
      case DELAYED -> "delayed for " + left;
      case VISIBLE, STATE_UNSPECIFIED, UNRECOGNIZED -> "visible";
    };
  }

  static Value.Fields value(PeekedMessage message, ReceivedMessage printed) {
    return printed
        .value()
        .with("number", message.getNumber() & ((1L << PART_SHIFT) - 1))
        .with("state", message.getState().name())
        .with("hiddenMillis", message.getHiddenMillis());
  }
}
