package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.cluster.RemoveNodeRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern cluster remove}. */
@CommandLine.Command(
    name = "remove",
    description = {
      "Takes a node out of the cluster: its replicas move to other nodes, one after another.",
      "Works for dead nodes too. When it is done, the node holds nothing and may be stopped.",
      "Shows how far it is; interrupting the command does not stop the removal."
    },
    footer = {"  tern cluster remove n1", "", "  tern cluster remove n1 --for-now"})
public final class RemoveNode implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(paramLabel = "NODE", description = "Name of the node.")
  private String node = "";

  @CommandLine.Option(
      names = "--for-now",
      description =
          "The node stays a member, and 'tern cluster add' lets it hold replicas again. Replicas"
              + " that no other node can take stay.")
  private boolean forNow;

  @CommandLine.Option(names = "--no-wait", description = "Returns when the removal has begun.")
  private boolean noWait;

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public RemoveNode(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(
        console,
        session -> {
          session
              .cluster()
              .removeNode(RemoveNodeRequest.newBuilder().setNodeId(node).setForNow(forNow).build());
          if (!noWait) {
            new Emptying(session, node).await(console);
          }
          return Answer.of(
              noWait
                  ? "node \"" + node + "\" is being emptied"
                  : "node \"" + node + "\" holds nothing any more",
              Value.fields().with("node", node).with("empty", !noWait));
        });
  }
}
