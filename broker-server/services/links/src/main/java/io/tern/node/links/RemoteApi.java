package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.outbound.WebAddress;
import io.tern.node.service.NodeContext;
import io.tern.proto.links.DeleteRemoteRequest;
import io.tern.proto.links.DeleteRemoteResult;
import io.tern.proto.links.ListRemoteQueuesRequest;
import io.tern.proto.links.ListRemoteQueuesResult;
import io.tern.proto.links.ListRemotesResult;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.PutRemoteResult;
import io.tern.proto.links.Remote;
import io.tern.proto.sqs.ListQueuesRequest;
import io.tern.proto.sqs.ListQueuesResult;
import io.tern.state.Arn;
import io.tern.state.FeatureLevel;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/** The operations on remotes. They block, on a virtual thread of their own. */
record RemoteApi(
    NodeContext node,
    LinkDirectory directory,
    RemoteClients remotes,
    TopicLinks topics,
    LinkAccounts accounts) {
  PutRemoteResult put(Caller caller, PutRemoteRequest request) {
    Remote given = request.getRemote();
    Remote remote =
        given.getRegion().isEmpty() ? given.toBuilder().setRegion(region(given)).build() : given;
    LinkChecks.remote(remote, request.getSecret());
    directory.edit(
        caller,
        () -> {
          if (!remote.getRoleArn().isEmpty()) {
            Replies.requireLevel(node.mirror(), FeatureLevel.ACCOUNTS);
          }
          checkUsers(caller, remote.getName());
          checkSameAccount(remote);
          remote.getQueueArnsList().forEach(this::checkNotLocal);
          LinkChecks.amongRemotes(remote, directory.remotes());
          long revision =
              directory.remote(remote.getName()).map(ResourceDefinition::revision).orElse(0L);
          return new RemoteDefinition(remote, request.getSecret())
              .put(revision, node.mirror().keyring());
        });
    topics.linkSubscribed(caller, remote);
    return PutRemoteResult.getDefaultInstance();
  }

  /** A remote's settings decide where the messages of every account with a link to it go. */
  private void checkUsers(Caller caller, String remote) {
    Set<String> checked = new HashSet<>();
    for (LinkDefinition link : directory.links()) {
      if (link.link().getRemote().equals(remote) && checked.add(link.account())) {
        var _ = accounts.actingOn(caller, link);
      }
    }
  }

  /** A role of another account has other queues of the same names, which the links would drain. */
  private void checkSameAccount(Remote remote) {
    Optional<String> before =
        directory.remotes().stream()
            .filter(known -> known.getName().equals(remote.getName()))
            .flatMap(known -> Arn.split(known.getRoleArn()).stream())
            .map(Arn::account)
            .findAny();
    Optional<String> after = Arn.split(remote.getRoleArn()).map(Arn::account);
    LinkChecks.require(
        before.isEmpty()
            || after.isEmpty()
            || before.equals(after)
            || directory.links().stream()
                .noneMatch(link -> link.link().getRemote().equals(remote.getName())),
        "Links use the remote "
            + remote.getName()
            + " with a role of another account. Give the new account a remote of its own.");
  }

  /** The one in an address such as sqs.eu-west-1.amazonaws.com, or else the cluster's own. */
  private String region(Remote remote) {
    return remote.getUrlsList().stream()
        .flatMap(url -> WebAddress.parse(url).stream())
        .map(address -> RemoteDefinition.AWS_HOST.matcher(address.host()))
        .filter(Matcher::matches)
        .map(host -> host.group(1))
        .findFirst()
        .orElse(node.directory().region());
  }

  private void checkNotLocal(String queueArns) {
    Arn arn = Arn.split(queueArns).orElseThrow();
    LinkChecks.require(
        !arn.region().equals(node.directory().region())
            || !node.directory().isAccount(arn.account()),
        queueArns
            + " names queues of this cluster. Subscribe a local queue and give it a push link instead.");
  }

  DeleteRemoteResult delete(Caller caller, DeleteRemoteRequest request) {
    String name = request.getName();
    directory.edit(
        caller,
        () -> {
          ResourceDefinition remote =
              directory.remote(name).orElseThrow(() -> LinkChecks.missing("remote", name));
          for (LinkDefinition link : directory.links()) {
            LinkChecks.require(
                !link.link().getRemote().equals(name),
                "Link " + link.name() + " uses the remote. Delete its links first.");
          }
          return new TopicDefinitionCommand.RemoveResource(remote.key());
        });
    return DeleteRemoteResult.getDefaultInstance();
  }

  ListRemoteQueuesResult queues(ListRemoteQueuesRequest request) {
    directory.upToDate().join();
    if (directory.remote(request.getRemote()).isEmpty()) {
      throw LinkChecks.missing("remote", request.getRemote());
    }
    ListQueuesRequest.Builder question =
        ListQueuesRequest.newBuilder().setMaxResults(LinkLimits.LISTED_QUEUES);
    if (!request.getPrefix().isEmpty()) {
      question.setQueueNamePrefix(request.getPrefix());
    }
    try {
      ListQueuesResult page =
          remotes
              .of(request.getRemote())
              .call("ListQueues", question.build(), ListQueuesResult.class);
      LinkChecks.require(
          page.getNextToken().isEmpty() && page.getQueueUrlsCount() < LinkLimits.LISTED_QUEUES,
          "The remote has "
              + LinkLimits.LISTED_QUEUES
              + " or more such queues. Give a longer prefix.");
      return ListRemoteQueuesResult.newBuilder()
          .addAllNames(
              page.getQueueUrlsList().stream()
                  .map(url -> url.substring(url.lastIndexOf('/') + 1))
                  .toList())
          .build();
    } catch (LinkFailure failure) {
      throw Replies.invalid("The remote's queues cannot be listed: " + failure.reason());
    }
  }

  ListRemotesResult list() {
    directory.upToDate().join();
    return ListRemotesResult.newBuilder().addAllRemotes(directory.remotes()).build();
  }
}
