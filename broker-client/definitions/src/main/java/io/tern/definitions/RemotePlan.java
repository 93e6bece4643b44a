package io.tern.definitions;

import io.tern.definitions.setup.Setup;
import io.tern.proto.links.ListRemotesRequest;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.support.Credentials;
import io.tern.support.rpc.Session;
import java.nio.file.Path;
import java.util.List;

/** A remote that a definitions file asks for, and the calls that set it up. */
record RemotePlan(Remote remote, Credentials key) implements Setup {
  static RemotePlan read(String name, Element given, Path folder) {
    String owner = "remote \"" + name + "\"";
    given.allowOnly(owner, "urls", "region", "queues", "credentialsFile");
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
            .build(),
        key);
  }

  static List<Remote> list(Session session) {
    return session.links().listRemotes(ListRemotesRequest.getDefaultInstance()).getRemotesList();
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
    Found found =
        list(session).stream()
            .filter(each -> each.getName().equals(name()))
            .findFirst()
            .map(each ->
                remote.getRegion().isEmpty() ? each.toBuilder().clearRegion().build() : each)
            .map(each -> Found.differing(key.isThere() || !each.equals(remote)))
            .orElse(Found.NOTHING);
    if (found != Found.SAME && !dryRun) {
      RemoteSecret.Builder secret =
          RemoteSecret.newBuilder()
              .setSecretAccessKey(key.secretKey())
              .setSessionToken(key.sessionToken());
      session
          .links()
          .putRemote(PutRemoteRequest.newBuilder().setRemote(remote).setSecret(secret).build());
    }
    return found;
  }
}
