package io.tern.node.edge;

import io.tern.node.access.ConsoleSessions;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.connections.ConnectionLimiter.Place;
import io.tern.node.edge.HealthPages.Health;
import io.tern.node.metrics.RequestMetrics;
import io.tern.protocols.ConsoleJson;
import io.tern.protocols.TernException;
import io.tern.protocols.WireResponse;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All that the admin port has below /console/: the files, and the calls of their page. */
public final class ConsolePages {
  private static final String FILES = "/console/";
  private static final String CALLS = FILES + "api/";
  private static final String MANUAL = FILES + "manual/";

  /** What a node has from its start. */
  public record Parts(
      TernConfig config,
      BooleanSupplier isClosed,
      Supplier<Health> health,
      BodyBudget budget,
      RequestMetrics metrics,
      WallClock clock) {}

  /** What it has while it serves. */
  public record Services(
      OperationHandlers operations, RequestAuthorizer authorizer, ConsoleSessions signIns) {}

  private final Vertx vertx;
  private final Parts node;
  private final ConsoleGuard guard;
  private final ConsoleFiles files;
  private volatile @Nullable Services services;

  /** Only the one event loop of the admin port counts. */
  private final Set<Exchange> underWay = new HashSet<>();

  /** Calls of those who have yet to sign in, oldest first. They take no place of the others. */
  private final SequencedSet<Exchange> anonymous = new LinkedHashSet<>();

  public ConsolePages(Vertx vertx, Parts node) {
    this.vertx = vertx;
    this.node = node;
    this.guard = new ConsoleGuard(node.config(), node.isClosed());
    this.files = new ConsoleFiles(vertx);
  }

  /** Has these answer from now on; without any the page is only told how the node is. */
  public void serve(@Nullable Services now) {
    services = now;
  }

  /** Answers a request for the console; false when it is for something else. */
  boolean answer(HttpServerRequest request) {
    String path = Objects.requireNonNullElse(request.path(), "");
    boolean isEntrance = path.equals("/") || path.equals("/console");
    if (!node.config().listen().console().isOn() || !(isEntrance || path.startsWith(FILES))) {
      return false;
    }
    ConsoleGuard.protect(request);
    if (path.equals(MANUAL) || path.equals(MANUAL + "index.html")) {
      ConsoleGuard.allowMarkup(request);
    }
    boolean isCall = path.startsWith(CALLS);
    boolean isClosed = node.isClosed().getAsBoolean();
    Optional<WireResponse> refusal =
        (isCall ? guard.refusalOfCall(request) : guard.refusalOfFile(request))
            .or(() -> isClosed ? Optional.empty() : guard.refusalOfName(request));
    if (refusal.isPresent()) {
      send(request, refusal.get());
    } else if (isEntrance) {
      // Relative, so that the path of a proxy stays.
      var _ = request.response().setStatusCode(302).putHeader("Location", "console/").end();
    } else if (MANUAL.equals(path + "/")) {
      var _ = request.response().setStatusCode(302).putHeader("Location", "manual/").end();
    } else if (isCall) {
      call(request, path.substring(CALLS.length()), isClosed);
    } else {
      String name = path.substring(FILES.length());
      var _ = files.answer(request, path.endsWith("/") ? name + "index.html" : name);
    }
    return true;
  }

  private void call(HttpServerRequest request, String name, boolean isClosed) {
    try {
      ConsoleCookie visit = new ConsoleCookie(request, node, services, isClosed);
      if (!visit.isAnonymous() && underWay.size() >= ConnectionLimits.CONSOLE_CALLS) {
        throw new TernException(
            ErrorCode.THROTTLING, "The console has too many calls at once. Please try again.");
      }
      exchange(request, new ConsoleCall(name, visit, node), visit.isAnonymous());
    } catch (TernException refusal) {
      send(request, ConsoleJson.renderError(refusal));
    }
  }

  private void exchange(HttpServerRequest request, ConsoleCall call, boolean isAnonymous) {
    Context home = vertx.getOrCreateContext();
    Optional<Place> place = HttpAcceptor.placeOf(request);
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Exchange exchange =
        new Exchange(
            request,
            call,
            node.budget(),
            null,
            task -> home.runOnContext(_ -> task.run()),
            new RequestOrigin(request, node.config().identity()),
            () -> false,
            () -> ended.complete(null));
    // Refusing the newest instead would let unfinished requests keep everybody from signing in.
    if (isAnonymous && anonymous.size() >= ConnectionLimits.ANONYMOUS_CONSOLE_CALLS) {
      anonymous.removeFirst().overdue();
    }
    Set<Exchange> pool = isAnonymous ? anonymous : underWay;
    long millis = isAnonymous ? ConnectionLimits.ANONYMOUS_CONSOLE_MILLIS : Limits.EXCHANGE_MILLIS;
    long timer = vertx.setPeriodic(millis, _ -> exchange.overdue());
    pool.add(exchange);
    var _ =
        ended.thenRun(() -> {
          pool.remove(exchange);
          vertx.cancelTimer(timer);
          place.ifPresent(Place::ends);
        });
    exchange.begin(place.map(Place::begins).orElse(true));
  }

  private static void send(HttpServerRequest request, WireResponse wire) {
    var _ =
        request
            .response()
            .setStatusCode(wire.status())
            .putHeader("Content-Type", wire.contentType())
            .end(Buffer.buffer(wire.body()));
  }
}
