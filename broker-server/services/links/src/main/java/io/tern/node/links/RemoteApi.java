package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.outbound.WebAddress;
import io.tern.node.service.NodeContext;
import io.tern.proto.links.DeleteRemoteRequest;
import io.tern.proto.links.DeleteRemoteResult;
import io.tern.proto.links.ListRemotesResult;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.PutRemoteResult;
import io.tern.proto.links.Remote;
import io.tern.state.Arn;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PutRemote, DeleteRemote and ListRemotes. They block, on a virtual thread of their own. */
record RemoteApi(NodeContext node, LinkDirectory directory, TopicLinks topics) {
  private static final Pattern AWS_HOST =
      Pattern.compile("sqs(?:-fips)?\\.([a-z0-9-]+)\\.(?:amazonaws\\.com(?:\\.cn)?|api\\.aws)");

  PutRemoteResult put(Caller caller, PutRemoteRequest request) {
    Remote given = request.getRemote();
    Remote remote =
        given.getRegion().isEmpty() ? given.toBuilder().setRegion(region(given)).build() : given;
    LinkChecks.remote(remote, request.getSecret());
    directory.edit(
        caller,
        () -> {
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

  /** The one in an address such as sqs.eu-west-1.amazonaws.com, or else the cluster's own. */
  private String region(Remote remote) {
    return remote.getUrlsList().stream()
        .flatMap(url -> WebAddress.parse(url).stream())
        .map(address -> AWS_HOST.matcher(address.host()))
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

  ListRemotesResult list() {
    directory.upToDate().join();
    return ListRemotesResult.newBuilder().addAllRemotes(directory.remotes()).build();
  }
}
