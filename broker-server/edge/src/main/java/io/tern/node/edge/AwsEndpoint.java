package io.tern.node.edge;

import io.tern.node.access.Authenticator;
import io.tern.node.api.HttpRoute;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.connections.ConnectionLimiter.Place;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.RequestMetrics;
import io.tern.node.peers.Burst;
import io.tern.protocols.WireCodec;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP port of the AWS protocols, one server on each event loop. HTTP/1.1 and HTTP/2 in the
 * clear, keep-alive, limits on headers, bodies and time.
 */
public final class AwsEndpoint {
  private final Vertx vertx;
  private final TernConfig config;
  private final RequestHandler handler;
  private final WireCodec codec;
  private final Authenticator authenticator;
  private final EventStreams events;
  private final LargeAnswers largeAnswers;
  private final EarlyErrors refusals;
  private final BrowserRequestFilter pages;
  private final RootPage root;
  private final DateHeader date;
  private final HealthPages health;
  private final CertificatePages certificates;
  private final WallClock clock;
  private final BodyBudget budget;
  private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
  private volatile boolean leaving;
  private volatile List<RouteCall> routes = List.of();
  private volatile @Nullable ControlPages control;

  public AwsEndpoint(
      Vertx vertx,
      TernConfig config,
      WireCodec codec,
      OperationHandlers operations,
      Authenticator authenticator,
      RequestMetrics metrics,
      HealthPages health,
      CertificatePages certificates,
      BodyBudget budget,
      MemoryShare parsing,
      WallClock clock) {
    this.vertx = vertx;
    this.config = config;
    this.codec = codec;
    this.authenticator = authenticator;
    this.events = new EventStreams(clock);
    this.largeAnswers = new LargeAnswers(codec, clock);
    Executor workers =
        task -> {
          var _ = vertx.executeBlocking(Executors.callable(task), false);
        };
    this.handler =
        new RequestHandler(
            codec, operations, authenticator, metrics, events, workers, parsing, clock);
    this.refusals = new EarlyErrors(handler, vertx);
    this.pages = new BrowserRequestFilter(config, () -> !authenticator.isOpen());
    this.root = new RootPage(config, pages);
    this.date = new DateHeader(clock);
    this.health = health;
    this.certificates = certificates;
    this.budget = budget;
    this.clock = clock;
  }

  /** Runs a task when this event loop has read all that is there; on other threads at once. */
  public static void afterTurn(Runnable task) {
    Context loop = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
    if (loop == null) {
      task.run();
    } else {
      loop.runOnContext(nothing -> task.run());
    }
  }

  /** Also answers the control calls of the test mode. */
  public void serve(ControlPages calls) {
    control = calls;
  }

  /** Also answers the routes of services. */
  public void serve(List<HttpRoute> all) {
    routes = all.stream().map(route -> new RouteCall(route, authenticator)).toList();
  }

  /** Starts to listen; completed when every event loop does. */
  public CompletableFuture<Void> start(int eventLoops) {
    return vertx
        .deployVerticle(Loop::new, new DeploymentOptions().setInstances(eventLoops))
        .<Void>mapEmpty()
        .toCompletionStage()
        .toCompletableFuture();
  }

  /** From now on each answer asks its client to come back by another connection. */
  public void leave() {
    leaving = true;
  }

  /** Stops accepting, lets running requests end for that long, closes the rest. */
  public CompletableFuture<Void> stop(long patienceMillis) {
    List<Future<Void>> closing = new ArrayList<>();
    for (HttpServer server : servers) {
      closing.add(server.shutdown(patienceMillis, TimeUnit.MILLISECONDS));
    }
    return Future.join(closing).<Void>mapEmpty().toCompletionStage().toCompletableFuture();
  }

  static HttpServerOptions options(String host, int port) {
    HttpServerOptions options = new HttpServerOptions();
    // HTTP/2 has the address of a request among its headers.
    options
        .getInitialSettings()
        .setMaxConcurrentStreams(ConnectionLimits.HTTP_STREAMS)
        .setInitialWindowSize(ConnectionLimits.HTTP_STREAM_WINDOW_BYTES)
        .setMaxFrameSize(ConnectionLimits.HTTP_CHUNK_BYTES)
        .setMaxHeaderListSize(Limits.HEADER_BYTES + Limits.REQUEST_LINE_BYTES);
    return options
        .setHost(host)
        .setPort(port)
        .setTcpNoDelay(true)
        .setAcceptBacklog(Limits.ACCEPT_BACKLOG)
        .setIdleTimeout(Limits.IDLE_CONNECTION_SECONDS)
        .setIdleTimeoutUnit(TimeUnit.SECONDS)
        .setMaxHeaderSize(Limits.HEADER_BYTES)
        .setMaxInitialLineLength(Limits.REQUEST_LINE_BYTES)
        .setHttp2ConnectionWindowSize(ConnectionLimits.HTTP_CONNECTION_WINDOW_BYTES)
        .setMaxChunkSize(ConnectionLimits.HTTP_CHUNK_BYTES)
        .setHandle100ContinueAutomatically(false)
        .setHttp2ClearTextEnabled(true)
        .setPerFrameWebSocketCompressionSupported(false)
        .setPerMessageWebSocketCompressionSupported(false)
        .setDecompressionSupported(false)
        .setCompressionSupported(false);
  }

  /** One event loop: its server and the exchanges under way on it. */
  private final class Loop extends VerticleBase {
    private final Map<Exchange, Long> underWay = new LinkedHashMap<>();
    private final BulkRequests requests = BulkRequests.of(handler, codec);

    @Override
    public Future<?> start() {
      Context home = context;
      Executor executor = Burst.gathering(task -> home.runOnContext(nothing -> task.run()));
      var _ = vertx.setPeriodic(1_000, tick -> endOverdue());
      HttpServer server =
          vertx.createHttpServer(options(config.listen().host(), config.listen().port()));
      servers.add(server);
      return server
          .requestHandler(request -> accept(request, executor))
          .invalidRequestHandler(this::refuseUnread)
          .exceptionHandler(brokenConnection -> {})
          .listen();
    }

    private void refuseUnread(HttpServerRequest request) {
      date.addTo(request);
      pages.allow(request);
      refusals.refuseUnread(request);
    }

    private void accept(HttpServerRequest request, Executor executor) {
      date.addTo(request);
      ControlPages calls = control;
      if (calls != null && calls.claims(request)) {
        begin(request, calls.handler(request), executor);
        return;
      }
      pages.allow(request);
      if (health.answer(request)
          || certificates.answer(request)
          || root.answer(request)
          || pages.answer(request, handler, refusals)) {
        HttpAcceptor.visited(request);
        return;
      }
      begin(request, handlerOf(request), executor);
    }

    private Exchange.Handler handlerOf(HttpServerRequest request) {
      for (RouteCall route : routes) {
        if (route.claims(request)) {
          return route;
        }
      }
      return requests;
    }

    private void begin(HttpServerRequest request, Exchange.Handler answering, Executor executor) {
      Optional<Place> place = HttpAcceptor.placeOf(request);
      Exchange[] self = new Exchange[1];
      Exchange exchange =
          new Exchange(
              request,
              answering,
              budget,
              largeAnswers,
              executor,
              new RequestOrigin(request, config.identity()),
              () -> leaving,
              () -> ended(self[0], place));
      self[0] = exchange;
      underWay.put(exchange, clock.monotonicNanos());
      boolean hasRoom = place.map(Place::begins).orElse(true) || budget.endSlowest();
      exchange.begin(hasRoom);
    }

    private void ended(Exchange exchange, Optional<Place> place) {
      if (underWay.remove(exchange) != null) {
        place.ifPresent(Place::ends);
      }
    }

    private void endOverdue() {
      budget.endStalled();
      events.abortStalled();
      long now = clock.monotonicNanos();
      List<Exchange> overdue = new ArrayList<>();
      for (Map.Entry<Exchange, Long> entry : underWay.entrySet()) {
        if (now - entry.getValue() < TimeUnit.MILLISECONDS.toNanos(Limits.EXCHANGE_MILLIS)) {
          break;
        }
        overdue.add(entry.getKey());
      }
      overdue.forEach(Exchange::overdue);
    }
  }
}
