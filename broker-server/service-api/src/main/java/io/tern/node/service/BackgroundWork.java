package io.tern.node.service;

import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the resources of one type do without a request, such as delivering records. It makes them
 * connectors, which the topology, the overview and the alerts show. No method may block.
 */
public interface BackgroundWork<D extends Resource> extends Routes<D> {
  /** The resources of all accounts and regions. */
  List<D> all();

  /** Where it sends, without secrets. A source that leads nowhere has a route without a target. */
  List<ResourceRoute> routes(D resource);

  /** Whether {@link #routes} has all of them. */
  default boolean knowsAllRoutes(D resource) {
    return true;
  }

  /** What lists show, search and sort by. */
  default String name(D resource) {
    return resource.displayName();
  }

  /** Adds details, without secrets. */
  default void describe(D resource, ResourceSummary.Builder summary) {}

  /** What people call one of the things that it sends. */
  default String item() {
    return "record";
  }

  @Override
  default Stream<Entry<D>> to(String arn) {
    return entries().filter(each -> Routes.leadsTo(each.route(), arn));
  }

  @Override
  default Stream<Entry<D>> withDeadLetters() {
    return entries().filter(each -> !each.route().getDeadLetterQueue().isEmpty());
  }

  private Stream<Entry<D>> entries() {
    return all().stream()
        .flatMap(each -> routes(each).stream().map(route -> new Entry<>(each, route)));
  }

  /** Asks the nodes that do the work; see {@code ConnectorHealth}. Any node may call it. */
  CompletableFuture<Function<D, ConnectorStatus>> status(List<D> resources);

  /**
   * The resources of all accounts whose work is failing on this node. They raise {@code
   * TernResourceFailing}, so only a type with its own {@link AlertRule} leaves this out.
   */
  default List<D> failing() {
    return List.of();
  }

  /**
   * Whether a caller may read the data, and so the part of an error that may quote it.
   *
   * @param allows whether the caller may perform an action on an ARN
   */
  default boolean mayRead(D resource, BiPredicate<String, String> allows) {
    return false;
  }

  /** What people call a source or target: the name in an ARN, or else the whole text. */
  static String shortName(String address) {
    return address
        .replaceFirst("^arn:[^:]*:s3:::", "s3://")
        .replaceFirst("^arn:([^:]*:){4}([a-z-]+[:/])?", "");
  }
}
