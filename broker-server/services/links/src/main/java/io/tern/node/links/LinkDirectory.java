package io.tern.node.links;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.LinkKeys;
import io.tern.node.config.RandomIds;
import io.tern.node.service.DefinitionReader.Stored;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds remotes and links in this node's mirror of the catalogue, and changes them. */
final class LinkDirectory {
  private static final String EPOCH = "epoch";

  private final NodeContext node;
  private final CatalogueMirror mirror;

  /** Whether a link is paused also depends on the epoch, so links are read with {@link #parse}. */
  private final Definitions<LinkDefinition> store;

  LinkDirectory(NodeContext node) {
    this.node = node;
    this.mirror = node.mirror();
    this.store =
        new Definitions<>(
            node,
            new Definitions.Storage(
                LinkKeys.link("").name(),
                "remotes and links",
                new Definitions.Quota(
                    LinkLimits.LINKS,
                    true,
                    ErrorCode.OVER_LIMIT,
                    "A cluster has at most %d links.")),
            link -> LinkDefinition.of(link, ""));
  }

  /** By name. */
  List<LinkDefinition> links() {
    return all(LinkKeys.link("")).map(this::parse).toList();
  }

  List<LinkDefinition> linksOf(String account) {
    return links().stream()
        .filter(link -> link.isOf(account, node.directory().ownAccount()))
        .toList();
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
    store.requireRoom(LinkKeys.link(link.getName()));
    LinkChecks.amongLinks(
        link,
        links().stream()
            .map(LinkDefinition::link)
            .filter(other -> !other.getName().equals(link.getName()))
            .toList());
  }

  /** Stores a link unless the same one exists, and blocks. */
  void create(Caller caller, Link link, ConnectorGrant grant) {
    String epoch = link.getPaused() ? "" : epoch(caller);
    edit(
        caller,
        () -> {
          Optional<LinkDefinition> existing = link(link.getName());
          if (existing.isEmpty()) {
            checkNew(link);
            String account =
                link.getAccount().isEmpty() ? node.directory().ownAccount() : link.getAccount();
            LinkDefinition created = LinkDefinition.create(link, account, epoch, grant);
            return store.creation(LinkKeys.link(link.getName()), created).command();
          }
          LinkChecks.require(
              existing.get().link().toBuilder()
                  .clearPaused()
                  .build()
                  .equals(link.toBuilder().clearPaused().build()),
              "A link named "
                  + link.getName()
                  + " already exists with other settings."
                  + (existing.get().link().getKind() == link.getKind()
                      ? ""
                      : " It moves messages in the other direction: wait until its source is empty, and delete it first."));
          return null;
        });
  }

  /** Pauses a link with an empty epoch, and resumes it with the current one. Blocks. */
  void setEpoch(Caller caller, String name, String epoch) {
    edit(
        caller,
        () -> {
          Stored<LinkDefinition> current = existing(name);
          return store.update(current, current.definition().in(epoch)).command();
        });
  }

  /** Gives a link another author. Blocks. */
  void setGrant(Caller caller, String name, ConnectorGrant grant) {
    edit(
        caller,
        () -> {
          Stored<LinkDefinition> current = existing(name);
          return store.update(current, current.definition().with(grant)).command();
        });
  }

  /** For {@link #edit}. */
  Command.@Nullable CatalogueCommand removal(String name) {
    return store.removal(existing(name)).command();
  }

  private Stored<LinkDefinition> existing(String name) {
    return store.stored(LinkKeys.link(name)).orElseThrow(() -> LinkChecks.missing("link", name));
  }

  /** The epoch in which links run, which is begun if there is none. Blocks. */
  String epoch(Caller caller) {
    SortedMap<String, String> fresh = new TreeMap<>(Map.of(EPOCH, RandomIds.next().toString()));
    edit(caller, () -> storedEpoch().isEmpty() ? new PutResource(LinkKeys.EPOCH, 0, fresh) : null);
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
    return mirror.find(link.queue()).map(mirror.cluster()::runnerOf).orElse(PartitionId.CATALOGUE);
  }

  /** Completes when the mirror has everything acknowledged before now. */
  CompletableFuture<Void> upToDate() {
    return node.upToDate();
  }

  /**
   * Changes the catalogue, and blocks until the mirror has the change.
   *
   * @param decision reads a mirror that is up to date, and runs again if another change comes
   *     between; it returns null if there is nothing to do, and throws to refuse
   */
  void edit(Caller caller, Supplier<Command.@Nullable CatalogueCommand> decision) {
    store.decide(caller, () -> new Edit<>(decision.get(), true)).join();
    upToDate().join();
  }

  private Stream<ResourceDefinition> all(ResourceKey prefix) {
    return mirror.resources(prefix.kind(), "", "", prefix.name(), "", Integer.MAX_VALUE).stream();
  }
}
