package io.tern.node.links;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Routes;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.Severity;
import io.tern.proto.links.LinkStatus;
import io.tern.state.Arn;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Links as connectors. */
record LinkWork(NodeContext node, LinkDirectory directory, LinkRunner runner)
    implements BackgroundWork<LinkDefinition> {
  @Override
  public List<LinkDefinition> all() {
    return directory.links();
  }

  @Override
  public String item() {
    return "message";
  }

  @Override
  public List<ResourceRoute> routes(LinkDefinition link) {
    String local = Arn.of(node.directory().region(), link.queue());
    String remote = link.link().getRemote() + "/" + link.link().getRemoteQueue();
    return List.of(
        (link.isPull() ? Routes.between(remote, local) : Routes.between(local, remote)).build());
  }

  @Override
  public CompletableFuture<Function<LinkDefinition, ConnectorStatus>> status(
      List<LinkDefinition> links) {
    return runner
        .survey(links)
        .thenApply(known ->
            each -> status(known.getOrDefault(each.link(), LinkStatus.getDefaultInstance())));
  }

  private static ConnectorStatus status(LinkStatus link) {
    ConnectorStatus.Builder status =
        switch (link.getState()) {
          case RUNNING -> ConnectorStatus.newBuilder().setState("Active");
          case PAUSED ->
              ConnectorStatus.newBuilder()
                  .setState("Paused")
                  .setSeverity(link.getProblem().isEmpty() ? Severity.WELL : Severity.LOOK);
          case FAILING, REJECTING, LOOP ->
              ConnectorStatus.newBuilder()
                  .setSeverity(Severity.BAD)
                  .setState(ConnectorHealth.FAILING);
          case UNKNOWN, UNRECOGNIZED -> ConnectorHealth.UNKNOWN.toBuilder();
        };
    status.setLastError(link.getProblem()).putTotals("Delivered", link.getMoved());
    return (link.hasBacklog() ? status.setBacklog(link.getBacklog()) : status).build();
  }
}
