package io.tern.node;

import io.tern.node.api.OperationHandlers;
import io.tern.node.grpc.GrpcEndpoint;
import io.tern.node.queues.QueueRouter;
import io.tern.node.stats.AccountsApi;
import io.tern.node.stats.ResourceApi;
import io.tern.node.stats.StatsApi;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.protocols.OperationTable;

/** Wires the operations of the service Console. {@link TernNode}'s. */
final class NodeConsole {
  private NodeConsole() {}

  /** The handlers; they join those of SQS and SNS behind the same permission check. */
  static OperationHandlers operations(
      Services services, NodeMembers members, NodeStats stats, GrpcEndpoint.Apis apis) {
    OperationHandlers table = new OperationHandlers(OperationTable.TERN);
    QueueRouter queues = services.sqs().queues();
    // Statistics of the queues and of the cluster.
    StatsApi figures = stats.figures(members.reach(), queues, apis, services.resourceTypes());
    figures.addTo(table);

    // Messages as they lie in a queue.
    apis.sqs()
        .addBrowsingTo(table, queues, apis.directory(), apis.authorizer(), services.redrives());

    services.sqs().addControlsTo(table, apis.authorizer());
    // Topics, the resources of all services, and what feeds what.
    ResourceApi resources =
        new ResourceApi(figures, services.sns().consoleOperations(apis.authorizer(), figures::of));
    resources.addTo(table);
    new AccountsApi(figures, resources, services.usage()).addTo(table);

    // What the console's page shows of users, keys and policies.
    table.add(
        "DescribeAccess",
        DescribeAccessRequest.class,
        (caller, _) -> apis.access().describe(caller));
    table.add("CheckAccess", CheckAccessRequest.class, apis.access()::check);
    return table;
  }
}
