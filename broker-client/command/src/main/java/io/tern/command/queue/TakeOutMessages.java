package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.BrowseMessagesRequest;
import io.tern.proto.console.SkippedMessage;
import io.tern.proto.console.TakeOutRequest;
import io.tern.proto.console.TakeOutResult;
import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern queue take-out}. */
@CommandLine.Command(
    name = "take-out",
    description = {
      "Moves or deletes individual messages, by the numbers that tern queue search shows.",
      "Moved messages get new IDs. In-flight messages are skipped. If any message is"
          + " skipped, the exit code is 1."
    },
    footer = {
      "  tern queue take-out failed 1 2 --to-source",
      "  tern queue take-out failed 3 --to orders",
      "  tern queue take-out failed 4 --delete"
    })
public final class TakeOutMessages implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "NUMBER",
      description = "The message numbers, at most 100.")
  private List<Long> numbers = new ArrayList<>();

  @CommandLine.Option(
      names = "--to",
      paramLabel = "NAME",
      description = "Moves the messages to this queue.")
  private @Nullable String destination;

  @CommandLine.Option(
      names = "--to-source",
      description = "Moves each dead-lettered message back to its source queue or subscription.")
  private boolean toSource;

  @CommandLine.Option(
      names = "--delete",
      description = "Deletes the messages. You cannot undo this.")
  private boolean delete;

  @CommandLine.Option(
      names = "--part",
      paramLabel = "N",
      description =
          "For a queue that is spread over several partitions: the part that tern queue"
              + " search shows.")
  private @Nullable Integer part;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public TakeOutMessages(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    if (Stream.of(destination != null, toSource, delete).filter(given -> given).count() != 1) {
      throw CommandFailure.usage("give one of --to, --to-source and --delete");
    }
    return client.run(session -> {
      String url = QueueNames.url(session, name);
      TakeOutResult result =
          session
              .console()
              .takeOut(
                  TakeOutRequest.newBuilder()
                      .setQueueUrl(url)
                      .setPart(part(session, url))
                      .addAllNumbers(numbers)
                      .setTo(to(session))
                      .build());
      answer(result).print(client.output(), console.out());
      return (result.getSkippedCount() == 0 ? Exit.DONE : Exit.FAILED).code();
    });
  }

  /** Each part has a message of that number: a guess might delete the wrong one. */
  private int part(Session session, String url) {
    if (part != null) {
      return part;
    }
    BrowseMessagesRequest look =
        BrowseMessagesRequest.newBuilder()
            .setQueueUrl(url)
            .addNumbers(1)
            .setPreviewBytes(1)
            .build();
    if (session.console().browseMessages(look).getParts() > 1) {
      throw CommandFailure.usage("queue \"" + name + "\" is in several partitions: give --part");
    }
    return 0;
  }

  private String to(Session session) {
    if (destination != null) {
      return QueueNames.url(session, destination);
    }
    return toSource ? "source" : "nowhere";
  }

  private Answer answer(TakeOutResult result) {
    List<String> lines = new ArrayList<>();
    lines.add((delete ? "deleted " : "moved ") + result.getTakenCount() + " of " + numbers.size());
    List<Value> skipped = new ArrayList<>();
    for (SkippedMessage message : result.getSkippedList()) {
      lines.add("skipped " + message.getNumber() + ": " + message.getWhy());
      skipped.add(Value.fields().with("number", message.getNumber()).with("why", message.getWhy()));
    }
    return new Answer(
        lines,
        Value.fields()
            .with("queue", name)
            .with("taken", result.getTakenList().stream().map(Value.Whole::new).toList())
            .with("skipped", skipped));
  }
}
