package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.Replies;
import io.tern.node.service.NodeContext;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.CreateLinkResult;
import io.tern.proto.links.DeleteLinkRequest;
import io.tern.proto.links.DeleteLinkResult;
import io.tern.proto.links.DescribeLinkRequest;
import io.tern.proto.links.DescribeLinkResult;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.proto.links.ListLinksRequest;
import io.tern.proto.links.ListLinksResult;
import io.tern.proto.links.UpdateLinkRequest;
import io.tern.proto.links.UpdateLinkResult;
import io.tern.state.Arn;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The operations on links. They block, on a virtual thread of their own. */
record LinkApi(
    NodeContext node,
    LinkDirectory directory,
    RemoteClients remotes,
    LinkRunner runner,
    TopicLinks topics,
    LinkedQueues queues,
    LinkAccounts accounts) {

  CreateLinkResult create(Caller operator, CreateLinkRequest request) {
    Link checked = LinkChecks.link(request.getLink());
    Caller caller =
        Arn.queue(request.getLink().getQueue())
            .map(named -> accounts.authorizer().inAccount(operator, named.account()))
            .orElse(operator);
    QueueDefinition queue =
        node.directory().fresh(caller, new QueueName(caller.account(), checked.getQueue())).join();
    Link link = accounts.placed(checked, caller.account());
    ConnectorNeeds connector =
        LinkDefinition.create(link, queue.name().account(), "", ConnectorGrant.getDefaultInstance())
            .needs(caller.region());
    ConnectorGrant grant =
        node.connectors().grant(caller, request, connector, ErrorCode.INVALID_PARAMETER_VALUE);
    if (directory.link(link.getName()).isEmpty()) {
      directory.checkNew(link);
      try {
        var _ = new RemoteEnd(remotes.of(link.getRemote()), link.getRemoteQueue()).url();
      } catch (LinkFailure failure) {
        throw Replies.invalid("The remote queue cannot be used: " + failure.reason());
      }
    }
    directory.create(caller, link, grant);
    LinkDefinition created = find(link.getName());
    settle(created);
    return CreateLinkResult.newBuilder().setLink(created.link()).build();
  }

  UpdateLinkResult update(Caller operator, UpdateLinkRequest request) {
    LinkDefinition link = current(operator, request.getName());
    Caller caller = accounts.actingOn(operator, link);
    String epoch = request.getPaused() ? "" : directory.epoch(caller);
    if (!request.getPaused()) {
      // Whoever resumes a link needs no Allow on its queue, except to replace a deleted author.
      ConnectorNeeds connector = link.needs(caller.region());
      boolean adopts = node.connectors().needsAuthor(connector);
      ConnectorGrant grant =
          node.connectors()
              .grant(
                  caller,
                  request,
                  adopts ? connector : connector.implied(),
                  ErrorCode.INVALID_PARAMETER_VALUE);
      if (adopts) {
        directory.setGrant(caller, link.name(), grant);
      }
    }
    directory.setEpoch(caller, link.name(), epoch);
    settle(link);
    return UpdateLinkResult.getDefaultInstance();
  }

  DeleteLinkResult delete(Caller operator, DeleteLinkRequest request) {
    LinkDefinition link = current(operator, request.getName());
    Caller caller = accounts.actingOn(operator, link);
    directory.edit(
        caller,
        () -> {
          LinkChecks.require(
              !topics.isSubscribed(link.name()),
              "A topic still delivers to this queue. Delete the subscription first.");
          return directory.removal(link.name());
        });
    settle(link);
    if (link.link().getKind() == Link.Kind.TOPIC) {
      node.mirror()
          .find(link.queue())
          .filter(buffer -> queues.count(buffer).join() == 0)
          .ifPresent(
              buffer -> directory.edit(caller, () -> new Command.DeleteQueue(buffer.queue())));
    }
    return DeleteLinkResult.getDefaultInstance();
  }

  DescribeLinkResult describe(Caller caller, DescribeLinkRequest request) {
    LinkDefinition link = current(caller, request.getName());
    DescribeLinkRequest question = DescribeLinkRequest.newBuilder().setName(link.name()).build();
    DescribeLinkResult answer =
        node.router().ask(directory.home(link), runner.describe, question).join();
    return answer.hasStatus() ? answer : answer.toBuilder().setStatus(unknown(link)).build();
  }

  ListLinksResult list(Caller caller, ListLinksRequest request) {
    directory.upToDate().join();
    boolean isOfAll =
        !request.getOnlyCallersAccount() && caller.account().equals(node.directory().ownAccount());
    List<LinkDefinition> links = isOfAll ? directory.links() : directory.linksOf(caller.account());
    Map<Link, LinkStatus> known = runner.survey(links).join();
    return ListLinksResult.newBuilder()
        .addAllLinks(
            links.stream().map(link -> known.getOrDefault(link.link(), unknown(link))).toList())
        .build();
  }

  private LinkStatus unknown(LinkDefinition link) {
    String remote = link.link().getRemote();
    return LinkStatus.newBuilder()
        .setLink(link.link())
        .setProblem(
            directory.remote(remote).isEmpty()
                ? "remote " + remote + " does not exist"
                : "no node reports on the link at the moment")
        .build();
  }

  /** Waits until the change is in force where the link runs. It soon is, also without an answer. */
  private void settle(LinkDefinition link) {
    UpdateLinkRequest question = UpdateLinkRequest.newBuilder().setName(link.name()).build();
    Stream<PartitionId> home = Stream.of(directory.home(link));
    node.askLeaders(home, runner.settle, question, LinkLimits.ANSWER_MILLIS).join();
  }

  private LinkDefinition current(Caller caller, String name) {
    directory.upToDate().join();
    return find(accounts.fullName(caller, name));
  }

  private LinkDefinition find(String name) {
    return directory.link(name).orElseThrow(() -> LinkChecks.missing("link", name));
  }
}
