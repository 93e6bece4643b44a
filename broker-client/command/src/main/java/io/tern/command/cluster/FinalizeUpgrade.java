package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.FinalizeUpgradeRequest;
import io.tern.proto.cluster.FinalizeUpgradeResult;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern cluster finalize}. */
@CommandLine.Command(
    name = "finalize",
    description = {
      "Completes an upgrade, and enables the features of the new version.",
      "You need it only if the nodes run with --manual-finalize. It raises the cluster's feature"
          + " level, so the previous version can no longer run. It is refused until all nodes are"
          + " upgraded."
    },
    footer = "  tern cluster finalize")
public final class FinalizeUpgrade implements Callable<Integer> {
  private final Console console;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public FinalizeUpgrade(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session ->
            answer(session.cluster().finalizeUpgrade(FinalizeUpgradeRequest.getDefaultInstance())));
  }

  private static Answer answer(FinalizeUpgradeResult result) {
    int before = result.getPreviousLogic();
    return Answer.of(
        before == result.getLogic()
            ? "there is nothing to finalize: the cluster has feature level " + before
            : "the feature level rose from %d to %d".formatted(before, result.getLogic()),
        Value.fields().with("previousLogic", before).with("logic", result.getLogic()));
  }
}
