package io.tern.command.link;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.Link;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.QueueNames;
import io.tern.support.rpc.Session;
import java.util.List;
import picocli.CommandLine;

/** What {@link PullQueue} and {@link PushQueue} share. */
final class NewLink {
  @CommandLine.Mixin private LinkChoice choice = new LinkChoice();

  @CommandLine.Option(
      names = "--remote-queue",
      paramLabel = "NAME",
      description =
          "The remote queue's name, or its ARN if it is in another account than the remote's"
              + " access key. Defaults to the local queue's name.")
  private String remoteQueue = "";

  @CommandLine.Option(
      names = "--name",
      paramLabel = "LINK",
      description = "The link's name. Defaults to the local queue's name.")
  private String name = "";

  /** A prefix selects among the sources, so that none of them is skipped for lack of a target. */
  Answer create(Console console, Session session, Link.Kind kind, String remote) {
    if (!choice.isSingle() && !(name.isEmpty() && remoteQueue.isEmpty())) {
      throw CommandFailure.usage("--name and --remote-queue need a single queue");
    }
    LinkableQueues queues = new LinkableQueues(session, choice);
    List<String> chosen =
        kind == Link.Kind.PULL
            ? choice.withSome(queues.at(remote), "queue of the remote")
            : choice.withSome(queues.local(), "queue");
    LinkJob job = new LinkJob(console, choice);
    Answer answer = job.run("linked", chosen, queue -> create(session, kind, remote, queue));
    if (!choice.isSingle()) {
      job.note(
          "these dead-letter queues have no link, so their messages stay behind",
          queues.unlinkedDeadLetterQueues(
              chosen.stream().filter(queue -> !queue.contains(":")).toList()));
    }
    return answer;
  }

  private Answer create(Session session, Link.Kind kind, String remote, String queue) {
    Link.Builder wanted =
        Link.newBuilder()
            .setName(name.isEmpty() ? QueueNames.of(queue) : name)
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
