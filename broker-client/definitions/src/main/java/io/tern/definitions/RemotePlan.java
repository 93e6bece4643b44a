package io.tern.definitions;

import io.tern.definitions.setup.Selection;
import io.tern.definitions.setup.Setup;
import io.tern.proto.links.ListRemotesRequest;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.support.CommandFailure;
import io.tern.support.Credentials;
import io.tern.support.rpc.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A remote that a definitions file asks for, and the calls that set it up. */
record RemotePlan(Remote remote, boolean listsQueues, Credentials key, boolean listsKey)
    implements Setup {
  static RemotePlan read(String name, Element given, Path folder) {
    String owner = "remote \"" + name + "\"";
    given.allowOnly(
        owner, "urls", "region", "queues", "credentialsFile", "role", "externalId", "stsUrl");
    Credentials key =
        given.has("credentialsFile")
            ? Secrets.credentials(given.get("credentialsFile"), folder)
            : new Credentials("", "", "");
    return new RemotePlan(
        Remote.newBuilder()
            .setName(name)
            .addAllUrls(given.require("urls", owner).itemTexts())
            .setRegion(given.get("region").text())
            .addAllQueueArns(given.get("queues").itemTexts())
            .setAccessKeyId(key.accessKey())
            .setRoleArn(given.get("role").text())
            .setExternalId(given.get("externalId").text())
            .setStsUrl(given.get("stsUrl").text())
            .build(),
        given.has("queues"),
        key,
        /* listsKey= */ true);
  }

  static List<Remote> list(Session session) {
    return session.links().listRemotes(ListRemotesRequest.getDefaultInstance()).getRemotesList();
  }

  @Override
  public boolean isComparable() {
    return !key.isThere();
  }

  @Override
  public Setup only(Selection chosen) {
    Remote.Builder next = remote.toBuilder().setRegion(chosen.text("region", remote.getRegion()));
    if (!chosen.has("urls", remote.getUrlsList())) {
      next.clearUrls();
    } else {
      next.setRegion(remote.getRegion());
    }
    if (!remote.getRoleArn().isEmpty() && !chosen.has("role", role(remote))) {
      next.clearRoleArn().clearExternalId().clearStsUrl();
    }
    return new RemotePlan(
        next.build(),
        listsQueues && chosen.has("queues", remote.getQueueArnsList()),
        key,
        chosen.has("key", List.of(key.accessKey(), key.secretKey(), key.sessionToken())));
  }

  @Override
  public Kind kind() {
    return Kind.REMOTE;
  }

  @Override
  public String name() {
    return remote.getName();
  }

  /** A secret cannot be compared, so it always counts as a difference. */
  @Override
  public Found apply(Session session, boolean dryRun) {
    Optional<Remote> present =
        list(session).stream().filter(each -> each.getName().equals(name())).findFirst();
    Remote wanted = present.map(this::over).orElse(remote);
    Found found =
        present
            .map(each ->
                Found.differing(
                    (listsKey && key.isThere()) || !withoutKey(each).equals(withoutKey(wanted))))
            .orElse(Found.NOTHING);
    // Every change stores the key again, and would bring back one that was replaced.
    if (found == Found.DIFFERENT
        && !listsKey
        && key.isThere()
        && !present.orElseThrow().getAccessKeyId().equals(key.accessKey())) {
      throw CommandFailure.refused(
          title() + " has another key than the file; put its present key into the credentialsFile");
    }
    if (found != Found.SAME && !dryRun) {
      RemoteSecret.Builder secret =
          RemoteSecret.newBuilder()
              .setSecretAccessKey(key.secretKey())
              .setSessionToken(key.sessionToken());
      session
          .links()
          .putRemote(PutRemoteRequest.newBuilder().setRemote(wanted).setSecret(secret).build());
    }
    return found;
  }

  /** With the present settings that the file omits. Other URLs may imply another region. */
  private Remote over(Remote present) {
    Remote.Builder wanted = remote.toBuilder();
    if (remote.getUrlsCount() == 0) {
      wanted.addAllUrls(present.getUrlsList());
    }
    if (remote.getRegion().isEmpty() && wanted.getUrlsList().equals(present.getUrlsList())) {
      wanted.setRegion(present.getRegion());
    }
    if (remote.getRoleArn().isEmpty() && key.isThere()) {
      wanted.mergeFrom(role(present));
    }
    return (listsQueues ? wanted : wanted.addAllQueueArns(present.getQueueArnsList())).build();
  }

  /** Only the role and how it is assumed, which change together. */
  private static Remote role(Remote remote) {
    return Remote.newBuilder()
        .setRoleArn(remote.getRoleArn())
        .setExternalId(remote.getExternalId())
        .setStsUrl(remote.getStsUrl())
        .build();
  }

  private static Remote withoutKey(Remote remote) {
    return remote.toBuilder().clearAccessKeyId().build();
  }
}
