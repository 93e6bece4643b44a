package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.MissingTargets;
import io.tern.node.service.ResourceType;
import io.tern.proto.console.GetClusterMapRequest;
import io.tern.proto.console.GetOverviewRequest;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetTopologyRequest;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ListRoutesRequest;
import io.tern.proto.console.ListRoutesResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.Severity;
import io.tern.protocols.Operation;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.StatsLimits;
import io.tern.state.limits.TopologyLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** ListResources, and the overview and the topology with the resources of all services. */
public final class ResourceApi {
  private final Operation getTopology =
      Objects.requireNonNull(OperationTable.console().byAction("GetTopology"));
  private final StatsApi stats;
  private final StatsPorts ports;
  private final ResourceList resources;
  private final TrafficNames names;
  private final OperationHandlers ofTopics;
  private final DeliverySurvey otherAccounts;

  /**
   * @param ofTopics answers GetTopology for topics and queues
   */
  public ResourceApi(StatsApi stats, OperationHandlers ofTopics) {
    this.stats = stats;
    this.ports = stats.ports();
    this.resources = new ResourceList(ports.types(), ports, stats.thread());
    this.ofTopics = ofTopics;
    this.otherAccounts = new DeliverySurvey(stats, this::deliveryProblems);
    this.names = new TrafficNames(ports.types(), ports);
  }

  public void addTo(OperationHandlers table) {
    table.and(ofTopics);
    table.add(
        "GetClusterMap",
        GetClusterMapRequest.class,
        (caller, _) -> stats.clusterMap(caller, names));
    table.add("GetTopology", GetTopologyRequest.class, this::topology);
    table.add("GetOverview", GetOverviewRequest.class, this::overview);
    table.add("ListResources", ListResourcesRequest.class, this::list);
    table.add("ListRoutes", ListRoutesRequest.class, this::routes);
  }

  private CompletableFuture<ListResourcesResult> list(Caller caller, ListResourcesRequest request) {
    admit(caller);
    return stats.look(caller, () -> resources.page(caller, request));
  }

  /** A warning before a deletion is worth a longer wait than a view is. */
  private CompletableFuture<ListRoutesResult> routes(Caller caller, ListRoutesRequest request) {
    admit(caller);
    if (Arn.split(request.getTo()).isEmpty()) {
      throw Replies.invalid("To must be an ARN.");
    }
    return stats.look(
        caller,
        () -> {
          CompletableFuture<Void> refresh = stats.refreshRoutes();
          return StatsCollector.within(StatsLimits.COUNTS_MILLIS, refresh)
              .thenApplyAsync(
                  _ -> {
                    ListRoutesResult.Builder result =
                        ListRoutesResult.newBuilder().setIncomplete(!refresh.isDone());
                    ports
                        .types()
                        .forEach(type ->
                            new TypeView<>(type, caller, ports.authorizer())
                                .addSenders(request.getTo(), result));
                    return result.build();
                  },
                  stats.thread());
        });
  }

  private void admit(Caller caller) {
    if (!caller.signed() && ports.authorizer().isClosed()) {
      throw new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    }
  }

  private CompletableFuture<GetTopologyResult> topics(Caller caller, GetTopologyRequest request) {
    return ofTopics.handle(getTopology, caller, request).thenApply(GetTopologyResult.class::cast);
  }

  private CompletableFuture<GetTopologyResult> visibleTopics(Caller caller) {
    return ports.authorizer().allows(caller, "sns:ListSubscriptions")
        ? topics(caller, GetTopologyRequest.getDefaultInstance())
        : CompletableFuture.completedFuture(GetTopologyResult.getDefaultInstance());
  }

  /** The failing topics and connectors that the caller may see in its account. */
  CompletableFuture<List<Problems.Problem>> deliveryProblems(Caller caller) {
    return visibleTopics(caller)
        .thenCombineAsync(
            resources.connectors(caller),
            (topics, connectors) ->
                Problems.ofDeliveries(
                        GetOverviewResult.getDefaultInstance(),
                        topics,
                        connectors.getResourcesList(),
                        new ArrayList<>())
                    .toList(),
            stats.thread());
  }

  /** The same of all other accounts, for an operator. */
  CompletableFuture<DeliverySurvey.Result> ofOtherAccounts(Caller caller) {
    return ports.authorizer().seesAllAccounts(caller)
        ? otherAccounts.recent()
        : CompletableFuture.completedFuture(DeliverySurvey.Result.NONE);
  }

  private CompletableFuture<GetOverviewResult> overview(Caller caller, GetOverviewRequest request) {
    if (!request.getWithProblems()) {
      return stats.view(caller, viewer -> stats.overview(viewer, request.getDay()));
    }
    CompletableFuture<GetTopologyResult> topics = visibleTopics(caller);
    return stats.view(
        caller,
        viewer -> {
          CompletableFuture<GetOverviewResult> queues = stats.overview(viewer, request.getDay());
          CompletableFuture<DeliverySurvey.Result> others = ofOtherAccounts(caller);
          return CompletableFuture.allOf(queues, topics, others)
              .thenCombineAsync(
                  resources.connectors(caller),
                  (_, connectors) -> {
                    GetOverviewResult.Builder result =
                        Problems.added(
                            queues.join(),
                            topics.join(),
                            connectors.getResourcesList(),
                            others.join().problems().stream());
                    if (!others.join().isComplete() && result.getSeverity() == Severity.WELL) {
                      result
                          .setSeverity(Severity.LOOK)
                          .setSentence(
                              "The topics and connectors of some accounts are still being checked.");
                    }
                    result.getTotalsBuilder().putAllResources(resources.counts(caller));
                    return result.build();
                  },
                  stats.thread());
        });
  }

  private CompletableFuture<GetTopologyResult> topology(Caller caller, GetTopologyRequest request) {
    if (!request.getWithConnectors()) {
      return topics(caller, request);
    }
    String around = request.getAround();
    boolean isOfTopics = Arn.queue(around).isPresent() || Arn.topic(around).isPresent();
    int hops = request.getHops() == 0 ? TopologyLimits.USUAL_HOPS : request.getHops();
    CompletableFuture<GetTopologyResult> topics =
        topics(caller, isOfTopics ? request : request.toBuilder().clearAround().build());
    return stats.view(
        caller,
        viewer ->
            topics.thenCombineAsync(
                resources.connectors(caller),
                (base, connectors) -> {
                  MissingTargets targets =
                      new MissingTargets(ports.types(), ports.directory().mirror());
                  ConnectorGraph graph =
                      new ConnectorGraph(
                          base, connectors, address -> place(viewer, address, targets));
                  return around.isEmpty()
                      ? graph.everything()
                      : graph.around(
                          isOfTopics ? base.getPlaces(0).getArn() : around, hops, isOfTopics);
                },
                stats.thread()));
  }

  /** The source or target of a connector. */
  private Place place(CallerView viewer, String address, MissingTargets targets) {
    Caller caller = viewer.caller();
    Place.Builder place =
        Place.newBuilder()
            .setName(BackgroundWork.shortName(address))
            .setArn(Arn.begins(address) ? TypeView.canonical(caller, address) : "");
    boolean isOwn =
        Arn.split(address).filter(arn -> arn.account().equals(caller.account())).isPresent();
    ResourceType.Names type =
        Arn.split(address).flatMap(arn -> ResourceType.find(ports.types(), arn)).orElse(null);
    Optional<QueueName> queue = Arn.queue(address);
    if (!isOwn || type == null) {
      return place.setKind(Place.Kind.EXTERNAL).build();
    }
    if (targets.isMissing(address) && ports.authorizer().allows(caller, type.listAction())) {
      place
          .setGone(true)
          .setSeverity(Severity.BAD)
          .setNote("the " + type.noun() + " does not exist");
    }
    if (queue.isPresent()) {
      ports
          .directory()
          .mirror()
          .find(queue.get())
          .map(viewer::figures)
          .ifPresent(figures -> show(figures, place));
    } else if (Arn.topic(address).isPresent()) {
      place.setKind(Place.Kind.TOPIC);
    } else {
      place.setKind(Place.Kind.RESOURCE).setNoun(type.noun());
    }
    return place.build();
  }

  private static void show(QueueFigures queue, Place.Builder place) {
    if (!queue.getUnknown()) {
      place
          .setCount(queue.getVisible())
          .setSeverity(queue.getSeverity())
          .setNote(queue.getReasonsCount() == 0 ? "" : queue.getReasons(0).getText());
    }
  }
}
