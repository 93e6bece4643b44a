package io.tern.node;

import com.google.protobuf.Message;
import io.tern.disk.ServiceStorage;
import io.tern.node.accounts.AccountUsage;
import io.tern.node.accounts.CallsMachine;
import io.tern.node.api.AuditLog;
import io.tern.node.api.HttpRoute;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.applications.Applications;
import io.tern.node.audit.AuditTrail;
import io.tern.node.audit.TrailMachine;
import io.tern.node.backup.ServiceLosses;
import io.tern.node.backup.TieredObjects;
import io.tern.node.cloudwatch.CloudWatchService;
import io.tern.node.deliverystreams.DeliveryStreamDirectory;
import io.tern.node.dynamodb.DynamoService;
import io.tern.node.events.EventsService;
import io.tern.node.firehose.FirehoseService;
import io.tern.node.iam.IamService;
import io.tern.node.items.ItemMachine;
import io.tern.node.kinesis.KinesisService;
import io.tern.node.lambda.LambdaService;
import io.tern.node.links.Links;
import io.tern.node.mappings.StreamMappings;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.ServiceGate;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.OldestMessages;
import io.tern.node.queues.QueueObserver;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.QueueSampler;
import io.tern.node.queues.Recorder;
import io.tern.node.raft.MachineFactory;
import io.tern.node.scheduler.SchedulerService;
import io.tern.node.series.OwnSeries;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.shards.ShardMachine;
import io.tern.node.shards.TierRows;
import io.tern.node.sns.SnsService;
import io.tern.node.sqs.SqsService;
import io.tern.node.streams.RescuedStreams;
import io.tern.node.sts.StsService;
import io.tern.node.timers.Redrives;
import io.tern.node.timers.Timers;
import io.tern.node.timerstore.TimerMachine;
import io.tern.node.trace.MessageTraces;
import io.tern.node.users.AppliedStore;
import io.tern.node.webhooks.WebhookService;
import io.tern.proto.peer.SearchCursor;
import io.tern.protocols.OperationTable;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.WireCodec;
import io.tern.state.Arn;
import io.tern.state.Bytes;
import io.tern.state.FeatureLevel;
import io.tern.state.catalogue.SigningKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The list of services. A new one needs its module in this module's pom.xml, and a line here. If it
 * stores something, it also needs one in {@link #STORAGES}.
 */
final class Services implements AutoCloseable {
  /** The state of all services, for the commands that replay logs without a node. */
  private static final List<ServiceStorage<?, ?, ?, ?>> STORAGES =
      List.of(
          ShardMachine.STORAGE,
          ItemMachine.STORAGE,
          DeliveryStreamDirectory.STORAGE,
          StreamMappings.STORAGE,
          TimerMachine.STORAGE,
          MetricMachine.STORAGE,
          TrailMachine.STORAGE,
          CallsMachine.STORAGE);

  private final SqsService sqs;
  private final SnsService sns;
  private final LambdaService lambda;
  private final Timers timers;
  private final Redrives redrives;
  private final AuditTrail trail;
  private final AccountUsage usage;
  private final List<Service> all;
  private final List<ResourceType<?>> resourceTypes;

  /**
   * What some services need beyond the context, because they are tied to each other, to access
   * control and to the console.
   */
  record Parts(
      NodeAccess access,
      QueueRoutes routes,
      OldestMessages oldest,
      QueueObserver stats,
      @Nullable SigningKey signingKey,
      PeerClient peers,
      Executor slowWork) {}

  /**
   * @param additional services that are not part of Tern; see {@link Main#run}
   */
  Services(NodeContext node, Parts parts, List<Service.Factory> additional) throws IOException {
    NodeAccess access = parts.access();
    KinesisService kinesis = new KinesisService(node);
    FirehoseService firehose = new FirehoseService(node, kinesis);
    Links links = new Links(node, () -> sqs().queues());
    MessageTraces traces =
        new MessageTraces(node, () -> sns().notifications(), this::searchPending);
    Recorder recorder = traces.recorder();
    sns =
        new SnsService(
            node,
            parts.routes(),
            access.deliveries(),
            firehose.deliveryStreams()::write,
            links::linkSubscribed,
            recorder,
            parts.signingKey(),
            parts.slowWork());
    sqs =
        new SqsService(
            node, parts.routes(), parts.oldest(), sns.notifications(), parts.stats(), recorder);

    // The first answers requests that no service claims, and each may use those before it.
    List<Service> services = new ArrayList<>(List.of(sqs, sns));
    services.add(new StsService(node, access.directory(), access.webIdentities()));
    services.add(new DynamoService(node));
    services.add(
        new IamService(
            access.editor(node), node.mirror(), node.config().identity().account(), node.clock()));
    services.add(kinesis);
    services.add(firehose);
    lambda = new LambdaService(node, sqs, kinesis.streams());
    services.add(lambda);
    timers = new Timers(node, sqs.queues(), recorder, parts.peers());
    redrives = new Redrives(timers);
    services.addAll(onTimers(node, parts));
    services.add(new WebhookService(node, access.webhooks(node)));

    services.add(new Applications(kinesis.streams()));
    services.add(links);
    services.add(traces);
    trail = new AuditTrail(node);
    usage =
        new AccountUsage(
            node, sqs.backlogs()::bytesByAccount, kinesis.streams().accounts()::bytesByAccount);
    services.addAll(List.of(trail, usage));
    services.forEach(Services::requireListed);
    services.forEach(Services::requireFailureMetrics);
    for (Service.Factory factory : additional) {
      services.add(factory.create(node));
    }
    all = List.copyOf(services);
    resourceTypes = all.stream().flatMap(service -> service.resourceTypes().stream()).toList();
    register(node, access);
  }

  /** The timer store, and the services that are built on it. */
  private List<Service> onTimers(NodeContext node, Parts parts) {
    EventsService events = new EventsService(node, timers, parts.peers());
    SchedulerService scheduler = new SchedulerService(node, timers);
    redrives.addSender("events", events::redelivery);
    redrives.addSender("scheduler", scheduler::redelivery);
    OwnSeries own =
        new OwnSeries(
            node.mirror(),
            () -> all().stream().flatMap(each -> each.metricSets().stream()).toList());
    return List.of(
        timers,
        scheduler,
        events,
        new CloudWatchService(
            node, timers, own, new QueueSampler(parts.oldest()), events::isMatched));
  }

  private void register(NodeContext node, NodeAccess access) {
    access.denials().typesFrom(this::typeOf);
    node.connectors().resolveWith(resolvers());
    access.removals().resolveWith(resolvers());
    all.forEach(Service::checkLimits);
    all.forEach(service -> service.registerMetrics(node.metrics()));
  }

  private static void requireListed(Service service) {
    if (!service.storage().stream().allMatch(STORAGES::contains)) {
      throw new IllegalStateException(
          "Services.STORAGES lacks the storage of " + service.getClass().getSimpleName());
    }
  }

  /** AWS has no metrics for the actions of alarms, and no webhooks. */
  private static void requireFailureMetrics(Service service) {
    if (!(service instanceof CloudWatchService || service instanceof WebhookService)) {
      MetricSet.requireFailureMetrics(service.resourceTypes(), service.metricSets());
    }
  }

  static MachineFactory machines() {
    return MachineFactory.withServices(STORAGES);
  }

  /** Only streams reach their partitions without a crossing, which a rescue would notice itself. */
  static ServiceLosses losses() {
    return RescuedStreams::losses;
  }

  static TieredObjects tieredObjects() {
    return TierRows::evictedObjects;
  }

  private void searchPending(LeaderTerm term, String id, SearchCursor.Builder cursor) {
    timers.traces().search(term, id, cursor);
  }

  List<Service> all() {
    return all;
  }

  SqsService sqs() {
    return sqs;
  }

  AccountUsage usage() {
    return usage;
  }

  Redrives redrives() {
    return redrives;
  }

  SnsService sns() {
    return sns;
  }

  List<ResourceType<?>> resourceTypes() {
    return resourceTypes;
  }

  /** The declared type of a resource, for the audit log. */
  private Optional<String> typeOf(Arn arn) {
    return ResourceType.find(resourceTypes, arn).map(ResourceType.Names::type);
  }

  private Map<String, String> auditFields(Message request) {
    Map<String, String> fields = new LinkedHashMap<>();
    all.forEach(service -> fields.putAll(service.auditFields(request)));
    return fields;
  }

  WireCodec codec() {
    return new WireCodec(all.stream().flatMap(Services::wire).toList());
  }

  List<OperationTable> tables() {
    return all.stream().flatMap(Services::wire).map(ServiceWire::table).toList();
  }

  List<OperationTable> grpcTables() {
    return all.stream().flatMap(service -> service.grpcTables().stream()).toList();
  }

  ResourceResolvers resolvers() {
    Map<String, ResourceResolver> byService = new HashMap<>();
    for (Service service : all) {
      wire(service).forEach(wire -> byService.put(wire.table().service(), service.resolver()));
      // CloudWatch signs as "monitoring", but its actions begin with the service of its ARNs.
      wire(service)
          .flatMap(_ -> service.resourceTypes().stream())
          .forEach(type -> byService.putIfAbsent(type.names().service(), service.resolver()));
    }
    Map<String, String> prefixes = new HashMap<>();
    resourceTypes.forEach(
        type -> prefixes.putIfAbsent(type.names().service(), type.names().arnPrefix()));
    return new ResourceResolvers(Map.copyOf(byService), prefixes);
  }

  List<ServiceStorage<?, ?, ?, ?>> storages() {
    return all.stream().flatMap(service -> service.storage().stream()).toList();
  }

  /** Keeps what services store out of a log until every node can read it. */
  ServiceGate gate() {
    return new ServiceGate(storages(), Map.of(AppliedStore.SERVICE, FeatureLevel.SAFE_DEFAULTS));
  }

  List<HttpRoute> routes(OperationHandlers operations) {
    return all.stream().flatMap(service -> service.routes(operations).stream()).toList();
  }

  List<LeaderComponent> components() {
    return all.stream().flatMap(service -> service.components().stream()).toList();
  }

  /** The handlers of all services, behind the permission check. */
  OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(OperationTable.TERN);
    all.forEach(service -> handlers.and(service.operations(authorizer, clusterKey)));
    authorizer.guests().recordIn(trail::add);
    lambda.sendWith(handlers);
    timers.sendWith(handlers, resourceTypes);
    return handlers
        .guarded(authorizer)
        .audited(
            new AuditLog.Arns(authorizer::auditedArn, this::typeOf, this::auditFields, trail::add));
  }

  void started() {
    all.forEach(Service::started);
  }

  void stopping() {
    all.forEach(Service::stopping);
  }

  @Override
  public void close() {
    all.reversed().forEach(Service::close);
  }

  private static Stream<ServiceWire> wire(Service service) {
    return Optional.ofNullable(service.wire()).stream();
  }
}
