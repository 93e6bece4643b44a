package io.tern.command.access;

import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.proto.access.User;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern user create}. */
@CommandLine.Command(
    name = "create",
    description = {
      "Creates a user, or changes the permissions of an existing user.",
      "The user also needs an access key, which you create with tern key create."
    },
    footer = "  tern user create shop --policy TernSend")
public final class CreateUser implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NAME", description = "The name of the user.")
  private String name = "";

  @CommandLine.Option(
      names = "--policy",
      paramLabel = "NAME",
      description =
          "A policy to attach: one that you have declared, or TernFullAccess, TernSend,"
              + " TernReceive, TernReadOnly or TernMetrics. You can repeat this option.")
  private List<String> policies = List.of();

  @CommandLine.Option(
      names = "--group",
      paramLabel = "NAME",
      description =
          "A group to add the user to. The user also gets the group's policies. You can"
              + " repeat this option.")
  private List<String> groups = List.of();

  @CommandLine.Mixin private ForceOption force = new ForceOption();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public CreateUser(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {

    return client.ask(
        console,
        session -> {
          User.Builder user =
              known(session)
                  .clearPolicies()
                  .addAllPolicies(policies)
                  .clearGroups()
                  .addAllGroups(groups);
          return Changes.answer(
              console,
              Changes.declare(session, Declaration.newBuilder().addUsers(user), force.isGiven()));
        });
  }

  /** His boundary, limits and tags stay: this command cannot say them. */
  private User.Builder known(Session session) {
    return session
        .access()
        .describeAccess(DescribeAccessRequest.getDefaultInstance())
        .getDeclared()
        .getUsersList()
        .stream()
        .filter(
            user -> user.getAccount().equals(session.otherAccount()) && user.getName().equals(name))
        .findFirst()
        .map(User::toBuilder)
        .orElseGet(() -> User.newBuilder().setAccount(session.otherAccount()).setName(name));
  }
}
