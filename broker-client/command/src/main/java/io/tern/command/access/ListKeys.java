package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.DescribeAccessRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern key list}. */
@CommandLine.Command(
    name = "list",
    description = "Lists the access keys. Secret keys are never shown.",
    footer = "  tern key list")
public final class ListKeys implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public ListKeys(Console console) {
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
                    .getKeysList()
                    .stream()
                    .filter(each -> session.shows(each.getAccount()))
                    .toList()));
  }

  private static Answer answer(List<AccessKey> keys) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (AccessKey key : keys) {
      String user = key.getUser().isEmpty() ? "(owner)" : key.getUser();
      String made = key.getMade() == 0 ? "" : Instant.ofEpochSecond(key.getMade()).toString();
      String used =
          key.getLastUsed() == 0 ? "" : Instant.ofEpochSecond(key.getLastUsed()).toString();
      String state = key.getDisabled() ? "disabled" : "active";
      rows.add(List.of(key.getId(), user, state, made, used, key.getAccount()));
      values.add(
          Value.fields()
              .with("accessKey", key.getId())
              .with("user", key.getUser())
              .with("state", state)
              .with("made", made)
              .with("lastUsed", used)
              .with("account", key.getAccount()));
    }
    return Answer.of(
        new Table(List.of("KEY", "USER", "STATE", "MADE", "LAST USED", "ACCOUNT"), rows),
        "no keys",
        Value.fields().with("keys", values));
  }
}
