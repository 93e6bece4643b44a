package io.tern.command.queue;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.Moment;
import io.tern.command.values.PauseOption;
import io.tern.proto.console.EraseQueueRequest;
import io.tern.proto.console.KeptQueue;
import io.tern.proto.console.ListDeletedQueuesRequest;
import io.tern.proto.console.UndeleteQueueRequest;
import io.tern.proto.console.UndeleteQueueResult;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern queue deleted}, {@code undelete} and {@code erase}. */
public final class DeletedQueues {
  private DeletedQueues() {}

  private static Value.Fields value(KeptQueue queue) {
    return Value.fields()
        .with("name", queue.getName())
        .with("id", queue.getId())
        .with("messages", queue.getMessages())
        .with("deleted", Moment.written(queue.getDeletedMillis()));
  }

  /** The arguments that name one deleted queue. */
  static final class Choice {
    @CommandLine.Parameters(paramLabel = "NAME", description = "The name that the queue had.")
    private String name = "";

    @CommandLine.Option(
        names = "--id",
        paramLabel = "N",
        description =
            "If several deleted queues have that name: the ID that tern queue deleted shows.")
    private long id;
  }

  /** {@code tern queue deleted}. */
  @CommandLine.Command(
      name = "deleted",
      description =
          "Lists the deleted queues that can be undeleted. A queue that had messages is kept for a day.",
      footer = "  tern queue deleted")
  public static final class Show implements Callable<Integer> {
    private final Console console;

    @CommandLine.Mixin private ClientOptions client = new ClientOptions();

    public Show(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws IOException {
      return client.ask(
          console,
          session -> {
            List<KeptQueue> queues =
                session
                    .console()
                    .listDeletedQueues(ListDeletedQueuesRequest.getDefaultInstance())
                    .getQueuesList();
            List<List<String>> rows =
                queues.stream()
                    .map(each ->
                        List.of(
                            each.getName(),
                            Long.toString(each.getId()),
                            Long.toString(each.getMessages()),
                            Moment.written(each.getDeletedMillis()),
                            Moment.written(each.getKeptUntilMillis())))
                    .toList();
            return Answer.of(
                new Table(List.of("NAME", "ID", "MESSAGES", "DELETED", "KEPT UNTIL"), rows),
                "no deleted queues",
                Value.fields()
                    .with(
                        "queues",
                        queues.stream()
                            .map(each ->
                                value(each)
                                    .with("keptUntil", Moment.written(each.getKeptUntilMillis())))
                            .toList()));
          });
    }
  }

  /** {@code tern queue undelete}. */
  @CommandLine.Command(
      name = "undelete",
      description = "Brings back a deleted queue with its messages and settings.",
      footer = "  tern queue undelete orders")
  public static final class Undelete implements Callable<Integer> {
    private final Console console;

    @CommandLine.Mixin private Choice queue = new Choice();

    @CommandLine.Option(
        names = "--as",
        paramLabel = "NAME",
        description = "Another name for it, if a new queue has taken its own.")
    private String newName = "";

    @CommandLine.Mixin private ClientOptions client = new ClientOptions();

    public Undelete(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws IOException {
      UndeleteQueueRequest request =
          UndeleteQueueRequest.newBuilder()
              .setQueueName(queue.name)
              .setId(queue.id)
              .setNewName(newName)
              .build();
      return client.ask(
          console,
          session -> {
            UndeleteQueueResult result = session.console().undeleteQueue(request);
            return Answer.of(
                "queue \""
                    + queue.name
                    + "\" is back"
                    + (newName.isEmpty() ? "" : " as \"" + newName + "\"")
                    + (result.hasPause() ? ", and is " + PauseOption.words(result.getPause()) : ""),
                value(result.getQueue())
                    .with("url", result.getQueueUrl())
                    .with("paused", result.hasPause()));
          });
    }
  }

  /** {@code tern queue erase}. */
  @CommandLine.Command(
      name = "erase",
      description = "Removes a deleted queue and its messages now. You cannot undo this.",
      footer = "  tern queue erase orders")
  public static final class Erase implements Callable<Integer> {
    private final Console console;

    @CommandLine.Mixin private Choice queue = new Choice();
    @CommandLine.Mixin private ClientOptions client = new ClientOptions();

    public Erase(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws IOException {
      EraseQueueRequest request =
          EraseQueueRequest.newBuilder().setQueueName(queue.name).setId(queue.id).build();
      return client.ask(
          console,
          session ->
              Answer.of(
                  "the deleted queue \"" + queue.name + "\" is erased",
                  value(session.console().eraseQueue(request).getQueue()).with("erased", true)));
    }
  }
}
