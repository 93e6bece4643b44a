package io.tern.command.link;

import io.tern.command.output.Value;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import java.util.Locale;

/** A link as the commands print it. */
final class ShownLink {
  private ShownLink() {}

  static String source(Link link) {
    return link.getKind() == Link.Kind.PULL ? remoteQueue(link) : link.getQueue();
  }

  static String target(Link link) {
    return link.getKind() == Link.Kind.PULL ? link.getQueue() : remoteQueue(link);
  }

  private static String remoteQueue(Link link) {
    String queue = link.getRemoteQueue();
    return link.getRemote() + "/" + queue.substring(queue.lastIndexOf(':') + 1);
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  static Value.Fields value(Link link) {
    return Value.fields()
        .with("name", link.getName())
        .with("kind", word(link.getKind()))
        .with("queue", link.getQueue())
        .with("remote", link.getRemote())
        .with("remoteQueue", link.getRemoteQueue())
        .with("paused", link.getPaused())
        .withIf(!link.getAccount().isEmpty(), "account", link.getAccount());
  }

  static Value.Fields value(LinkStatus status) {
    Value.Fields fields =
        value(status.getLink())
            .with("state", word(status.getState()))
            .withIf(!status.getProblem().isEmpty(), "problem", status.getProblem())
            .withIf(!status.getNode().isEmpty(), "node", status.getNode())
            .with("moved", status.getMoved());
    return status.hasBacklog() ? fields.with("backlog", status.getBacklog()) : fields;
  }
}
