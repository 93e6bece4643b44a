package io.tern.node.grpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.ChannelOption;
import io.tern.node.access.Authenticator;
import io.tern.node.api.Caller;
import io.tern.node.api.EventSource;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.cluster.ClusterOperations;
import io.tern.node.cluster.ClusterReport;
import io.tern.node.cluster.Departures;
import io.tern.node.cluster.LogReaders;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.edge.BodyBudget;
import io.tern.node.edge.EventStreams;
import io.tern.node.edge.HealthPages.Health;
import io.tern.node.encryption.KeyringUpdater;
import io.tern.node.metrics.RequestMetrics;
import io.tern.node.sqs.SqsApi;
import io.tern.node.users.AccessApi;
import io.tern.node.users.AppliedApi;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.cluster.FollowLogRequest;
import io.tern.proto.messaging.GetAccountResult;
import io.tern.proto.messaging.LocateResult;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.messaging.ReviewPolicyResult;
import io.tern.protocols.Needs;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.PolicyDifferences;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.GrpcLimits;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The gRPC port for clients: the operations of the services, streams of messages, the cluster, and
 * gRPC's own services of health and reflection. Limits on messages, headers, calls and silence.
 */
public final class GrpcEndpoint {
  private final TernConfig config;
  private final GrpcLoops loops;
  private final OpenStreams streams = new OpenStreams();
  private final GrpcPorts ports;
  private final Apis apis;
  private final Supplier<Health> node;
  private final HealthStatusManager health = new HealthStatusManager();
  private final Server server;
  private final List<String> services;

  /**
   * What is served.
   *
   * @param services those whose operations this port offers
   * @param operations the handlers of all services and of the console
   * @param sqs what SQS has beside its operations
   * @param authenticator says who calls
   * @param authorizer says what he may do
   * @param changes what operators may change about the cluster
   */
  public record Apis(
      List<OperationTable> services,
      OperationHandlers operations,
      QueueDirectory directory,
      SqsApi sqs,
      ClusterReport cluster,
      ClusterOperations changes,
      KeyringUpdater keys,
      Departures departures,
      BackupCalls backups,
      LogFeeds logs,
      Authenticator authenticator,
      RequestAuthorizer authorizer,
      AccessApi access) {

    /** The tables of everything that {@link #operations} answers over gRPC. */
    List<OperationTable> tables() {
      return Stream.concat(services.stream(), Stream.of(OperationTable.console())).toList();
    }

    CompletableFuture<GetAccountResult> account(Caller caller) {
      long others = directory.mirror().queues() - directory.mirror().queuesOf(caller.account());
      return CompletableFuture.completedFuture(
          GetAccountResult.newBuilder()
              .setGuest(caller.identity().isGuest())
              .setOtherQueues(authorizer.seesAllAccounts(caller) ? Math.max(0, others) : 0)
              .setAccount(caller.account())
              .setRegion(caller.region())
              .setAllowsEverything(!authorizer.isClosed())
              .build());
    }
  }

  /**
   * Makes the parts; nothing listens yet.
   *
   * @param node whether it can serve, as the health page says
   */
  public GrpcEndpoint(
      TernConfig config,
      int eventLoops,
      ConnectionLimiter room,
      Apis apis,
      RequestMetrics metrics,
      BodyBudget budget,
      Supplier<Health> node,
      ScheduledExecutorService timer,
      WallClock clock) {
    this.config = config;
    this.apis = apis;
    this.node = node;
    this.loops = new GrpcLoops(eventLoops);
    this.ports =
        new GrpcPorts(
            loops,
            new GrpcCallers(config, apis.authenticator()),
            apis.authorizer(),
            apis.operations().auditedArns(),
            streams,
            budget,
            new EventStreams(clock),
            metrics,
            timer,
            clock);
    List<ServerServiceDefinition> ours = definitions();
    this.services = ours.stream().map(service -> service.getServiceDescriptor().getName()).toList();
    NettyServerBuilder plain = server(ours, room, new SlowMessages(budget, loops, apis.services()));
    this.server = TlsOnly.asConfigured(plain, config.security().tls().clients()).build();
  }

  /** Starts to listen. */
  public void start() throws IOException {
    tellHealth();
    server.start();
  }

  /** Tells those who watch the node's health how it is; called about once a second. */
  public void tellHealth() {
    ServingStatus status = node.get().ready() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
    services.forEach(service -> health.setStatus(service, status));
  }

  public Iterable<? extends Executor> eventLoops() {
    return loops.all();
  }

  /** Ends the streams and backups whose callers have lost access, or have stopped reading. */
  public void checkCallers() {
    streams.checkCallers();
    ports.events().abortStalled();
  }

  /** Streams of messages that are open. */
  public int openStreams() {
    return streams.count();
  }

  /** Takes no more calls; those under way may go on, streams end when nothing is due. */
  public void beginStop() {
    health.enterTerminalState();
    server.shutdown();
    streams.stop();
  }

  /** Lets the calls under way end for that long, breaks the rest. */
  public void stop(long patienceMillis) throws InterruptedException {
    if (!server.isShutdown()) {
      beginStop();
    }
    if (!server.awaitTermination(patienceMillis, TimeUnit.MILLISECONDS)) {
      server.shutdownNow();
    }
    loops.close();
  }

  private NettyServerBuilder server(
      List<ServerServiceDefinition> ours, ConnectionLimiter room, SlowMessages slow) {
    TernConfig.Listen listen = config.listen();
    SignedMessages signed =
        new SignedMessages(apis.authenticator(), AuthenticationInterceptor::current);
    return loops
        .carry(
            NettyServerBuilder.forAddress(new InetSocketAddress(listen.host(), listen.grpcPort())),
            room)
        .withOption(ChannelOption.SO_BACKLOG, Limits.ACCEPT_BACKLOG)
        .withChildOption(ChannelOption.TCP_NODELAY, true)
        .maxInboundMessageSize(slow.largestMessageBytes())
        .maxInboundMetadataSize(Limits.HEADER_BYTES)
        .maxConcurrentCallsPerConnection(GrpcLimits.GRPC_CALLS)
        .flowControlWindow(GrpcLimits.GRPC_WINDOW_BYTES)
        .permitKeepAliveTime(GrpcLimits.GRPC_KEEP_ALIVE_MILLIS, TimeUnit.MILLISECONDS)
        .permitKeepAliveWithoutCalls(true)
        .keepAliveTime(GrpcLimits.GRPC_SILENCE_MILLIS, TimeUnit.MILLISECONDS)
        .keepAliveTimeout(GrpcLimits.GRPC_ANSWER_MILLIS, TimeUnit.MILLISECONDS)
        .addStreamTracerFactory(slow)
        // The last one is asked first.
        .intercept(new AuthenticationInterceptor(ports.callers(), loops))
        .intercept(slow)
        .addServices(ours.stream().map(signed::guard).toList())
        .addService(health.getHealthService())
        .addService(ProtoReflectionServiceV1.newInstance());
  }

  private List<ServerServiceDefinition> definitions() {
    UnaryServices unary = new UnaryServices(ports);
    List<ServerServiceDefinition> all = new ArrayList<>();
    apis.tables().forEach(table -> all.add(unary.of(table, apis.operations())));
    all.addAll(List.of(messaging(unary), access(unary), cluster(unary)));
    return all;
  }

  private ServerServiceDefinition access(UnaryServices unary) {
    ServerServiceDefinition.Builder service =
        ServerServiceDefinition.builder(AccessGrpc.getServiceDescriptor());
    AccessApi access = apis.access();
    add(service, AccessGrpc.getDescribeAccessMethod(), unary, (c, _, _) -> access.describe(c));
    add(service, AccessGrpc.getApplyAccessMethod(), unary, (c, _, r) -> access.apply(c, r));
    add(service, AccessGrpc.getRemoveAccessMethod(), unary, (c, _, r) -> access.remove(c, r));
    add(service, AccessGrpc.getSetAccessModeMethod(), unary, (c, _, r) -> access.setMode(c, r));
    add(service, AccessGrpc.getCheckAccessMethod(), unary, (c, _, r) -> access.check(c, r));
    return service.build();
  }

  private ServerServiceDefinition messaging(UnaryServices unary) {
    ServerServiceDefinition.Builder service =
        ServerServiceDefinition.builder(MessagingGrpc.getServiceDescriptor());
    add(
        service,
        MessagingGrpc.getLocateMethod(),
        unary,
        (caller, host, request) ->
            apis.directory()
                .locate(caller, request.getQueueUrl())
                .thenApply(found ->
                    found
                        .map(partition -> apis.cluster().locate(partition, host))
                        .orElse(LocateResult.getDefaultInstance())));
    add(service, MessagingGrpc.getGetAccountMethod(), unary, (caller, _, _) -> account(caller));
    add(
        service,
        MessagingGrpc.getReviewPolicyMethod(),
        unary,
        (c, _, r) -> review(c, r.getPolicy()));
    AppliedApi applied = apis.access().applied();
    add(
        service,
        MessagingGrpc.getReadAppliedMethod(),
        unary,
        (c, _, r) -> applied.read(c, isAdministrator(c), r));
    add(
        service,
        MessagingGrpc.getWriteAppliedMethod(),
        unary,
        (c, _, r) -> applied.write(c, isAdministrator(c), r));
    add(
        service,
        MessagingGrpc.getPeekMethod(),
        unary,
        (caller, _, request) -> apis.sqs().peeking().peek(caller, request));
    service.addMethod(
        MessagingGrpc.getProduceMethod(),
        (call, headers) -> {
          ProduceStream stream = new ProduceStream(call, headers, apis.sqs().producing(), ports);
          stream.begin();
          return stream;
        });
    service.addMethod(
        MessagingGrpc.getConsumeMethod(),
        (call, headers) -> {
          ConsumeStream stream = new ConsumeStream(call, headers, apis.sqs().consuming(), ports);
          stream.begin();
          return stream;
        });
    return service.build();
  }

  private CompletableFuture<ReviewPolicyResult> review(Caller caller, String policy) {
    requireKey(caller);
    return CompletableFuture.completedFuture(
        ReviewPolicyResult.newBuilder()
            .addAllDifferences(PolicyDifferences.of(policy, caller.account()))
            .build());
  }

  private CompletableFuture<GetAccountResult> account(Caller caller) {
    requireKey(caller);
    return apis.account(caller);
  }

  private boolean isAdministrator(Caller caller) {
    requireKey(caller);
    return apis.authorizer().allows(caller, "tern:ApplyAccess");
  }

  private void requireKey(Caller caller) {
    if (!caller.signed() && apis.authorizer().isClosed()) {
      throw new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    }
  }

  private ServerServiceDefinition cluster(UnaryServices unary) {
    ServerServiceDefinition.Builder service =
        ServerServiceDefinition.builder(ClusterGrpc.getServiceDescriptor());
    add(
        service,
        ClusterGrpc.getDescribeClusterMethod(),
        unary,
        (_, host, _) -> apis.cluster().describe(host));
    KeyringUpdater keys = apis.keys();
    add(service, ClusterGrpc.getDescribeEncryptionMethod(), unary, (_, _, _) -> keys.describe());
    add(service, ClusterGrpc.getRotateDataKeyMethod(), unary, (_, _, r) -> keys.rotate(r));
    ClusterOperations changes = apis.changes();
    add(service, ClusterGrpc.getRemoveNodeMethod(), unary, (_, _, r) -> changes.removeNode(r));
    add(service, ClusterGrpc.getAddNodeMethod(), unary, (_, _, r) -> changes.addNode(r));
    add(
        service,
        ClusterGrpc.getFinalizeUpgradeMethod(),
        unary,
        (_, _, _) -> changes.finalizeUpgrade());
    add(
        service,
        ClusterGrpc.getAddPartitionsMethod(),
        unary,
        (_, _, request) -> changes.addPartitions(request));
    add(
        service,
        ClusterGrpc.getChangeSettingsMethod(),
        unary,
        (_, _, request) -> changes.changeSettings(request));
    add(
        service,
        ClusterGrpc.getDrainNodeMethod(),
        unary,
        (_, _, request) -> apis.departures().drain(request));
    add(
        service,
        ClusterGrpc.getRecordBackupMethod(),
        unary,
        (_, _, request) -> changes.backups().record(request));
    add(
        service,
        ClusterGrpc.getResumeClusterMethod(),
        unary,
        (_, _, _) -> changes.backups().resume());
    service.addMethod(
        ClusterGrpc.getBackUpPartitionMethod(),
        apis.backups().handler(config.nodeId(), ports, streams));
    addLogFeed(service, unary);
    return service.build();
  }

  private void addLogFeed(ServerServiceDefinition.Builder service, UnaryServices unary) {
    LogFeeds logs = apis.logs();
    UnaryCall.Work<FollowLogRequest, EventSource> follow =
        (caller, _, request) -> logs.open(caller, request, ports);
    service.addMethod(ClusterGrpc.getFollowLogMethod(), unary.handler("FollowLog", follow));
    LogReaders readers = logs.readers();
    add(service, ClusterGrpc.getRecordLogReaderMethod(), unary, (_, _, r) -> readers.record(r));
    add(service, ClusterGrpc.getRemoveLogReaderMethod(), unary, (_, _, r) -> readers.remove(r));
  }

  private <Q extends Message, A extends Message> void add(
      ServerServiceDefinition.Builder service,
      MethodDescriptor<Q, A> method,
      UnaryServices unary,
      UnaryCall.Work<Q, A> work) {
    Needs needs = Needs.of(method);
    service.addMethod(
        method,
        unary.handler(
            String.valueOf(method.getBareMethodName()),
            (caller, host, request) -> {
              CompletableFuture<A> result =
                  apis.authorizer()
                      .admit(needs, caller, request)
                      .thenCompose(
                          _ -> work.run(caller, host, request).thenApply(answer -> (A) answer));
              apis.authorizer().count(caller, request, result);
              return result;
            }));
  }
}
