package io.tern.command.schedule;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.definitions.setup.NestedName;
import io.tern.proto.scheduler.DeleteScheduleGroupRequest;
import io.tern.proto.scheduler.DeleteScheduleRequest;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern schedule delete}. */
@CommandLine.Command(
    name = "delete",
    description = "Deletes a schedule, or a group with all its schedules.",
    footer = {"  tern schedule delete nightly", "  tern schedule delete --whole-group mail"})
public final class DeleteSchedule implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The schedule, or GROUP/NAME.")
  private String name = "";

  @CommandLine.Option(names = "--whole-group", description = "The name is that of a group.")
  private boolean isGroup;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DeleteSchedule(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    NestedName path = NestedName.of(name);
    if (isGroup) {
      session
          .scheduler()
          .deleteScheduleGroup(DeleteScheduleGroupRequest.newBuilder().setName(name).build());
    } else {
      session
          .scheduler()
          .deleteSchedule(
              DeleteScheduleRequest.newBuilder()
                  .setGroupName(path.parent())
                  .setName(path.name())
                  .build());
    }
    return Answer.of(
        (isGroup ? "schedule group" : "schedule") + " \"" + name + "\" is deleted",
        Value.fields().with("name", name).with("deleted", true));
  }
}
