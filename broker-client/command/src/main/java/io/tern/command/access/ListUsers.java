package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.proto.access.User;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern user list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the users and their permissions.",
    footer = "  tern user list")
public final class ListUsers implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListUsers(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session ->
            answer(
                session
                    .access()
                    .describeAccess(DescribeAccessRequest.getDefaultInstance())
                    .getDeclared()
                    .getUsersList()
                    .stream()
                    .filter(each -> session.shows(each.getAccount()))
                    .toList()));
  }

  private static Answer answer(List<User> users) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (User user : users) {
      rows.add(
          List.of(
              user.getName(),
              String.join(", ", user.getPoliciesList()),
              String.join(", ", user.getGroupsList()),
              user.getAccount()));
      values.add(
          Value.fields()
              .with("name", user.getName())
              .with("account", user.getAccount())
              .with("policies", Value.texts(user.getPoliciesList()))
              .with("groups", Value.texts(user.getGroupsList())));
    }
    return Answer.of(
        new Table(List.of("USER", "POLICIES", "GROUPS", "ACCOUNT"), rows),
        "no users",
        Value.fields().with("users", values));
  }
}
