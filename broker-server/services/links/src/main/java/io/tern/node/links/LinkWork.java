package io.tern.node.links;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.NodeContext;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.proto.links.LinkStatus;
import io.tern.state.Arn;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Links as connectors. */
record LinkWork(NodeContext node, LinkRunner runner) implements BackgroundWork<LinkDefinition> {
  @Override
  public void describe(LinkDefinition link, ResourceSummary.Builder summary) {
    String local = Arn.of(node.directory().region(), link.queue());
    String remote = link.link().getRemote() + "/" + link.link().getRemoteQueue();
    summary.setSource(link.isPull() ? remote : local).addTargets(link.isPull() ? local : remote);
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
