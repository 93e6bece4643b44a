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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The arguments that select messages by their numbers or by a search, and the call that moves or
 * deletes them.
 */
final class SelectedMessages {

  @CommandLine.Parameters(index = "0", paramLabel = "NAME", description = "The name of the queue.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "NUMBER",
      description = "The message numbers, at most 100.")
  private List<Long> numbers = new ArrayList<>();

  @CommandLine.Option(
      names = "--part",
      paramLabel = "N",
      description =
          "For a queue that is spread or has moved: the part that tern queue search shows.")
  private @Nullable Integer part;

  @CommandLine.Option(
      names = "--in-flight",
      description =
          "Also takes messages that are in flight, which a consumer may still be processing.")
  private boolean inFlight;

  @CommandLine.Mixin private Matches matches = new Matches();

  /** Deletes the messages if they have no destination. Returns the exit code. */
  int remove(Console console, ClientOptions client, MessageDestination to, boolean all)
      throws IOException {
    boolean searches = all || !matches.search().isEmpty();
    if (searches == !numbers.isEmpty() || (searches && part != null)) {
      throw CommandFailure.usage(
          "give either the numbers of messages, or a filter such as --where");
    }
    if (searches) {
      return client.ask(
          console,
          session ->
              matches.take(
                  new MoveProgressView(console, session, name), to.resolve(session), inFlight));
    }
    if (matches.isDryRun() || matches.returnsAtOnce() || matches.rate() != null) {
      throw CommandFailure.usage("--dry-run, --rate and --no-wait need a filter such as --where");
    }
    return client.run(session -> {
      String url = QueueNames.url(session, name);
      TakeOutResult result =
          TakeOuts.all(
              session,
              TakeOutRequest.newBuilder()
                  .setQueueUrl(url)
                  .setPart(part(session, url))
                  .addAllNumbers(numbers)
                  .setInFlight(inFlight)
                  .setTo(to.resolve(session))
                  .build());
      answer(result, to.count() == 0).print(client.output(), console.out());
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
      throw CommandFailure.usage(
          "queue \"" + name + "\" has several parts: give the --part that tern queue search shows");
    }
    return 0;
  }

  private Answer answer(TakeOutResult result, boolean delete) {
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
