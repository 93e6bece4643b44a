package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.LinkKeys;
import io.tern.node.config.RandomIds;
import io.tern.node.partition.RetryingBarrier;
import io.tern.node.service.NodeContext;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.state.Command;
import io.tern.state.Logic;
import io.tern.state.PartitionId;
import io.tern.state.Rejections;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds remotes and links in this node's mirror of the catalogue, and changes them. */
final class LinkDirectory {
  private static final String EPOCH = "epoch";

  private final NodeContext node;
  private final CatalogueMirror mirror;
  private final CatalogueEdits edits;

  LinkDirectory(NodeContext node) {
    this.node = node;
    this.mirror = node.mirror();
    this.edits = new CatalogueEdits(node.router(), mirror, _ -> {}, "remotes and links");
  }

  /** By name. */
  List<LinkDefinition> links() {
    return all(LinkKeys.link("")).map(this::parse).toList();
  }

  Optional<LinkDefinition> link(String name) {
    return mirror.resource(LinkKeys.link(name)).map(this::parse);
  }

  private LinkDefinition parse(ResourceDefinition link) {
    return LinkDefinition.of(link, storedEpoch());
  }

  /** Checks a link that does not exist yet against the remotes and the other links. */
  void checkNew(Link link) {
    if (remote(link.getRemote()).isEmpty()) {
      throw LinkChecks.missing("remote", link.getRemote());
    }
    LinkChecks.amongLinks(
        link,
        links().stream()
            .map(LinkDefinition::link)
            .filter(other -> !other.getName().equals(link.getName()))
            .toList());
  }

  /** Stores a link unless the same one exists, and blocks. */
  void create(Caller caller, Link link, ConnectorGrant grant) {
    String epoch = epoch(caller);
    edit(
        caller,
        () -> {
          Optional<LinkDefinition> existing = link(link.getName());
          if (existing.isEmpty()) {
            checkNew(link);
            return Optional.of(
                LinkDefinition.create(link, node.directory().ownAccount(), epoch, grant).put());
          }
          LinkChecks.require(
              existing.get().link().toBuilder().clearPaused().build().equals(link),
              "A link named " + link.getName() + " already exists with other settings.");
          return Optional.empty();
        });
  }

  /** The epoch in which links run, which is begun if there is none. Blocks. */
  String epoch(Caller caller) {
    SortedMap<String, String> fresh = new TreeMap<>(Map.of(EPOCH, RandomIds.next().toString()));
    edit(
        caller,
        () ->
            storedEpoch().isEmpty()
                ? Optional.of(new TopicDefinitionCommand.PutResource(LinkKeys.EPOCH, 0, fresh))
                : Optional.empty());
    return storedEpoch();
  }

  private String storedEpoch() {
    return mirror
        .resource(LinkKeys.EPOCH)
        .map(stored -> stored.attributes().getOrDefault(EPOCH, ""))
        .orElse("");
  }

  boolean hasRemotes() {
    return all(LinkKeys.remote("")).findAny().isPresent();
  }

  /** By name. */
  List<Remote> remotes() {
    return all(LinkKeys.remote("")).map(RemoteDefinition::settings).toList();
  }

  Optional<ResourceDefinition> remote(String name) {
    return mirror.resource(LinkKeys.remote(name));
  }

  /** The partition whose leader runs the link. Without a queue, the catalogue's reports that. */
  PartitionId home(LinkDefinition link) {
    return mirror.find(link.queue()).map(QueueDefinition::partition).orElse(PartitionId.CATALOGUE);
  }

  /** Completes when the mirror has everything acknowledged before now. */
  CompletableFuture<Void> upToDate() {
    return node.barrier().get().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Changes the catalogue, and blocks until the mirror has the change.
   *
   * @param decision reads a mirror that is up to date, and runs again if another change comes
   *     between; it is empty if there is nothing to do, and throws to refuse
   */
  void edit(Caller caller, Supplier<Optional<Command.CatalogueCommand>> decision) {
    RetryingBarrier level =
        new RetryingBarrier(() -> upToDate().thenRun(this::requireLevel), node.clock().real());
    edits
        .edit(
            caller,
            () ->
                caller
                    .bringHome(level.get())
                    .thenApply(_ -> new CatalogueEdits.Edit<>(decision.get().orElse(null), true)))
        .join();
    upToDate().join();
  }

  /** An older node would not run links, nor deliver to them. */
  private void requireLevel() {
    if (!Logic.LINKS.in(mirror.cluster().logic())) {
      throw Replies.unexpected(Rejections.belowLevel(Logic.LINKS));
    }
  }

  private Stream<ResourceDefinition> all(ResourceKey prefix) {
    return mirror.resources(prefix.kind(), "", "", prefix.name(), "", Integer.MAX_VALUE).stream();
  }
}
