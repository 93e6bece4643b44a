package io.tern.node.outbound;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.ProxyConfig;
import io.tern.node.config.ScaledLimits;
import io.tern.node.outbound.WebExchange.Answer;
import io.tern.node.outbound.WebExchange.Forbidden;
import io.tern.node.outbound.WebExchange.Unanswered;
import io.tern.state.limits.DeliveryLimits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http1ClientConfig;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientBuilder;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The one door for HTTP requests of this node to the world. A name is resolved here, its addresses
 * are judged, and the connection goes to a judged address: what the name means a moment later does
 * not matter. Redirects are not followed. Everything has a limit, the whole exchange in time too.
 *
 * <p>A proxy is only ever asked for a tunnel, also for plain HTTP. So it cannot resolve a judged
 * name again, and its refusals are never mistaken for a receiver's answers.
 */
public final class Egress implements AutoCloseable {
  // Shorter than servers keep theirs: a request on a connection just closed counts as an attempt.
  private static final Duration IDLE = Duration.ofSeconds(2);
  private static final int HEADER_BYTES = 16_384;

  /** Finds the addresses of a name; blocks. */
  @FunctionalInterface
  public interface Names {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final Vertx vertx;
  private final EgressRules rules;
  private final @Nullable TrustManagerFactory trusted;
  private final @Nullable ProxyOptions proxy;
  private final LookupThreads resolving = new LookupThreads();
  private final DnsResolver lookups;
  private final long limitMillis;
  private final HttpClientAgent client;

  /** Opens a connection for each request. */
  private final HttpClientAgent unpooled;

  private final Set<HttpConnection> unused = ConcurrentHashMap.newKeySet();
  private final IdleConnections idle = new IdleConnections(DeliveryLimits.EGRESS_IDLE_CONNECTIONS);
  private final CallSlots slots;
  private final int connectionsPerHost;
  private final Semaphore answerRoom = new Semaphore(DeliveryLimits.EGRESS_HELD_ANSWER_BYTES);
  private final AtomicInteger underWay = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger();

  /**
   * @param trusted null for the machine's own authorities, which are read when the first is needed
   * @param limitMillis of connecting, and of a whole {@link #exchange}
   */
  public Egress(
      Vertx vertx,
      EgressRules rules,
      @Nullable TrustManagerFactory trusted,
      Names names,
      int connectionsPerHost,
      long limitMillis) {
    this.vertx = vertx;
    this.rules = rules;
    this.trusted = trusted;
    this.lookups = new DnsResolver(names, resolving);
    this.limitMillis = limitMillis;
    this.proxy = proxyOptions(rules.proxy());
    this.slots = new CallSlots(DeliveryLimits.EGRESS_EXCHANGES);
    this.connectionsPerHost = connectionsPerHost;
    this.client = client(/* keepsAlive= */ true);
    this.unpooled = client(/* keepsAlive= */ false);
  }

  /** With this node's trust, and that certificate of its own. */
  HttpClientBuilder builder(@Nullable KeyCertOptions identity) {
    return vertx.httpClientBuilder().with(tls().setKeyCertOptions(identity));
  }

  Context context() {
    return vertx.getOrCreateContext();
  }

  IdleConnections idle() {
    return idle;
  }

  private ClientSSLOptions tls() {
    return new ClientSSLOptions()
        .setTrustOptions(trusted == null ? null : TrustOptions.wrap(trusted))
        .setTrustAll(false)
        .setHostnameVerificationAlgorithm("HTTPS");
  }

  private @Nullable ProxyOptions proxyOptions(@Nullable ProxyConfig given) {
    return given == null
        ? null
        : new ProxyOptions()
            .setType(given.isSecure() ? ProxyType.HTTPS : ProxyType.HTTP)
            .setSslOptions(given.isSecure() ? tls() : null)
            .setHost(given.host())
            .setPort(given.port())
            .setProxyAuthorization(given.authorization().isEmpty() ? null : given.authorization())
            .setConnectTimeout(Duration.ofMillis(limitMillis));
  }

  private HttpClientAgent client(boolean keepsAlive) {
    return builder(null)
        .with(clientConfig(keepsAlive))
        .with(
            new PoolOptions()
                .setHttp1MaxSize(connectionsPerHost)
                .setMaxWaitQueueSize(DeliveryLimits.EGRESS_WAITING_PER_HOST))
        .withConnectHandler(connection -> {
          unused.add(connection);
          count(connection, () -> unused.remove(connection));
        })
        .build();
  }

  HttpClientConfig clientConfig(boolean keepsAlive) {
    return new HttpClientConfig()
        .setVersions(HttpVersion.HTTP_1_1)
        .setHttp1Config(
            new Http1ClientConfig()
                .setKeepAlive(keepsAlive)
                .setKeepAliveTimeout(IDLE)
                .setPipelining(false)
                .setMaxHeaderSize(HEADER_BYTES))
        .setConnectTimeout(Duration.ofMillis(limitMillis))
        .setVerifyHost(true)
        .setDecompressionEnabled(false)
        .setFollowAlternativeServices(false)
        .setMaxRedirects(0);
  }

  /** One with connections and limits of its own, so that its users wait for nobody else. */
  public static Egress open(Vertx vertx, DeliveryConfig config, int connectionsPerHost)
      throws IOException {
    Path authorities = config.authorities();
    return new Egress(
        vertx,
        new EgressRules(config.allowed(), config.proxy()),
        authorities == null ? null : TrustedCertificates.with(authorities),
        Egress::machineNames,
        connectionsPerHost,
        DeliveryLimits.EGRESS_MILLIS);
  }

  /**
   * Makes one request whose status is all that counts. If hosts have a limit, it waits for a slot
   * before its time begins; otherwise the caller must hold one. The future never fails.
   */
  public CompletableFuture<Answer> exchange(WebExchange.Request request) {
    if (connectionsPerHost >= DeliveryLimits.EGRESS_EXCHANGES) {
      return run(request, RunningExchange.forStatus(request.body()), limitMillis);
    }
    Destination destination = Destination.fixed(request.address().authority(), connectionsPerHost);
    CompletableFuture<Integer> slot = slots.acquire(destination, 1);
    // On the releasing thread, waiting requests that fail at once would overflow the stack.
    Executor start = slot.isDone() ? Runnable::run : Thread::startVirtualThread;
    return slot.thenComposeAsync(
            _ -> run(request, RunningExchange.forStatus(request.body()), limitMillis), start)
        .whenComplete((_, _) -> slots.release(destination, 1))
        .copy();
  }

  /**
   * Makes one request and reads the whole response; one that is larger, late or cut off is {@link
   * Unanswered}. The future never fails. Cancelling it closes the connection.
   */
  public CompletableFuture<Answer> fetch(
      WebExchange.Request request, long timeoutMillis, int maxAnswerBytes) {
    return fetch(
        request, timeoutMillis, maxAnswerBytes, _ -> CompletableFuture.completedFuture(null));
  }

  /**
   * The same, but a response that is not small stays in the socket until the caller has memory for
   * it.
   *
   * @param reserve gets the response's length, or the limit if the server announces none; it must
   *     not block
   */
  public CompletableFuture<Answer> fetch(
      WebExchange.Request request,
      long timeoutMillis,
      int maxAnswerBytes,
      IntFunction<CompletableFuture<Void>> reserve) {
    if (underWay.get() >= ScaledLimits.of(DeliveryLimits.EGRESS_EXCHANGES)) {
      // These callers must renew their messages' visibility while they wait.
      return CompletableFuture.completedFuture(
          new Unanswered(
              "this node has too many outgoing requests in progress", Unanswered.Kind.NO_ROOM));
    }
    return run(
        request,
        RunningExchange.forBody(request.body(), maxAnswerBytes, answerRoom, reserve),
        timeoutMillis);
  }

  private CompletableFuture<Answer> run(
      WebExchange.Request request, RunningExchange running, long timeoutMillis) {
    return run(request, running, timeoutMillis, found -> connect(client, request, found, running));
  }

  /**
   * @param connect gets the permitted routes to the host
   */
  CompletableFuture<Answer> run(
      WebExchange.Request request,
      RunningExchange running,
      long timeoutMillis,
      Consumer<List<Route>> connect) {
    underWay.incrementAndGet();
    long overdue = vertx.setTimer(Math.max(1, timeoutMillis), _ -> running.overdue(timeoutMillis));
    // A copy, because the action of a future that is cancelled does not run.
    CompletableFuture<Answer> ended =
        running
            .answer()
            .whenComplete((_, _) -> {
              vertx.cancelTimer(overdue);
              underWay.decrementAndGet();
            })
            .copy();
    var _ =
        ended.whenComplete((_, cancelled) -> {
          if (cancelled != null) {
            running.cancel();
          }
        });
    Optional<Route> byName = rules.routeByName(request);
    if (byName.isPresent()) {
      start(running, () -> connect.accept(List.of(byName.get())));
    } else {
      var _ =
          lookups
              .find(request.address().host())
              .whenComplete((found, failure) ->
                  start(running, () -> resolved(request, running, connect, found, failure)));
    }
    return ended;
  }

  /** Exchanges that have no answer yet. */
  public int underWay() {
    return underWay.get();
  }

  @Override
  public void close() {
    var _ = client.close();
    var _ = unpooled.close();
    resolving.close();
  }

  private static void start(RunningExchange running, Runnable connect) {
    try {
      connect.run();
    } catch (RuntimeException unexpected) {
      running.end(Unanswered.notSent("the request could not be made: " + unexpected));
    }
  }

  private void resolved(
      WebExchange.Request request,
      RunningExchange running,
      Consumer<List<Route>> connect,
      @Nullable List<InetAddress> found,
      @Nullable Throwable failure) {
    if (running.answer().isDone()) {
      return;
    }
    if (found == null) {
      running.end(
          Unanswered.notSent(
              switch (failure) {
                case UnknownHostException _ ->
                    "the name " + request.address().host() + " has no address";
                case RejectedExecutionException _ -> "too many DNS lookups are pending";
                case null, default -> "the request could not be made: " + failure;
              }));
      return;
    }
    List<Route> permitted =
        found.stream()
            .filter(address -> request.isTrusted() || rules.permits(address))
            .limit(DeliveryLimits.EGRESS_ADDRESSES)
            .map(address -> rules.route(request.address().host(), address))
            .toList();
    if (permitted.isEmpty()) {
      String address = found.isEmpty() ? "" : found.getFirst().getHostAddress();
      running.end(
          new Forbidden(
              "the endpoint's address " + address + " is not public and not allowed here"));
    } else {
      connect.accept(permitted);
    }
  }

  /** Tries the first route; the next ones only while nothing has been sent. */
  private void connect(
      HttpClientAgent through,
      WebExchange.Request request,
      List<Route> routes,
      RunningExchange running) {
    Route route = routes.getFirst();
    boolean isPlainTunnel = route.isProxied() && !request.address().secure();
    var _ =
        (isPlainTunnel ? tunnel(request, route) : open(through, request, route))
            .onComplete(connected -> {
              if (connected.succeeded()) {
                boolean isReused =
                    !unused.remove(connected.result().connection())
                        && through.equals(client)
                        && !isPlainTunnel;
                running.send(
                    connected.result(),
                    isReused ? () -> connect(unpooled, request, routes, running) : null,
                    () -> {
                      var _ = connected.result().connection().close();
                    });
              } else if (routes.size() > 1 && !running.answer().isDone()) {
                connect(through, request, routes.subList(1, routes.size()), running);
              } else {
                running.end(route.failure(connected.cause()));
              }
            });
  }

  private Future<HttpClientRequest> open(
      HttpClientAgent through, WebExchange.Request request, Route route) {
    RequestOptions options = describeWithHost(target(request.address(), route), request);
    return through.request(hasTooManyIdle() ? options.putHeader("Connection", "close") : options);
  }

  /** Vert.x's pool would hand the proxy a plain request with its name, and open no tunnel. */
  private Future<HttpClientRequest> tunnel(WebExchange.Request request, Route route) {
    RequestOptions options = describeWithHost(new RequestOptions(), request);
    return unpooled
        .connect(target(request.address(), route))
        .compose(connection -> {
          count(connection, () -> {});
          return connection.request(options);
        });
  }

  /** Where to connect. */
  RequestOptions target(WebAddress to, Route route) {
    return new RequestOptions()
        .setServer(SocketAddress.inetSocketAddress(to.port(), route.server()))
        .setProxyOptions(route.isProxied() ? proxy : null)
        .setHost(to.host())
        .setPort(to.port())
        .setSsl(to.secure())
        .setConnectTimeout(limitMillis);
  }

  /** Adds what to ask. */
  static RequestOptions describe(RequestOptions options, WebExchange.Request request) {
    options
        .setMethod(HttpMethod.valueOf(request.method()))
        .setURI(request.address().target())
        .setFollowRedirects(false);
    request.headers().forEach(options::putHeader);
    return options;
  }

  private static RequestOptions describeWithHost(
      RequestOptions options, WebExchange.Request request) {
    return describe(options.putHeader("Host", request.address().authority()), request);
  }

  private boolean hasTooManyIdle() {
    return connections.get() - underWay.get() >= DeliveryLimits.EGRESS_IDLE_CONNECTIONS;
  }

  /** Counts a new connection until it closes. */
  private void count(HttpConnection connection, Runnable closed) {
    connections.incrementAndGet();
    // What a stranger's server does wrong ends its exchange; it is not an event of this node.
    var _ =
        connection
            .exceptionHandler(_ -> {})
            .closeHandler(_ -> {
              connections.decrementAndGet();
              closed.run();
            });
  }

  /** What resolves names when a node runs, in the order of the machine's own settings. */
  public static InetAddress[] machineNames(String host) throws UnknownHostException {
    return InetAddress.getAllByName(host);
  }

  /** One line about a failure, without the address of a thread or an object. */
  public static String reason(Throwable failure) {
    return Stream.of(String.valueOf(failure.getMessage()), failure.getClass().getSimpleName())
        .filter(text -> !text.isBlank() && !text.equals("null"))
        .findFirst()
        .map(text -> text.lines().findFirst().orElse(text))
        .orElse(failure.getClass().getName().toLowerCase(Locale.ROOT));
  }
}
