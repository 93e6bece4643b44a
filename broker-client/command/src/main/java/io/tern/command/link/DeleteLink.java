package io.tern.command.link;

import io.grpc.StatusRuntimeException;
import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.DeleteLinkRequest;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.OtherAccounts;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern link delete}. */
@CommandLine.Command(
    name = "delete",
    description = {
      "Deletes links. It deletes none while the source of one has messages or cannot be counted.",
      "A topic's link can be deleted when no subscription uses it. Its buffer queue is deleted with"
          + " it if it is empty."
    },
    footer = "  tern link delete orders")
public final class DeleteLink implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private LinkChoice choice = new LinkChoice();

  @CommandLine.Option(
      names = "--force",
      description =
          "Deletes the links without counting. Messages that they have not moved stay in their sources.")
  private boolean forces;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteLink(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::deleteAll);
  }

  private Answer deleteAll(Session session) {
    List<String> names = choice.with(choice.matchingLinks(session));
    List<String> problems =
        forces
            ? List.of()
            : Backlogs.problems(
                Backlogs.count(session, names).stream().flatMap(Optional::stream).toList());
    if (!problems.isEmpty()) {
      throw LinkJob.failure(
          "nothing was deleted; run 'tern link wait' first, or add --force to leave messages behind: ",
          problems);
    }
    LinkJob job = new LinkJob(console, choice);
    if (!forces) {
      new LinkableQueues(session, choice).noteUnpulled(job);
    }
    Answer answer = job.run("deleted", names, name -> delete(session, name));
    return names.isEmpty()
        ? OtherAccounts.note(session).map(answer::andLine).orElse(answer)
        : answer;
  }

  private Answer delete(Session session, String name) {
    boolean existed = true;
    try {
      session.links().deleteLink(DeleteLinkRequest.newBuilder().setName(name).build());
    } catch (StatusRuntimeException refusal) {
      // The same command may have deleted it before it was interrupted.
      if (choice.isSingle() || !Failures.isMissing(refusal)) {
        throw refusal;
      }
      existed = false;
    }
    return Answer.of(
        "link \"" + name + (existed ? "\" is deleted" : "\" does not exist"),
        Value.fields().with("name", name).with("deleted", existed));
  }
}
