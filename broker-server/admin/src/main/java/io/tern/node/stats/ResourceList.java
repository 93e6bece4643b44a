package io.tern.node.stats;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.memory.BoundedMaps;
import io.tern.node.service.Page;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ListResourcesRequest;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ResourceSummary;
import io.tern.protocols.OperationTable;
import io.tern.state.TopicName;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists what the services have declared. Only the thread of {@link StatsApi} uses it. */
final class ResourceList {
  private final List<ResourceType<?>> types;
  private final StatsPorts ports;
  private final Executor thread;

  /** By the ARNs that were asked for. */
  private final Map<List<String>, Survey> surveys = BoundedMaps.of(StatsLimits.CONNECTOR_SURVEYS);

  private record Survey(
      long beganNanos,
      CompletableFuture<Map<String, ConnectorStatus>> newest,
      Map<String, ConnectorStatus> earlier) {}

  /** A resource by its position among the matches of its type. */
  private record Row(int type, int index, String name) {}

  /** The matches of one type. */
  private record Matches<D extends Resource>(TypeView<D> view, List<D> resources) {
    Stream<Row> rows(int type) {
      return IntStream.range(0, resources.size())
          .mapToObj(index -> new Row(type, index, view.name(resources.get(index))));
    }
  }

  ResourceList(List<ResourceType<?>> types, StatsPorts ports, Executor thread) {
    this.types = types;
    this.ports = ports;
    this.thread = thread;
  }

  private <D extends Resource> Matches<D> matches(
      ResourceType<D> type, Caller caller, ListResourcesRequest request) {
    TypeView<D> view = new TypeView<>(type, caller, ports.authorizer());
    return new Matches<>(view, view.matching(request));
  }

  CompletableFuture<ListResourcesResult> page(Caller caller, ListResourcesRequest request) {
    ListResourcesResult.Builder result = ListResourcesResult.newBuilder();
    List<Matches<?>> matches = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    for (ResourceType<?> type : types) {
      result
          .addTypesBuilder()
          .setType(type.names().type())
          .setNoun(type.names().noun())
          .setHasWork(type.work() != null)
          .setMayList(ports.authorizer().allows(caller, type.names().listAction()));
      matches.add(matches(type, caller, request));
      matches.getLast().rows(matches.size() - 1).forEach(rows::add);
    }
    List<String> known = types.stream().map(type -> type.names().type()).toList();
    if (!request.getType().isEmpty() && !known.contains(request.getType())) {
      throw Replies.invalid("The type must be one of " + String.join(", ", known) + ".");
    }
    rows.sort(
        Comparator.comparingInt(
                (Row row) -> request.getContains().isEmpty() ? 0 : row.name().length())
            .thenComparingInt(Row::type)
            .thenComparing(Row::name));
    result.setMatching(rows.size()).addAllOtherRegions(otherRegions(caller, request));
    List<Row> page = Page.of(rows, request.getPage()).rows();
    List<CompletableFuture<Iterator<ResourceSummary>>> byType =
        IntStream.range(0, types.size())
            .mapToObj(type ->
                summaries(
                    matches.get(type), page.stream().filter(row -> row.type() == type), request))
            .toList();
    return CompletableFuture.allOf(byType.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(
            _ -> {
              page.forEach(row -> result.addResources(byType.get(row.type()).join().next()));
              return result.build();
            },
            thread);
  }

  private static <D extends Resource> CompletableFuture<Iterator<ResourceSummary>> summaries(
      Matches<D> matches, Stream<Row> rows, ListResourcesRequest request) {
    TypeView<D> view = matches.view();
    List<D> shown = rows.map(row -> matches.resources().get(row.index())).toList();
    return request.getWithoutStatus()
        ? CompletableFuture.completedFuture(shown.stream().map(view::summary).iterator())
        : view.statuses(shown)
            .thenApply(known -> shown.stream().map(each -> view.summary(each, known)).iterator());
  }

  private List<String> otherRegions(Caller caller, ListResourcesRequest request) {
    if (!request.getWithOtherRegions() || !ports.authorizer().allows(caller, "sns:ListTopics")) {
      return List.of();
    }
    CatalogueMirror mirror = ports.directory().mirror();
    return Stream.concat(
            mirror.topics().all().stream()
                .map(TopicDefinition::name)
                .filter(name -> name.account().equals(caller.account()))
                .map(TopicName::region),
            mirror
                .resources()
                .all(ResourceKind.SERVICE_DEFINITION)
                .map(ResourceDefinition::key)
                .filter(key -> key.account().equals(caller.account()))
                .map(ResourceKey::region))
        .filter(region -> !region.isEmpty() && !region.equals(caller.region()))
        .distinct()
        .sorted()
        .limit(StatsLimits.PAGE_ROWS)
        .toList();
  }

  /** The first connectors of each type, with recent statuses. It waits for no silent node. */
  CompletableFuture<ListResourcesResult> connectors(Caller caller) {
    ListResourcesRequest request =
        ListResourcesRequest.newBuilder().setConnectorsOnly(true).build();
    CompletableFuture<ListResourcesResult.Builder> all =
        CompletableFuture.completedFuture(ListResourcesResult.newBuilder());
    for (ResourceType<?> type : types) {
      Matches<?> found = matches(type, caller, request);
      if (!found.resources().isEmpty()) {
        all =
            all.thenCombine(
                surveyed(found),
                (result, more) ->
                    result
                        .addAllResources(more)
                        .setMatching(result.getMatching() + found.resources().size()));
      }
    }
    return all.thenApply(ListResourcesResult.Builder::build);
  }

  private <D extends Resource> CompletableFuture<List<ResourceSummary>> surveyed(
      Matches<D> matches) {
    List<D> first = matches.resources().stream().limit(StatsLimits.SURVEYED_CONNECTORS).toList();
    List<String> arns = first.stream().map(Resource::arn).toList();
    long nowNanos = ports.clock().monotonicNanos();
    long sharedMillis =
        StatsLimits.SHARED_MILLIS + StatsLimits.SHARED_CONNECTOR_MILLIS * first.size();
    Survey survey = surveys.get(arns);
    long ageMillis =
        survey == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNanos - survey.beganNanos());
    if (survey == null || (survey.newest().isDone() && ageMillis > sharedMillis)) {
      survey =
          new Survey(
              nowNanos,
              matches.view().statuses(first),
              survey == null || ageMillis > sharedMillis + StatsLimits.STAND_IN_MILLIS
                  ? Map.of()
                  : survey.newest().join());
      surveys.put(arns, survey);
    }
    return survey
        .newest()
        .copy()
        .completeOnTimeout(survey.earlier(), StatsLimits.SHARED_MILLIS, TimeUnit.MILLISECONDS)
        .thenApplyAsync(
            known -> first.stream().map(each -> matches.view().summary(each, known)).toList(),
            thread);
  }

  /** By noun. Queues and topics are left out, because the overview counts them without a list. */
  Map<String, Integer> counts(Caller caller) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (ResourceType<?> type : types) {
      if (!List.of(OperationTable.SQS, OperationTable.SNS).contains(type.names().service())) {
        counts.put(
            type.names().noun(), new TypeView<>(type, caller, ports.authorizer()).listed().size());
      }
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }
}
