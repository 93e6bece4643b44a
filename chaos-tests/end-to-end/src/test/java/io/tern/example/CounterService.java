package io.tern.example;

import io.tern.disk.ServiceStorage;
import io.tern.example.CounterMachine.Add;
import io.tern.example.CounterMachine.Counted;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.metrics.MetricName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.proto.example.AddRequest;
import io.tern.proto.example.CounterGrpc;
import io.tern.proto.example.GetRequest;
import io.tern.proto.example.Total;
import io.tern.protocols.OperationTable;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Replicated counters over AWS JSON 1.1 and gRPC. {@link ExampleNode} adds it to a node. */
class CounterService implements Service, LeaderComponent {
  private static final String NAME = "counter";

  /** Every cluster has this partition. A real service spreads its resources over all. */
  static final PartitionId HOME = new PartitionId(1);

  static final ServiceStorage<Add, Counted, OptionalLong, Counted> STORAGE =
      new ServiceStorage<>(
          100, FeatureLevel.SERVICES, _ -> new CounterMachine(), new CounterCodec());

  private static final Definitions.Storage SCHEDULES =
      new Definitions.Storage(
          ServiceDefinitions.prefix(STORAGE.number()),
          "this schedule",
          new Definitions.Quota(
              50, false, CounterError.TOO_MANY, "An account can have at most %d schedules."));

  private record Metric(String text, String description) implements MetricName {}

  private final ServiceWire wire =
      ServiceWire.json11(OperationTable.of(CounterGrpc.getServiceDescriptor()));
  private final AtomicLong additions = new AtomicLong();
  private final LeaderCall<GetRequest, Total> read =
      LeaderCall.of(
          "counter.read",
          Codec.of(GetRequest.parser()),
          Codec.of(Total.parser()),
          (term, request, _) -> readAtLeader(term, request.getResourceArn()));
  private final NodeContext node;
  private final Definitions<Schedule> schedules;
  private final ScheduleRuns runs;

  CounterService(NodeContext node) {
    this.node = node;
    this.schedules =
        new Definitions<>(
            node, SCHEDULES, stored -> Schedule.parse(stored, node.mirror().keyring()));
    this.runs = new ScheduleRuns(node, schedules);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(STORAGE);
  }

  @Override
  public ResourceResolver resolver() {
    return new CounterResolver(schedules);
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(scheduleType());
  }

  ResourceType<Schedule> scheduleType() {
    return new ResourceType<>(ScheduleName.TYPE, schedules::list, runs);
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(this, runs);
  }

  /** Counters need no background work at the leader, only the call below. */
  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(read);
  }

  @Override
  public void registerMetrics(NodeMetrics metrics) {
    metrics.counter(
        new Metric("counter_additions", "Additions that this node answered"),
        additions,
        AtomicLong::doubleValue);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(NAME);
    handlers.add("Add", AddRequest.class, this::add);
    handlers.add("Get", GetRequest.class, this::get);
    new ScheduleApi(node, schedules).addTo(handlers);
    return handlers.validated(new RequestConstraints(wire.table()));
  }

  private CompletableFuture<Total> add(Caller caller, AddRequest request) {
    String arn = checked(request.getResourceArn());
    return caller
        .bringHome(node.router().send(HOME, STORAGE.command(new Add(arn, request.getAmount()))))
        .thenApply(reply -> {
          long total =
              STORAGE
                  .reply(reply, Replies::unexpected)
                  .orElseThrow(() -> new TernException(CounterError.TOO_MANY));
          additions.incrementAndGet();
          return total(arn, total);
        });
  }

  private CompletableFuture<Total> get(Caller caller, GetRequest request) {
    var _ = checked(request.getResourceArn());
    return caller.bringHome(node.router().ask(HOME, read, request));
  }

  private CompletableFuture<Total> readAtLeader(LeaderTerm term, String arn) {
    return node.scans()
        .read(() -> total(arn, CounterCodec.readTotal(STORAGE.rows(term.rows()), arn)));
  }

  private static Total total(String arn, long value) {
    return Total.newBuilder().setResourceArn(arn).setValue(value).build();
  }

  static String checked(String text) {
    return parse(text).orElseThrow(() -> new TernException(CounterError.INVALID_ARN)).text();
  }

  static Optional<Arn> parse(String text) {
    return text.length() > CounterMachine.ARN_CHARACTERS ? Optional.empty() : Arn.parse(NAME, text);
  }
}
