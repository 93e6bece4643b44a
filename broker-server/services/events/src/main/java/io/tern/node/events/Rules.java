package io.tern.node.events;

import com.google.common.base.Suppliers;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.Replies;
import io.tern.node.peers.PeerClient;
import io.tern.node.service.NodeContext;
import io.tern.proto.events.EmptyResult;
import io.tern.state.catalogue.ServiceDefinitions;
import io.tern.state.limits.Limits;
import io.tern.topics.filter.EventPatterns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The definitions of rules, and for each bus an index of their patterns. */
final class Rules extends LeasedDefinitions<EventRule> {
  private final NodeContext node;
  private final Buses buses;
  private final RuleBudget budget = new RuleBudget();
  private volatile Indexes indexes = new Indexes(-1, Map.of());

  private record Index(List<EventRule> rules, Supplier<EventPatterns> patterns) {}

  private record Indexes(long changes, Map<BusName, Index> byBus) {}

  Rules(NodeContext node, PeerClient peers, Buses buses) {
    super(
        node,
        peers,
        new Storage(
            ServiceDefinitions.prefix(EventsService.NUMBER) + RuleName.KEY_PREFIX,
            "this rule",
            new Quota(
                EventsLimits.RULES,
                false,
                EventsError.LIMIT,
                "An account can have at most %d rules in a region.")),
        resource -> EventRule.parse(resource, node.mirror().keyring()));
    this.node = node;
    this.buses = buses;
  }

  /** By name. */
  List<EventRule> of(BusName bus) {
    return list(bus.region(), bus.account(), bus.name() + "/", Limits.RESOURCES).stream()
        .takeWhile(rule -> rule.name().bus().equals(bus))
        .toList();
  }

  /** By the mirror. The error names the bus if that is missing too. */
  Stored<EventRule> require(RuleName name) {
    if (known(name).isEmpty()) {
      var _ = buses.require(name.bus());
    }
    return existing(name);
  }

  CompletableFuture<EmptyResult> change(
      Caller caller, RuleName name, UnaryOperator<EventRule> change) {
    return decide(
            caller,
            () -> {
              Stored<EventRule> current = require(name);
              return update(current, change.apply(current.definition()));
            })
        .thenApply(_ -> EmptyResult.getDefaultInstance());
  }

  @Override
  protected <T> CompletableFuture<T> commit(
      Caller caller, Supplier<CompletableFuture<Edit<T>>> decision) {
    return super.<T>commit(
            caller,
            () ->
                decision
                    .get()
                    .thenApply(edit -> {
                      if (edit.result() instanceof EventRule next) {
                        admit(decision, next);
                      }
                      return edit;
                    }))
        .whenComplete((_, _) -> budget.release(decision))
        .copy();
  }

  private void admit(Object change, EventRule next) {
    long growth = next.heapBytes() - known(next.name()).map(EventRule::heapBytes).orElse(0L);
    if (growth > 0) {
      budget.reserve(change, next.name().bus().account(), growth, all());
    }
  }

  /** The rules of the bus that match. It may take long, so it does not belong on an event loop. */
  List<EventRule> matching(BusName bus, String event) {
    Index index = indexes().get(bus);
    return index == null
        ? List.of()
        : matching(index.patterns().get(), event).stream().map(index.rules()::get).toList();
  }

  static List<Integer> matching(EventPatterns patterns, String event) {
    return patterns
        .matching(event)
        .orElseThrow(
            () -> Replies.invalid("The event is too complex to be compared with the patterns."));
  }

  private Map<BusName, Index> indexes() {
    Indexes known = indexes;
    return known.changes() == node.mirror().resources().serviceChanges()
        ? known.byBus()
        : updatedIndexes();
  }

  /** One thread at a time, so that each index is built once. */
  private synchronized Map<BusName, Index> updatedIndexes() {
    Indexes known = indexes;
    long changes = node.mirror().resources().serviceChanges();
    if (known.changes() == changes) {
      return known.byBus();
    }
    Map<BusName, Index> byBus = new HashMap<>();
    all().stream()
        .filter(EventRule::matchesEvents)
        .collect(Collectors.groupingBy(rule -> rule.name().bus()))
        .forEach((bus, rules) -> {
          Index old = known.byBus().get(bus);
          byBus.put(
              bus,
              old != null && old.rules().equals(rules)
                  ? old
                  : new Index(
                      rules,
                      Suppliers.memoize(() ->
                          new EventPatterns(rules.stream().map(EventRule::pattern).toList()))
                          ::get));
        });
    indexes = new Indexes(changes, byBus);
    return byBus;
  }
}
