package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.outbound.Quotes;
import io.tern.node.outbound.WebAddress;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Routes;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ListRoutesResult;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.state.Arn;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import io.tern.state.limits.TopologyLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources of one declared type, as one caller may see them. */
record TypeView<D extends Resource>(
    ResourceType<D> type, Caller caller, RequestAuthorizer authorizer) {
  /** Those that the caller may list. */
  List<D> listed() {
    return authorizer.allows(caller, type.names().listAction())
        ? type.list().apply(caller)
        : List.of();
  }

  /** Those that pass the filters, and that the caller may also describe. */
  List<D> matching(ListResourcesRequest request) {
    if ((type.work() == null && (request.getConnectorsOnly() || !request.getSource().isEmpty()))
        || type.names().type().equals(request.getExceptType())
        || (!request.getArn().isEmpty()
            && Arn.split(request.getArn()).filter(type.names()::covers).isEmpty())
        || !List.of("", type.names().type()).contains(request.getType())) {
      return List.of();
    }
    String text = request.getContains().toLowerCase(Locale.ROOT);
    String source = canonical(caller, request.getSource());
    return listed().stream()
        .filter(each -> request.getArn().isEmpty() || each.arn().equals(request.getArn()))
        .filter(
            each -> source.isEmpty() || canonical(caller, summary(each).getSource()).equals(source))
        .filter(each -> text.isEmpty() || searched(each).toLowerCase(Locale.ROOT).contains(text))
        .filter(this::mayDescribe)
        .toList();
  }

  boolean mayDescribe(Resource resource) {
    return allows(type.names().describeAction(), resource.arn());
  }

  /** See {@link Routes#maySee}. */
  boolean maySee(D resource, String sender) {
    return type.routes() == null || type.routes().maySee(resource, sender, this::allows);
  }

  /** Adds the resources of the caller's account, in any region, that send to the ARN. */
  void addSenders(String arn, ListRoutesResult.Builder result) {
    if (type.routes() == null || !authorizer.allows(caller, type.names().listAction())) {
      return;
    }
    Map<String, ResourceSummary.Builder> senders = new HashMap<>();
    List<Routes.Entry<D>> found =
        type.routes()
            .to(arn)
            .filter(each -> isOwn(each.owner()))
            .limit(TopologyLimits.LOOKED_AT)
            .toList();
    boolean isCut = found.size() == TopologyLimits.LOOKED_AT;
    for (Routes.Entry<D> each : found) {
      if (!mayDescribe(each.owner()) || !maySee(each.owner(), "*")) {
        continue;
      }
      if (result.getSendersCount() == StatsLimits.PAGE_ROWS
          && !senders.containsKey(each.owner().arn())) {
        isCut = true;
        break;
      }
      ResourceSummary.Builder sender =
          senders.computeIfAbsent(
              each.owner().arn(),
              _ -> result.addSendersBuilder().mergeFrom(described(each.owner()).build()));
      if (sender.getRoutesCount() < StatsLimits.PAGE_ROWS) {
        sender.addRoutes(each.route());
      } else {
        sender.setRoutesIncomplete(true);
      }
    }
    BackgroundWork<D> work = type.work();
    if (isCut
        || (work != null
            && work.all().stream().anyMatch(each -> !work.knowsAllRoutes(each) && isOwn(each)))) {
      result.setIncomplete(true);
    }
  }

  private boolean isOwn(D resource) {
    return Arn.split(resource.arn())
        .filter(arn -> arn.account().equals(caller.account()))
        .isPresent();
  }

  /** A queue has an ARN in every region. */
  static String canonical(Caller caller, String address) {
    return Arn.queue(address).map(queue -> Arn.of(caller.region(), queue)).orElse(address);
  }

  /** The console's mode "metrics" hides the path of a URL, so a search must too. */
  private String searched(D resource) {
    return resource.displayName()
        + "\n"
        + (type.work() == null ? "" : WebAddress.withoutPath(name(resource)));
  }

  String name(D resource) {
    return type.work() == null ? resource.displayName() : type.work().name(resource);
  }

  private boolean allows(String action, String arn) {
    return !authorizer.isClosed() || authorizer.allows(caller, action, arn);
  }

  /** By ARN. It never fails: a status that is unknown is missing. */
  CompletableFuture<Map<String, ConnectorStatus>> statuses(List<D> resources) {
    BackgroundWork<D> work = type.work();
    return work == null || resources.isEmpty()
        ? CompletableFuture.completedFuture(Map.of())
        : work.status(resources)
            .thenApply(
                status -> resources.stream().collect(Collectors.toMap(Resource::arn, status)))
            .orTimeout(Limits.ROUTE_MILLIS, TimeUnit.MILLISECONDS)
            .exceptionally(_ -> Map.of());
  }

  private ResourceSummary.Builder described(D resource) {
    ResourceSummary.Builder summary =
        ResourceSummary.newBuilder()
            .setType(type.names().type())
            .setNoun(type.names().noun())
            .setArn(resource.arn())
            .setName(name(resource));
    if (type.work() != null) {
      type.work().describe(resource, summary.setItem(type.work().item()));
    }
    return summary;
  }

  ResourceSummary summary(D resource) {
    ResourceSummary.Builder summary = described(resource);
    BackgroundWork<D> work = type.work();
    if (work == null || !maySee(resource, "*")) {
      return summary.setRoutesIncomplete(work != null).build();
    }
    List<ResourceRoute> all = work.routes(resource);
    List<ResourceRoute> shown = all.stream().limit(StatsLimits.PAGE_ROWS).toList();
    ends(shown, ResourceRoute::getSource).findFirst().ifPresent(summary::setSource);
    ends(shown, ResourceRoute::getDeadLetterQueue).findFirst().ifPresent(summary::setFailureTarget);
    return summary
        .addAllTargets(ends(shown, ResourceRoute::getTarget).toList())
        .addAllRoutes(shown)
        .setRoutesIncomplete(shown.size() < all.size() || !work.knowsAllRoutes(resource))
        .build();
  }

  ResourceSummary summary(D resource, Map<String, ConnectorStatus> statuses) {
    if (type.work() == null) {
      return summary(resource);
    }
    ConnectorStatus.Builder status =
        statuses.getOrDefault(resource.arn(), ConnectorHealth.UNKNOWN).toBuilder();
    boolean mayRead = type.work().mayRead(resource, this::allows);
    List<DeliveryFailure> failures =
        status.getFailuresList().stream()
            .filter(each -> maySee(resource, each.getSender()))
            .map(each -> mayRead ? each : Quotes.removed(each))
            .toList();
    if (status.getState().equals(ConnectorHealth.FAILING)
        && status.getFailuresList().stream()
            .anyMatch(each ->
                each.getFailedMillis() == status.getLastErrorMillis()
                    && !maySee(resource, each.getSender()))) {
      status.setLastError("You have no permission to see the last error.");
    }
    status.clearFailures().addAllFailures(failures);
    if (!mayRead) {
      status.setLastError(Quotes.removed(status.getLastError()));
    }
    return summary(resource).toBuilder().setStatus(status).build();
  }

  private static Stream<String> ends(
      List<ResourceRoute> routes, Function<ResourceRoute, String> end) {
    return routes.stream().map(end).filter(each -> !each.isEmpty()).distinct();
  }
}
