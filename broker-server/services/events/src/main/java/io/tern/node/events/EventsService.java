package io.tern.node.events;

import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.peers.PeerClient;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.targets.DeadLetter;
import io.tern.node.timers.Timers;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.timers.Delivery;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import java.util.List;

/**
 * EventBridge. Buses and rules are definitions, and their deliveries go through the timer store.
 */
public final class EventsService implements Service {
  static final int NUMBER = 9;

  private final ServiceWire wire =
      ServiceWire.json11(OperationTable.of(EventsGrpc.getServiceDescriptor()));
  private final NodeContext node;
  private final Timers timers;
  private final Buses buses;
  private final Rules rules;
  private final EventApi events;

  public EventsService(NodeContext node, Timers timers, PeerClient peers) {
    this.node = node;
    this.timers = timers;
    this.buses = new Buses(node, peers);
    this.rules = new Rules(node, peers, buses);
    this.events = new EventApi(node, timers, rules);
    timers.addOwners(rules);
    timers.counts().report(EventRule.class, EventsMetrics.SUMS);
    timers.targets().putEventsWith(events::receive);
  }

  /** Whether a rule of the bus matches the event. It may take long. */
  public boolean isMatched(String busArn, String event) {
    try {
      return !rules.matching(BusName.ofArn(busArn).orElseThrow(), event).isEmpty();
    } catch (TernException tooComplex) {
      // The delivery then fails in the same way, and is counted.
      return true;
    }
  }

  /** The delivery that redrives a rule's dead letter. */
  public Delivery redelivery(DeadLetter letter) {
    return RuleRedrive.redelivery(rules, letter);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(BusName.TYPE, buses::list),
        new ResourceType<>(RuleName.TYPE, rules::list, new RuleWork(timers, rules)));
  }

  @Override
  public ResourceResolver resolver() {
    return new EventsResolver(buses, rules, timers);
  }

  @Override
  public List<MetricSet> metricSets() {
    return EventsMetrics.declare(rules);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    RuleApi ruleApi = new RuleApi(node, buses, rules, authorizer);
    ruleApi.addTo(handlers);
    new BusApi(node, buses, rules, authorizer.policyChecks()).addTo(handlers);
    events.addTo(handlers, ruleApi);
    return handlers.validated(EntryChecks::check).validated(new RequestConstraints(wire.table()));
  }
}
