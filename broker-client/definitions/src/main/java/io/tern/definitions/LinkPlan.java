package io.tern.definitions;

import io.tern.definitions.setup.Named;
import io.tern.definitions.setup.Selection;
import io.tern.definitions.setup.Setup;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.Link;
import io.tern.proto.links.UpdateLinkRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.AccountLinks;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A link that a definitions file asks for, and the calls that set it up.
 *
 * @param paused null to leave an existing link as it is, because an operator may have paused it
 */
record LinkPlan(Link link, @Nullable Boolean paused) implements Setup {
  static LinkPlan read(String name, Element given) {
    String owner = "link \"" + name + "\"";
    given.allowOnly(owner, "queue", "from", "to", "remoteQueue", "paused");
    boolean pulls = given.has("from");
    if (pulls == given.has("to")) {
      throw given.mistake(owner + " must name its remote with either from or to");
    }
    String queue = given.require("queue", owner).text();
    return new LinkPlan(
        Link.newBuilder()
            .setName(name)
            .setKind(pulls ? Link.Kind.PULL : Link.Kind.PUSH)
            .setQueue(queue)
            .setRemote(given.get(pulls ? "from" : "to").text())
            .setRemoteQueue(given.has("remoteQueue") ? given.get("remoteQueue").text() : queue)
            .build(),
        given.get("paused").truthIfPresent());
  }

  @Override
  public List<String> parents() {
    return List.of(needs().getFirst().toString(), "remote \"" + link.getRemote() + "\"");
  }

  @Override
  public Setup only(Selection chosen) {
    var _ = chosen.has("ends", link);
    return new LinkPlan(link, chosen.value("paused", paused));
  }

  @Override
  public Kind kind() {
    return Kind.LINK;
  }

  @Override
  public String name() {
    return link.getName();
  }

  @Override
  public List<Named> needs() {
    return List.of(new Named(Named.Kind.QUEUE, link.getQueue()));
  }

  /** Unlike DescribeLink, the list does not wait for the remote. */
  @Override
  public Found apply(Session session, boolean dryRun) {
    Optional<Link> present =
        AccountLinks.list(session).stream()
            .filter(each -> each.getName().equals(name()))
            .findFirst();
    boolean pauses = paused != null && paused;
    if (present.isEmpty()) {
      if (!dryRun) {
        session
            .links()
            .createLink(
                CreateLinkRequest.newBuilder().setLink(link.toBuilder().setPaused(pauses)).build());
      }
      return Found.NOTHING;
    }
    if (!present.get().toBuilder().clearPaused().build().equals(link)) {
      throw CommandFailure.refused(
          title() + " connects other queues, which cannot be changed; delete it first");
    }
    boolean differs = paused != null && pauses != present.get().getPaused();
    if (differs && !dryRun) {
      session
          .links()
          .updateLink(UpdateLinkRequest.newBuilder().setName(name()).setPaused(pauses).build());
    }
    return Found.differing(differs);
  }
}
