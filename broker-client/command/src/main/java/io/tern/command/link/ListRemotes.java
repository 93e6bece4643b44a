package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.links.ListRemotesRequest;
import io.tern.proto.links.Remote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern remote list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the remotes. Their secret keys are never shown.",
    footer = "  tern remote list")
public final class ListRemotes implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListRemotes(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session ->
            answer(
                session
                    .links()
                    .listRemotes(ListRemotesRequest.getDefaultInstance())
                    .getRemotesList()));
  }

  private static Answer answer(List<Remote> remotes) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (Remote remote : remotes) {
      rows.add(
          List.of(
              remote.getName(),
              String.join(",", remote.getUrlsList()),
              remote.getRegion(),
              remote.getAccessKeyId(),
              String.join(",", remote.getQueueArnsList()),
              remote.getRoleArn()));
      values.add(
          Value.fields()
              .with("name", remote.getName())
              .with("urls", Value.texts(remote.getUrlsList()))
              .with("region", remote.getRegion())
              .with("accessKey", remote.getAccessKeyId())
              .with("queues", Value.texts(remote.getQueueArnsList()))
              .withIf(!remote.getRoleArn().isEmpty(), "role", remote.getRoleArn())
              .withIf(!remote.getExternalId().isEmpty(), "externalId", remote.getExternalId())
              .withIf(!remote.getStsUrl().isEmpty(), "stsUrl", remote.getStsUrl()));
    }
    return Answer.of(
        new Table(List.of("NAME", "URLS", "REGION", "KEY", "QUEUES", "ROLE"), rows),
        "no remotes",
        Value.fields().with("remotes", values));
  }
}
