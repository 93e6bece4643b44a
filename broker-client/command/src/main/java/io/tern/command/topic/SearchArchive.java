package io.tern.command.topic;

import io.tern.command.output.Console;
import io.tern.command.output.ItemStream;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.TimeRange;
import io.tern.proto.console.ArchivedMessage;
import io.tern.proto.console.SearchArchiveRequest;
import io.tern.proto.console.SearchArchiveResult;
import io.tern.support.CommandFailure;
import io.tern.support.Printable;
import io.tern.support.rpc.TopicNames;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern topic search}. */
@CommandLine.Command(
    name = "search",
    description = {
      "Searches the archive of a FIFO topic, oldest message first.",
      "Each result has a number, which you can pass to tern topic delete-message."
    },
    footer = "  tern topic search ledger.fifo 'customer.id = 17'")
public final class SearchArchive implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the topic.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TEXT",
      description = "The text or conditions, as for tern queue search.")
  private String text = "";

  @CommandLine.Mixin private TimeRange period = new TimeRange();

  @CommandLine.Option(
      names = "--max",
      paramLabel = "N",
      defaultValue = "10",
      description = "The maximum number of results (default: 10).")
  private int max = 10;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public SearchArchive(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (max < 1 || max > CommandLimits.PEEKED) {
      throw CommandFailure.usage("--max must be from 1 to " + CommandLimits.PEEKED);
    }
    return client.run(session -> {
      SearchArchiveRequest.Builder request =
          SearchArchiveRequest.newBuilder()
              .setTopicArn(TopicNames.arn(session, name))
              .setContains(period.addedTo(text));
      ItemStream items =
          ItemStream.begin(
              client.output(), console.out(), Value.fields().with("topic", name), "messages");
      int found = 0;
      long lookedAt = 0;
      do {
        SearchArchiveResult page =
            session
                .console()
                .searchArchive(
                    request.setMaxMessages(Math.min(max - found, CommandLimits.PEEK_PAGE)).build());
        for (ArchivedMessage message : page.getMessagesList()) {
          show(message, items);
        }
        found += page.getMessagesCount();
        lookedAt += page.getLookedAt();
        request.setBeyond(page.getNext());
      } while (request.getBeyond() > 0 && found < max);
      boolean complete = request.getBeyond() == 0;
      items.end(
          List.of(
              "looked at "
                  + lookedAt
                  + ", found "
                  + found
                  + (complete ? "" : "; raise --max to search further")),
          Value.fields()
              .with("found", found)
              .with("lookedAt", lookedAt)
              .with("complete", complete));
      return 0;
    });
  }

  private static void show(ArchivedMessage message, ItemStream items) throws IOException {
    String published = Instant.ofEpochMilli(message.getPublishedMillis()).toString();
    items.item(
        List.of(
            "--- %s  published %s  group %s  number %d"
                .formatted(
                    message.getMessageId(),
                    published,
                    Printable.cell(message.getGroup()),
                    message.getNumber()),
            Printable.text(message.getMessage())),
        Value.fields()
            .with("number", message.getNumber())
            .with("messageId", message.getMessageId())
            .with("published", published)
            .with("group", message.getGroup())
            .with("body", message.getMessage()));
  }
}
