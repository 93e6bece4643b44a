package io.tern.node;

import io.tern.node.access.ConsoleSessions;
import io.tern.node.api.OperationHandlers;
import io.tern.node.cluster.ClusterOperations;
import io.tern.node.config.EventLoops;
import io.tern.node.config.HeapBudget;
import io.tern.node.config.PeriodicTask;
import io.tern.node.config.TernConfig;
import io.tern.node.config.TlsConfig;
import io.tern.node.config.WallClock;
import io.tern.node.connections.ConnectionLimiter;
import io.tern.node.connections.Connections;
import io.tern.node.edge.AcceptorTransport;
import io.tern.node.edge.AdminEndpoint;
import io.tern.node.edge.AwsEndpoint;
import io.tern.node.edge.BodyBudget;
import io.tern.node.edge.CertificatePages;
import io.tern.node.edge.ConsolePages;
import io.tern.node.edge.ControlPages;
import io.tern.node.edge.HealthPages;
import io.tern.node.edge.HealthPages.Health;
import io.tern.node.edge.HttpPort;
import io.tern.node.edge.PageAuthorizer;
import io.tern.node.edge.ReplicasPage;
import io.tern.node.grpc.GrpcEndpoint;
import io.tern.node.health.Watchdog;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.RequestMetrics;
import io.tern.node.raft.NodeMemory;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.cluster.AddNodeRequest;
import io.tern.proto.cluster.AddPartitionsRequest;
import io.tern.proto.cluster.ChangeSettingsRequest;
import io.tern.proto.cluster.DescribeClusterRequest;
import io.tern.proto.cluster.DrainNodeRequest;
import io.tern.proto.cluster.RemoveNodeRequest;
import io.tern.protocols.OperationTable;
import io.tern.state.limits.AccessLimits;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ports of operators and clients: admin first, AWS and gRPC when the node can serve. */
final class NodePorts {
  private final Vertx vertx;
  private final TernConfig config;
  private final NodeMetrics metrics;
  private final NodeMemory memory;
  private final RequestMetrics requests;
  private final ScheduledExecutorService timer;
  private final WallClock clock;
  private final Supplier<Health> node;
  private final HealthPages health;
  private final AdminEndpoint admin;
  private final ConsolePages console;
  private final BodyBudget budget;
  private volatile @Nullable AwsEndpoint aws;
  private volatile @Nullable GrpcEndpoint grpc;

  /**
   * @param node whether it can serve
   */
  NodePorts(
      Vertx vertx,
      TernConfig config,
      PageAuthorizer pages,
      NodeMetrics metrics,
      NodeMemory memory,
      ScheduledExecutorService timer,
      WallClock clock,
      Supplier<Health> node,
      Supplier<List<ReplicaStatus>> replicas) {
    this.vertx = vertx;
    this.config = config;
    this.budget = new BodyBudget(clock, HeapBudget.ofThisNode().requestBytes());
    this.metrics = metrics;
    this.memory = memory;
    this.requests = metrics.requests();
    this.timer = timer;
    this.clock = clock;
    this.node = node;
    this.health = new HealthPages(node);
    this.console =
        new ConsolePages(
            vertx, new ConsolePages.Parts(config, pages::isClosed, node, budget, requests, clock));
    this.admin =
        new AdminEndpoint(
            vertx,
            config,
            health,
            new ReplicasPage(replicas),
            pages,
            console,
            metrics::scrape,
            clock);
  }

  /** What serves HTTP, and asks web servers; with as many connections as there is room for. */
  static Vertx vertx(TernConfig config, Connections connections, int eventLoops) {
    TlsConfig tls = config.security().tls();
    VertxOptions options =
        new VertxOptions()
            .setEventLoopPoolSize(eventLoops)
            .setWorkerPoolSize(2)
            .setInternalBlockingPoolSize(2);
    return AcceptorTransport.open(
        options,
        Map.of(
            config.listen().port(),
            new HttpPort(connections.http(), tls.clients()),
            config.listen().adminPort(),
            new HttpPort(connections.admin(), tls.admin())));
  }

  /** Opens the port of operators, who want to see how a start goes. */
  void openAdmin(Connections connections) throws IOException, InterruptedException {
    metrics.gauge(MeterName.CONNECTIONS, connections::open);
    metrics.counter(MeterName.CONNECTIONS_DISPLACED, connections, Connections::displaced);
    await(admin.start());
  }

  /**
   * Opens the port of the AWS protocols; returns when it answers.
   *
   * @param control null unless the node is in test mode
   */
  void openAws(Services services, GrpcEndpoint.Apis apis, @Nullable ControlPages control)
      throws IOException, InterruptedException {
    AwsEndpoint endpoint =
        new AwsEndpoint(
            vertx,
            config,
            services.codec(),
            apis.operations(),
            apis.authenticator(),
            requests,
            health,
            new CertificatePages(services.sns()::certificate),
            budget,
            memory.tables(),
            clock);
    endpoint.serve(services.routes(apis.operations()));
    if (control != null) {
      endpoint.serve(control);
    }
    metrics.gauge(MeterName.REQUEST_BYTES_HELD, budget::held);
    await(endpoint.start(EventLoops.count()));
    aws = endpoint;
  }

  /** Opens the port of gRPC; returns when it answers. */
  void openGrpc(int eventLoops, ConnectionLimiter room, GrpcEndpoint.Apis apis) throws IOException {
    GrpcEndpoint endpoint =
        new GrpcEndpoint(config, eventLoops, room, apis, requests, budget, node, timer, clock);
    metrics.gauge(MeterName.GRPC_STREAMS, endpoint::openStreams);
    endpoint.start();
    grpc = endpoint;
    PeriodicTask.start(timer, "updating the gRPC health status", 1_000, this::tellHealth);
    PeriodicTask.start(
        timer,
        AccessLimits.RECHECK_MILLIS,
        Map.of(
            "checking the access of streams", endpoint::checkCallers,
            "checking the access of long polls", apis.sqs().polls()::checkCallers));
  }

  /** Lets the console's page call what clients can, and what operators do with the cluster. */
  void openConsole(GrpcEndpoint.Apis apis, ConsoleSessions signIns) {
    OperationHandlers table =
        new OperationHandlers(OperationTable.TERN)
            .and(apis.operations())
            .guarded(apis.authorizer())
            .audited(apis.operations().auditedArns());
    ClusterOperations changes = apis.changes();
    table.add(
        "DescribeCluster",
        DescribeClusterRequest.class,
        (_, _) -> apis.cluster().describe(config.self().host()));
    table.add("DrainNode", DrainNodeRequest.class, (_, r) -> apis.departures().drain(r));
    table.add("RemoveNode", RemoveNodeRequest.class, (_, r) -> changes.removeNode(r));
    table.add("AddNode", AddNodeRequest.class, (_, r) -> changes.addNode(r));
    table.add("AddPartitions", AddPartitionsRequest.class, (_, r) -> changes.addPartitions(r));
    table.add("ChangeSettings", ChangeSettingsRequest.class, (_, r) -> changes.changeSettings(r));
    console.serve(new ConsolePages.Services(table, apis.authorizer(), signIns));
  }

  void watchLoops(Watchdog watchdog) {
    watchdog.watchLoops(
        "an event loop of the HTTP ports", ((VertxInternal) vertx).nettyEventLoopGroup());
    watchdog.watchLoops(
        "an event loop of the gRPC port", Objects.requireNonNull(grpc).eventLoops());
  }

  /** Tells those who watch the health over gRPC how the node is. */
  void tellHealth() {
    GrpcEndpoint endpoint = grpc;
    if (endpoint != null) {
      endpoint.tellHealth();
    }
  }

  /** Serves on, and asks clients over HTTP to find another node. */
  void beginLeaving() {
    tellHealth();
    AwsEndpoint http = aws;
    if (http != null) {
      http.leave();
    }
  }

  /** Takes no more calls over gRPC; polls that end now are not begun again. */
  void beginStop() {
    GrpcEndpoint endpoint = grpc;
    if (endpoint != null) {
      endpoint.beginStop();
    }
  }

  /** Lets what is under way end for that long, and closes the ports of clients. */
  void closeClients(long patienceMillis) throws IOException, InterruptedException {
    AwsEndpoint http = aws;
    CompletableFuture<Void> closing =
        http == null ? CompletableFuture.completedFuture(null) : http.stop(patienceMillis);
    GrpcEndpoint endpoint = grpc;
    if (endpoint != null) {
      endpoint.stop(patienceMillis);
    }
    await(closing);
    console.serve(null);
  }

  /** Closes the port of operators, the last one. */
  void closeAdmin() throws IOException, InterruptedException {
    await(admin.stop());
  }

  /** Waits for a step of the start or the stop. */
  static <T> T await(CompletableFuture<T> future) throws IOException, InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException failure) {
      throw new IOException(String.valueOf(failure.getCause()), failure.getCause());
    }
  }
}
