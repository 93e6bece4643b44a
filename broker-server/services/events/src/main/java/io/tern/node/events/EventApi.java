package io.tern.node.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.MessageChecks;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.config.RandomIds;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.Metric;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.DeliveryOrigins;
import io.tern.node.targets.Event;
import io.tern.node.targets.RawJson;
import io.tern.node.timers.Timers;
import io.tern.proto.events.ExplainEventRequest;
import io.tern.proto.events.ExplainEventResult;
import io.tern.proto.events.PutEventsRequest;
import io.tern.proto.events.PutEventsRequestEntry;
import io.tern.proto.events.PutEventsResult;
import io.tern.proto.events.PutEventsResultEntry;
import io.tern.proto.events.TestEventPatternRequest;
import io.tern.proto.events.TestEventPatternResult;
import io.tern.proto.timers.Delivery;
import io.tern.proto.timers.Route;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import io.tern.support.rpc.SameFields;
import io.tern.topics.filter.EventPatterns;
import io.tern.topics.filter.FilterReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations that take events. They match on virtual threads, with a mirror that is up to date.
 */
final class EventApi {
  private static final Logger LOG = LoggerFactory.getLogger(EventApi.class);
  private static final Metric EVENTS =
      new Metric("tern_events", "Events that this node has compared with the rules of a bus");
  private static final Metric WITHOUT_BUS =
      new Metric(
          "tern_events_without_bus", "Events that were dropped because their bus does not exist");

  /** The values of an event that patterns look at take several times its text. */
  private static final long COPIES = 16;

  private final NodeContext node;
  private final Timers timers;
  private final Rules rules;
  private final MirrorLease lease;
  private final AtomicLong events = new AtomicLong();
  private final AtomicLong withoutBus = new AtomicLong();
  private final ConnectorHealth drops;

  EventApi(NodeContext node, Timers timers, Rules rules) {
    this.node = node;
    this.timers = timers;
    this.rules = rules;
    this.lease = new MirrorLease(timers::upToDate, node.clock().real()::monotonicNanos);
    this.drops =
        new ConnectorHealth(
            node.clock(),
            arn -> LOG.warn("events are dropped: their bus does not exist bus={}", arn));
    node.metrics().counter(EVENTS, events, AtomicLong::doubleValue);
    node.metrics().counter(WITHOUT_BUS, withoutBus, AtomicLong::doubleValue);
  }

  void addTo(OperationHandlers table, RuleApi ruleApi) {
    table.add(
        "PutEvents",
        PutEventsRequest.class,
        (caller, request) ->
            aside(caller, request, () -> put(caller, request))
                .whenComplete((result, failure) ->
                    EventsMetrics.countPut(node, caller, request, result, failure)));
    table.add(
        "TestEventPattern",
        TestEventPatternRequest.class,
        (caller, request) -> aside(caller, request, () -> test(request)));
    table.add(
        "ExplainEvent",
        ExplainEventRequest.class,
        (caller, request) ->
            ruleApi
                .ofBus(caller, request.getEventBusName())
                .thenCompose(all ->
                    aside(
                        caller,
                        request,
                        () ->
                            explain(
                                caller,
                                request,
                                all.filter(rule ->
                                        ruleApi
                                            .authorizer()
                                            .allows(caller, "events:DescribeRule", rule.arn()))
                                    .toList()))));
  }

  private CompletableFuture<Message> aside(
      Caller caller, Message request, Supplier<Message> blocking) {
    Supplier<CompletableFuture<Message>> work =
        () -> lease.acquire().thenApplyAsync(_ -> blocking.get(), Thread::startVirtualThread);
    int bytes = request.getSerializedSize();
    if (bytes > EventsLimits.PAYLOAD_BYTES) {
      throw EntryChecks.tooLarge();
    }
    MemoryShare memory = node.memory().connectors();
    long reservedBytes = Math.min(COPIES * bytes, memory.assuredBytes());
    return caller.bringHome(
        bytes <= EventsLimits.SMALL_REQUEST_BYTES
            ? work.get()
            : memory.run(
                "events " + caller.account(), "events", reservedBytes, caller.home(), work));
  }

  private PutEventsResult put(Caller caller, PutEventsRequest request) {
    FanOut fanOut = new FanOut(node.memory().events(), timers, rules);
    List<PutEventsResultEntry> entries = new ArrayList<>();
    for (PutEventsRequestEntry entry : request.getEntriesList()) {
      entries.add(
          EntryChecks.refusal(caller, entry).orElseGet(() -> accept(caller, entry, fanOut)));
    }
    Map<String, TernException> failures = fanOut.finish(caller.account());
    if (failures.size() == entries.size()) {
      // SDKs retry a request that has failed, but not its entries.
      throw failures.values().iterator().next();
    }
    entries.replaceAll(each ->
        Optional.ofNullable(failures.get(each.getEventId())).map(EventApi::failed).orElse(each));
    return PutEventsResult.newBuilder()
        .addAllEntries(entries)
        .setFailedEntryCount(
            (int) entries.stream().filter(PutEventsResultEntry::hasErrorCode).count())
        .build();
  }

  private PutEventsResultEntry accept(Caller caller, PutEventsRequestEntry entry, FanOut fanOut) {
    try {
      BusName bus = BusName.of(caller, entry.getEventBusName());
      Arrival arrival = arrival(caller, entry);
      if (bus.existsIn(node.mirror())) {
        events.incrementAndGet();
        fanOut.add(bus, arrival, EventsLimits.FAN_OUT_BYTES);
      } else {
        // AWS reports a success too.
        withoutBus.incrementAndGet();
        drops.failed(bus.arn());
      }
      return PutEventsResultEntry.newBuilder().setEventId(arrival.id()).build();
    } catch (TernException error) {
      return failed(error);
    }
  }

  private static PutEventsResultEntry failed(TernException error) {
    ApiError code = error.code();
    return EntryChecks.error(
        code.isThrottling()
            ? "ThrottlingException"
            : code == ErrorCode.INVALID_PARAMETER_VALUE ? "InvalidArgument" : "InternalFailure",
        String.valueOf(error.getMessage()));
  }

  private Arrival arrival(Caller caller, PutEventsRequestEntry entry) {
    UUID id = RandomIds.next();
    long nowMillis = node.clock().wallMillis();
    String header = Objects.requireNonNullElse(caller.traceHeader(), entry.getTraceHeader());
    Event event =
        new Event(
            id.toString(),
            entry.getDetailType(),
            entry.getSource(),
            caller.account(),
            entry.hasTime() ? entry.getTime() : nowMillis,
            caller.region(),
            entry.getResourcesList(),
            RawJson.compact(entry.getDetail()));
    Arrival arrival =
        new Arrival(
            event,
            nowMillis,
            caller.trace().header(MessageChecks.isTraceHeader(header) ? header : "", id));
    // Escapes can make the resources several times as long.
    if (entry.getResourcesCount() > 0
        && arrival.json().getBytes(UTF_8).length > EventsLimits.PAYLOAD_BYTES) {
      throw EntryChecks.tooLarge();
    }
    return arrival;
  }

  /** Puts what a schedule or a rule delivers on its bus. In another region it gets another ID. */
  void receive(Delivery delivery) {
    Route route = delivery.getRoute();
    BusName bus = BusName.ofArn(route.getTarget().getArn()).orElseThrow();
    if (!bus.existsIn(node.mirror())) {
      throw bus.notFound();
    }
    Arn source = Arn.split(route.getSourceArn()).orElseThrow();
    String given = RawJson.text(EventPath.member(delivery.getBody(), "id"));
    String id =
        bus.region().equals(source.region())
            ? given
            : UUID.nameUUIDFromBytes((given + bus.arn()).getBytes(UTF_8)).toString();
    FanOut fanOut = new FanOut(node.memory().events(), timers, rules);
    events.incrementAndGet();
    fanOut.add(
        bus,
        new Arrival(
            id,
            DeliveryOrigins.idsWith(delivery.getOrigin(), id),
            route.getEventSource(),
            route.getDetailType(),
            delivery.getBody().replaceFirst(given, id),
            node.clock().wallMillis(),
            delivery.getTraceHeader(),
            source.service().equals("events")),
        Long.MAX_VALUE);
    TernException failure = fanOut.finish(bus.account()).get(id);
    if (failure != null) {
      throw failure;
    }
  }

  private static TestEventPatternResult test(TestEventPatternRequest request) {
    EventPatterns pattern =
        new EventPatterns(List.of(EventRule.parsePattern(request.getEventPattern())));
    String event = request.getEvent();
    if (!RawJson.isObject(event)
        || Stream.of("id", "source", "detail-type", "account", "region", "time")
            .anyMatch(name -> EventPath.member(event, name).isEmpty())) {
      throw Replies.invalid("Parameter Event is not valid.");
    }
    return TestEventPatternResult.newBuilder()
        .setResult(!Rules.matching(pattern, event).isEmpty())
        .build();
  }

  private ExplainEventResult explain(
      Caller caller, ExplainEventRequest request, List<EventRule> visible) {
    if (!RawJson.isObject(request.getDetail())) {
      throw Replies.invalid("The detail must be a JSON object.");
    }
    String event =
        arrival(caller, SameFields.copy(request, PutEventsRequestEntry.newBuilder()).build())
            .json();
    FilterReasons reasons =
        new FilterReasons(
            visible.stream().filter(EventRule::matchesEvents).map(EventRule::pattern).toList(),
            event);
    ExplainEventResult.Builder result = ExplainEventResult.newBuilder();
    for (EventRule rule : visible) {
      String unused = rule.isEnabled() ? "the rule has only a schedule" : "the rule is disabled";
      result
          .addRulesBuilder()
          .setName(rule.displayName())
          .setArn(rule.arn())
          .setReason(
              rule.matchesEvents()
                  ? reasons
                      .whyNot(rule.pattern())
                      .orElse("")
                      .replace("the body has", "the event has")
                  : unused);
    }
    return result.build();
  }
}
