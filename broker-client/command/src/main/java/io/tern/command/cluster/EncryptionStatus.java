package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.values.CommandLimits;
import io.tern.proto.cluster.DescribeEncryptionRequest;
import io.tern.proto.cluster.DescribeEncryptionResult;
import io.tern.proto.cluster.NodeEncryption;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern encryption status}. */
@CommandLine.Command(
    name = "status",
    description =
        "Shows whether data is encrypted, with which keys, and what a key rotation is"
            + " waiting for.",
    footer = {"  tern encryption status", "  tern encryption status --wait"})
public final class EncryptionStatus implements Callable<Integer> {
  private final Console console;

  @CommandLine.Option(
      names = "--wait",
      description = "Waits until no key rotation is in progress. Fails if a rotation is stuck.")
  private boolean waits;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public EncryptionStatus(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, session -> waits ? settled(session) : answer(ask(session)));
  }

  /** The status, once nothing is waited for. */
  static Answer settled(Session session) {
    DescribeEncryptionResult status = ask(session);
    for (int asked = 1; !status.getWaitsFor().isEmpty(); asked++) {
      if (asked >= CommandLimits.KEY_QUESTIONS) {
        throw CommandFailure.refused(
            "the key rotation is still waiting for " + status.getWaitsFor());
      }
      Emptying.pause("key rotation");
      status = ask(session);
    }
    return answer(status);
  }

  private static DescribeEncryptionResult ask(Session session) {
    return session.cluster().describeEncryption(DescribeEncryptionRequest.getDefaultInstance());
  }

  private static Answer answer(DescribeEncryptionResult status) {
    List<List<String>> rows = new ArrayList<>();
    List<Value> nodes = new ArrayList<>();
    for (NodeEncryption node : status.getNodesList()) {
      String masterKey = node.getMasterKey();
      rows.add(
          List.of(
              node.getId(),
              masterKey.isEmpty() ? "none" : masterKey,
              node.getUpToDate() ? "yes" : "no"));
      nodes.add(
          Value.fields()
              .with("id", node.getId())
              .with("masterKey", masterKey)
              .with("upToDate", node.getUpToDate())
              .with("masterKeyError", node.getMasterKeyError()));
    }
    boolean isSealed = status.getGeneration() > 0;
    Answer answer =
        Answer.of(
                new Table(List.of("NODE", "FIRST MASTER KEY", "UP TO DATE"), rows),
                "no nodes yet",
                Value.fields()
                    .with("sealed", isSealed)
                    .with("generation", status.getGeneration())
                    .with("masterKey", status.getMasterKey())
                    .with("waitsFor", status.getWaitsFor())
                    .with("nodes", nodes))
            .andLine(
                isSealed
                    ? "sealed with data key %d under the master key %s (encryption at rest is on)"
                        .formatted(status.getGeneration(), status.getMasterKey())
                    : "not sealed (encryption at rest is off)");
    for (NodeEncryption node : status.getNodesList()) {
      if (!node.getMasterKeyError().isEmpty()) {
        answer =
            answer.andLine(node.getId() + " could not start again: " + node.getMasterKeyError());
      }
    }
    return status.getWaitsFor().isEmpty()
        ? answer
        : answer.andLine("waiting for " + status.getWaitsFor());
  }
}
