package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.Link;
import io.tern.support.rpc.Session;
import picocli.CommandLine;

/** What {@link PullQueue} and {@link PushQueue} share. */
final class NewLink {
  @CommandLine.Parameters(paramLabel = "QUEUE", description = "The name of the local queue.")
  private String queue = "";

  @CommandLine.Option(
      names = "--remote-queue",
      paramLabel = "NAME",
      description =
          "The remote queue's name, or its ARN if it is in another account than the remote's"
              + " access key (default: QUEUE).")
  private String remoteQueue = "";

  @CommandLine.Option(
      names = "--name",
      paramLabel = "LINK",
      description = "The link's name (default: QUEUE).")
  private String name = "";

  Answer create(Session session, Link.Kind kind, String remote) {
    Link.Builder wanted =
        Link.newBuilder()
            .setName(name.isEmpty() ? queue : name)
            .setKind(kind)
            .setQueue(queue)
            .setRemote(remote)
            .setRemoteQueue(remoteQueue);
    Link link =
        session
            .links()
            .createLink(CreateLinkRequest.newBuilder().setLink(wanted).build())
            .getLink();
    return Answer.of(
        "link \"%s\" moves messages from %s to %s%s"
            .formatted(
                link.getName(),
                ShownLink.source(link),
                ShownLink.target(link),
                link.getPaused() ? ", but is paused" : ""),
        ShownLink.value(link));
  }
}
