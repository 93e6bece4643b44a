package io.tern.node.service;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.protocols.TernException;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.ApiError;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates, changes and deletes the definitions of one resource type. The functions that its methods
 * take throw to refuse, and run again if another change comes between.
 */
public class Definitions<D extends Definition> extends DefinitionReader<D> {

  /**
   * How a type is stored.
   *
   * @param prefix begins the names in its keys; see {@link ServiceDefinitions#prefix}
   * @param subject what a busy catalogue's error calls a definition, such as "this table"
   */
  public record Storage(String prefix, String subject, Quota quota) {}

  /**
   * How many may exist.
   *
   * @param isPerCluster false for each account and region
   * @param message has {@code %d} for the limit
   */
  public record Quota(int limit, boolean isPerCluster, ApiError error, String message) {}

  private final NodeContext node;
  private final Storage storage;
  private final CatalogueEdits edits;

  public Definitions(NodeContext node, Storage storage, Function<ResourceDefinition, D> parser) {
    super(node.mirror(), node::upToDate, storage.prefix(), parser);
    this.node = node;
    this.storage = storage;
    this.edits = new CatalogueEdits(node.router(), node.mirror(), _ -> {}, storage.subject());
  }

  public CompletableFuture<D> create(Caller caller, DefinitionName name, D definition) {
    return decide(caller, () -> creation(name, definition));
  }

  /** Changes a definition, and returns it as it is then. */
  public CompletableFuture<D> edit(
      Caller caller, DefinitionName name, Function<D, CompletableFuture<D>> change) {
    return commit(
        caller,
        () ->
            upToDate(caller.home())
                .thenApply(_ -> existing(name))
                .thenCompose(current ->
                    change.apply(current.definition()).thenApply(next -> update(current, next))));
  }

  /** Deletes a definition, and returns it as it was. */
  public CompletableFuture<D> delete(Caller caller, DefinitionName name, Consumer<D> check) {
    return decide(
        caller,
        () -> {
          Stored<D> current = existing(name);
          check.accept(current.definition());
          return removal(current);
        });
  }

  /** Runs an edit, which is decided on a mirror that is up to date. */
  public <T> CompletableFuture<T> decide(Caller caller, Supplier<Edit<T>> decision) {
    return commit(caller, () -> upToDate(caller.home()).thenApply(_ -> decision.get()));
  }

  /** Every edit ends here. */
  protected <T> CompletableFuture<T> commit(
      Caller caller, Supplier<CompletableFuture<Edit<T>>> decision) {
    return edits.edit(caller, decision);
  }

  public Stored<D> existing(DefinitionName name) {
    return stored(name.key()).orElseThrow(name::notFound);
  }

  public Edit<D> creation(DefinitionName name, D definition) {
    if (known(name).isPresent()) {
      throw name.alreadyExists();
    }
    return creation(name.key(), definition);
  }

  public Edit<D> creation(ResourceKey key, D definition) {
    requireRoom(key);
    return new Edit<>(new PutResource(key, 0, attributes(definition)), definition);
  }

  /** Throws if the quota allows no further definition beside this key. */
  public void requireRoom(ResourceKey key) {
    Quota quota = storage.quota();
    int used =
        quota.isPerCluster()
            ? byArn().size()
            : list(key.region(), key.account(), "", quota.limit()).size();
    if (used >= quota.limit()) {
      throw new TernException(quota.error(), quota.message().formatted(quota.limit()));
    }
  }

  public Edit<D> update(Stored<D> current, D next) {
    return new Edit<>(put(current, attributes(next)), next);
  }

  public Edit<D> removal(Stored<D> current) {
    D definition = current.definition();
    return new Edit<>(put(current, ServiceDefinitions.removal(definition.id())), definition);
  }

  private SortedMap<String, String> attributes(D definition) {
    return definition.attributes(node.mirror().keyring());
  }

  private PutResource put(Stored<D> current, SortedMap<String, String> attributes) {
    return new PutResource(current.resource().key(), current.resource().revision(), attributes);
  }
}
