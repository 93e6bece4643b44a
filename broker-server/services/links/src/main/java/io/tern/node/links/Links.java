package io.tern.node.links;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.queues.QueueRouter;
import io.tern.node.service.AlertRule;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.DeleteLinkRequest;
import io.tern.proto.links.DeleteRemoteRequest;
import io.tern.proto.links.DescribeLinkRequest;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.links.ListLinksRequest;
import io.tern.proto.links.ListRemoteQueuesRequest;
import io.tern.proto.links.ListRemotesRequest;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.UpdateLinkRequest;
import io.tern.protocols.OperationTable;
import io.tern.state.Bytes;
import io.tern.state.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Remotes and links, wired together. They have definitions in the catalogue and no other state: a
 * message is in its source until its target has it.
 */
public final class Links implements Service {

  private static final ResourceType.Names REMOTE =
      new ResourceType.Names(
          "Tern::Links::Remote",
          "remote",
          "tern",
          "remote/",
          "tern:DescribeLinks",
          "tern:DescribeLinks");

  private final NodeContext node;
  private final LinkDirectory directory;
  private final RemoteClients remotes;
  private final LinkRunner runner;
  private final TopicLinks topics;

  private final Supplier<QueueRouter> router;

  /**
   * @param router asked for once the cluster exists
   */
  public Links(NodeContext node, Supplier<QueueRouter> router) {
    this.router = router;
    this.node = node;
    this.directory = new LinkDirectory(node);
    this.remotes = new RemoteClients(node, directory);
    this.runner = new LinkRunner(node, directory, remotes);
    this.topics = new TopicLinks(node, directory);
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(REMOTE, this::remotes),
        new ResourceType<>(
            LinkDefinition.TYPE,
            caller -> directory.linksOf(caller.account()),
            new LinkWork(node, directory, runner)));
  }

  /** Remotes belong to the cluster's own account. */
  private List<Resource.Plain> remotes(Caller caller) {
    return directory.remotes().stream()
        .filter(_ -> caller.account().equals(node.directory().ownAccount()))
        .map(each -> new Resource.Plain(REMOTE.arn("", caller.account(), each.getName()), Map.of()))
        .toList();
  }

  @Override
  public List<OperationTable> grpcTables() {
    return List.of(OperationTable.of(LinksGrpc.getServiceDescriptor()));
  }

  @Override
  public List<AlertRule> alerts() {
    return LinkMetric.ALERTS;
  }

  @Override
  public Map<String, String> auditFields(Message request) {
    return LinkAuditFields.of(request);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(runner);
  }

  /** Also starts the links. */
  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    LinkedQueues queues =
        new LinkedQueues(
            router.get(), node.directory(), node.metrics().resourceSamples(), clusterKey);
    runner.start(queues);
    LinkAccounts accounts = new LinkAccounts(node, authorizer);
    RemoteApi remoteApi = new RemoteApi(node, directory, remotes, topics, accounts);
    LinkApi linkApi = new LinkApi(node, directory, remotes, runner, topics, queues, accounts);
    OperationHandlers table = new OperationHandlers(OperationTable.TERN);
    table.add("PutRemote", PutRemoteRequest.class, blocking(remoteApi::put));
    table.add("DeleteRemote", DeleteRemoteRequest.class, blocking(remoteApi::delete));
    table.add("ListRemotes", ListRemotesRequest.class, blocking((_, _) -> remoteApi.list()));
    table.add(
        "ListRemoteQueues",
        ListRemoteQueuesRequest.class,
        blocking((_, asked) -> remoteApi.queues(asked)));
    table.add("CreateLink", CreateLinkRequest.class, blocking(linkApi::create));
    table.add("UpdateLink", UpdateLinkRequest.class, blocking(linkApi::update));
    table.add("DeleteLink", DeleteLinkRequest.class, blocking(linkApi::delete));
    table.add("DescribeLink", DescribeLinkRequest.class, blocking(linkApi::describe));
    table.add("ListLinks", ListLinksRequest.class, blocking(linkApi::list));
    return table;
  }

  /** For Subscribe: if the queue is a remote's, completes when this node knows its link. */
  public CompletableFuture<Void> linkSubscribed(Caller caller, TopicName topic, String queueArn) {
    return topics
        .remoteOf(topic, queueArn)
        .map(remote ->
            caller.bringHome(
                CompletableFuture.runAsync(
                    () -> topics.link(caller, remote, queueArn), Thread::startVirtualThread)))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  /** For the test mode: the links that it has deleted must not use the queues that come next. */
  @Override
  public void reset() {
    var _ = runner.check();
  }

  /** Stops the links, and gives them a moment to delete what they have moved. */
  @Override
  public void stopping() {
    runner.stop().completeOnTimeout(null, LinkLimits.STOP_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  @Override
  public void close() {
    remotes.close();
  }

  private static <Q extends Message> OperationHandlers.Handler<Q, Message> blocking(
      BiFunction<Caller, Q, Message> operation) {
    return (caller, request) ->
        caller.bringHome(
            CompletableFuture.supplyAsync(
                () -> operation.apply(caller, request), Thread::startVirtualThread));
  }
}
