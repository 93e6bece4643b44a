package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RecentClients;
import io.tern.node.encryption.KeyNeeds;
import io.tern.node.queues.QueueCounts;
import io.tern.node.service.ResourceType;
import io.tern.proto.console.DeniedRequest;
import io.tern.proto.console.GetClusterMapResult;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetSeriesRequest;
import io.tern.proto.console.GetSeriesResult;
import io.tern.proto.console.ListDeniedRequestsRequest;
import io.tern.proto.console.ListDeniedRequestsResult;
import io.tern.proto.console.ListQueueFiguresRequest;
import io.tern.proto.console.ListQueueFiguresResult;
import io.tern.proto.console.QueueClient;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.StatsLimits;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations that show figures. They are answered by one thread, from one survey of the nodes;
 * the thread and all that it gathered go when nobody looks any more.
 */
public final class StatsApi {
  private final StatsPorts ports;
  private final Semaphore looks = new Semaphore(StatsLimits.LOOKS_AT_ONCE);
  private final Executor thread =
      new ThreadPoolExecutor(
          0,
          1,
          StatsLimits.FORGET_MILLIS,
          TimeUnit.MILLISECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("figures").factory());
  private volatile @Nullable Shared shared;
  private volatile long lookedNanos;

  public StatsApi(StatsPorts ports) {
    this.ports = ports;
  }

  /** What all who look have in common. */
  private final class Shared {
    private final StatsCollector surveys = new StatsCollector(ports, thread);
    private final CatalogueSummary definitions =
        new CatalogueSummary(ports.directory().mirror(), ports.types());
    private volatile @Nullable QueueTable table;

    CallerView viewer(Caller caller, StatsSnapshot survey) {
      QueueTable.Origin origin =
          QueueTable.Origin.of(definitions.refresh(), survey.reports().values());
      QueueTable known = table;
      if (known == null || !known.origin().equals(origin)) {
        known = new QueueTable(origin, survey, definitions, known);
        table = known;
      }
      return new CallerView(caller, ports.authorizer(), survey, known, definitions);
    }
  }

  public void addTo(OperationHandlers table) {
    table.add("ListQueueFigures", ListQueueFiguresRequest.class, this::list);
    table.add("GetSeries", GetSeriesRequest.class, this::series);
    table.add(
        "ListDeniedRequests",
        ListDeniedRequestsRequest.class,
        (caller, _) -> view(caller, this::denied));
  }

  /** The figures of some queues, as far as the caller may see them. */
  public CompletableFuture<Map<QueueName, QueueFigures>> of(
      Caller caller, Collection<QueueDefinition> queues) {
    return view(
        caller,
        viewer -> {
          Map<QueueName, QueueFigures> found = new HashMap<>();
          queues.forEach(queue -> found.put(queue.name(), viewer.figures(queue)));
          return CompletableFuture.completedFuture(found);
        });
  }

  CompletableFuture<GetOverviewResult> overview(CallerView viewer, boolean ofDay) {
    boolean knowsCluster = ports.authorizer().seesAllAccounts(viewer.caller());
    Overview overview = new Overview(viewer, knowsCluster ? map(viewer.survey()) : null, ofDay);
    return shared()
        .surveys
        .recall(viewer.survey(), overview.question())
        .thenApplyAsync(overview::with, thread);
  }

  CompletableFuture<GetClusterMapResult> clusterMap(Caller caller, TrafficNames names) {
    return aside(
        caller,
        () ->
            shared()
                .surveys
                .recent()
                .thenApplyAsync(survey -> names.addedTo(checkedMap(survey), caller), thread));
  }

  private boolean isEncrypted() {
    return ports.directory().keyring().seals();
  }

  private GetClusterMapResult checkedMap(StatsSnapshot survey) {
    GetClusterMapResult.Builder map = map(survey).whole().toBuilder().setEncrypted(isEncrypted());
    return map.addAllChecks(
            new Checklist(
                    map.build(),
                    ports.authorizer().isClosed(),
                    KeyNeeds.of(ports.directory().mirror()),
                    survey.wallMillis())
                .checks())
        .build();
  }

  private CompletableFuture<ListDeniedRequestsResult> denied(CallerView viewer) {
    return shared()
        .surveys
        .recall(viewer.survey(), RecallQuestion.newBuilder().setDeniedRequests(true).build())
        .thenApply(all ->
            ListDeniedRequestsResult.newBuilder()
                .addAllRequests(
                    all.stream()
                        .flatMap(each -> each.getDeniedRequestsList().stream())
                        .sorted(Comparator.comparingLong(DeniedRequest::getLastMillis).reversed())
                        .limit(StatsLimits.PAGE_ROWS)
                        .toList())
                .build());
  }

  private static List<QueueClient> clients(List<Recollection> all) {
    return all.stream()
        .flatMap(each -> each.getClientsList().stream())
        .sorted(RecentClients.ORDER)
        .limit(StatsLimits.CLIENTS_SHOWN)
        .toList();
  }

  private ClusterMap map(StatsSnapshot survey) {
    return new ClusterMap(
        survey, ports.cluster().asHeard(survey.replicas()), ports.cluster()::name);
  }

  private CompletableFuture<ListQueueFiguresResult> list(
      Caller caller, ListQueueFiguresRequest request) {
    return view(caller, viewer -> CompletableFuture.completedFuture(QueuePage.of(viewer, request)));
  }

  private CompletableFuture<GetSeriesResult> series(Caller caller, GetSeriesRequest request) {
    QueueName name = ports.directory().named(caller, request.getQueueUrl());
    return view(
        caller,
        viewer ->
            ports
                .directory()
                .find(caller, name)
                .thenComposeAsync(queue -> seriesOf(viewer, queue, request.getDay()), thread));
  }

  /** Counts are asked of the queue's leaders; where one is late, the last reading stands in. */
  private CompletableFuture<GetSeriesResult> seriesOf(
      CallerView viewer, QueueDefinition queue, boolean ofDay) {
    CompletableFuture<Optional<QueueCounts>> counts = ports.queues().inspect(queue);
    QueueRow read = viewer.table().row(queue);
    long millis = read.known() ? StatsLimits.COUNTS_MILLIS : StatsLimits.PATIENCE_MILLIS;
    long endMillis = viewer.table().readMillis();
    RecallQuestion.Builder question =
        RecallQuestion.newBuilder()
            .addQueues(queue.queue().number())
            .setClients(ports.authorizer().allows(viewer.caller(), "tern:DescribeAccess"));
    if (ofDay) {
      question.setDayEndMillis(endMillis);
    }
    return shared()
        .surveys
        .recall(viewer.survey(), question.build())
        .thenCombineAsync(
            StatsCollector.within(millis, counts),
            (past, _) -> {
              counts.cancel(false);
              Optional<QueueCounts> now =
                  counts.state() == Future.State.SUCCESS ? counts.resultNow() : Optional.empty();
              QueueFigures.Builder figures =
                  viewer.figures(
                      now.map(told -> read.with(PartStats.with(read.reading(), told)))
                          .orElse(read));
              return GetSeriesResult.newBuilder()
                  .setQueue(figures)
                  .setEncrypted(isEncrypted())
                  .setPinned(queue.layout().isPinned())
                  .setMovedMillis(queue.layout().movedMillis())
                  .setMoveReason(queue.layout().reason())
                  .addAllClients(clients(past))
                  .setSeries(
                      ofDay
                          ? HistoryMerger.day(past, endMillis)
                          : HistoryMerger.ofQueue(
                              past, queue.queue(), StatsLimits.HISTORY_READINGS, endMillis))
                  .addAllLeaders(
                      figures.getPartitionsList().stream()
                          .map(map(viewer.survey())::leader)
                          .toList())
                  .build();
            },
            thread);
  }

  StatsPorts ports() {
    return ports;
  }

  Executor thread() {
    return thread;
  }

  /** For work that needs the catalogue, but no survey of the nodes. */
  <T> CompletableFuture<T> look(Caller caller, Supplier<CompletableFuture<T>> work) {
    return aside(caller, () -> caughtUp(caller).thenComposeAsync(_ -> work.get(), thread));
  }

  <T> CompletableFuture<T> view(Caller caller, Function<CallerView, CompletableFuture<T>> answer) {
    return aside(
        caller,
        () ->
            caughtUp(caller)
                .thenCombine(shared().surveys.recent(), (_, survey) -> survey)
                .thenComposeAsync(survey -> answer.apply(shared().viewer(caller, survey)), thread));
  }

  /** A queue that was made on another node a moment ago is to be there; but not at any price. */
  private CompletableFuture<Void> caughtUp(Caller caller) {
    CompletableFuture<?> definitions =
        ports.router().term(PartitionId.CATALOGUE).isPresent()
            ? CompletableFuture.completedFuture(null)
            : ports.directory().upToDate(caller);
    return StatsCollector.briefly(definitions.thenComposeAsync(_ -> refreshRoutes(), thread));
  }

  CompletableFuture<Void> refreshRoutes() {
    return refreshRoutes(ports.types());
  }

  static CompletableFuture<Void> refreshRoutes(List<ResourceType<?>> types) {
    return CompletableFuture.allOf(
        types.stream()
            .map(type ->
                type.routes() == null
                    ? CompletableFuture.completedFuture(null)
                    : type.routes().refresh())
            .toArray(CompletableFuture<?>[]::new));
  }

  private <T> CompletableFuture<T> aside(Caller caller, Supplier<CompletableFuture<T>> work) {
    if (!looks.tryAcquire()) {
      return CompletableFuture.failedFuture(new TernException(ErrorCode.REQUEST_THROTTLED));
    }
    lookedNanos = ports.clock().monotonicNanos();
    CompletableFuture<T> answer =
        CompletableFuture.completedFuture(work).thenComposeAsync(Supplier::get, thread);
    var _ = answer.whenComplete((_, _) -> looks.release());
    return caller.bringHome(answer);
  }

  private Shared shared() {
    Shared known = shared;
    if (known == null) {
      known = new Shared();
      shared = known;
    }
    return known;
  }

  /** Lets go of what was gathered, if nobody has looked for a while. On any thread. */
  public void tidy() {
    if (TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos() - lookedNanos)
        > StatsLimits.FORGET_MILLIS) {
      shared = null;
    }
  }

  /** What was gathered takes of the heap. On any thread. */
  public long heldBytes() {
    Shared known = shared;
    QueueTable table = known == null ? null : known.table;
    return known == null || table == null
        ? 0
        : (long) table.size() * StatsLimits.PART_BYTES + known.definitions.heldBytes();
  }
}
