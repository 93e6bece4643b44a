package io.tern.node.service;

import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the definitions of one resource type in this node's mirror of the catalogue, which may be a
 * moment behind. Each revision is parsed once. Any thread may ask.
 */
public class DefinitionReader<D extends Resource> {

  /** One revision, as it is stored and as it was parsed. */
  public record Stored<D>(ResourceDefinition resource, D definition) {}

  private record Snapshot<D>(long changes, SortedMap<String, Stored<D>> byArn) {}

  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final String prefix;
  private final Function<ResourceDefinition, D> parser;
  private final Map<ResourceKey, Stored<D>> parsed = new ConcurrentHashMap<>();
  private volatile Snapshot<D> snapshot = new Snapshot<>(-1, new TreeMap<>());

  /**
   * @param barrier completes when the mirror has everything acknowledged before, or fails in time
   * @param prefix begins the names in the keys of this type
   */
  public DefinitionReader(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      String prefix,
      Function<ResourceDefinition, D> parser) {
    this.mirror = mirror;
    this.barrier = barrier;
    this.prefix = prefix;
    this.parser = parser;
    Set<ResourceKey> cached = parsed.keySet();
    mirror.resources().onRemoval(removed -> cached.remove(removed.key()));
  }

  public Optional<D> known(DefinitionName name) {
    return stored(name.key()).map(Stored::definition);
  }

  /** The definition with every change that was acknowledged before now. */
  public CompletableFuture<D> fresh(DefinitionName name, Executor home) {
    return upToDate(home).thenApply(_ -> known(name).orElseThrow(name::notFound));
  }

  /** Completes, on that executor, when the mirror has everything acknowledged before now. */
  public CompletableFuture<Void> upToDate(Executor home) {
    return barrier.get().whenCompleteAsync((_, _) -> {}, home);
  }

  /** For statistics: without a leader of the catalogue, what this node knows is good enough. */
  public CompletableFuture<Void> nearlyUpToDate(Caller caller) {
    return caller.bringHome(
        upToDate(caller.home())
            .orTimeout(StatsLimits.CATALOGUE_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(_ -> null));
  }

  /** Those of an account in a region, by name, after the name that is given. */
  public List<D> list(String region, String account, String after, int most) {
    return mirror
        .resources(ResourceKind.SERVICE_DEFINITION, region, account, prefix, prefix + after, most)
        .stream()
        .map(resource -> cached(resource).definition())
        .toList();
  }

  /** Those of the caller's account and region. */
  public List<D> list(Caller caller) {
    return list(caller.region(), caller.account(), "", Limits.RESOURCES);
  }

  /** Those of all accounts and regions, by ARN. */
  public List<D> all() {
    return byArn().values().stream().map(Stored::definition).toList();
  }

  /** What a permission check needs to know of the resource, whether it exists or not. */
  public AccessRequest about(String action, DefinitionName name) {
    Map<String, String> tags = known(name).map(Resource::tags).orElse(Map.of());
    return new AccessRequest(action, name.arn(), name.key().account(), null, tags, Map.of());
  }

  public Optional<Stored<D>> stored(ResourceKey key) {
    return mirror.resource(key).map(this::cached);
  }

  protected SortedMap<String, Stored<D>> byArn() {
    Snapshot<D> known = snapshot;
    long changes = mirror.resources().serviceChanges();
    if (known.changes() != changes) {
      SortedMap<String, Stored<D>> byArn = new TreeMap<>();
      mirror
          .resources()
          .all(ResourceKind.SERVICE_DEFINITION)
          .filter(resource -> resource.key().name().startsWith(prefix))
          .map(this::cached)
          .forEach(each -> byArn.put(each.definition().arn(), each));
      known = new Snapshot<>(changes, byArn);
      snapshot = known;
    }
    return known.byArn();
  }

  // The mirror replaces the object with each change, and comparing the content would be slow.
  @SuppressWarnings("ReferenceEquality")
  private Stored<D> cached(ResourceDefinition resource) {
    Stored<D> known = parsed.get(resource.key());
    if (known == null || known.resource() != resource) {
      known = new Stored<>(resource, parser.apply(resource));
      parsed.put(resource.key(), known);
      if (mirror.resource(resource.key()).isEmpty()) {
        // It was removed meanwhile, so no listener would evict it.
        parsed.remove(resource.key());
      }
    }
    return known;
  }
}
