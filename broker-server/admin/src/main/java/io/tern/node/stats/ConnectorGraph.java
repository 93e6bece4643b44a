package io.tern.node.stats;

import io.tern.node.api.Replies;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.Link;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.state.Arn;
import io.tern.state.limits.TopologyLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the topology of topics and queues with the connectors, for one answer. */
final class ConnectorGraph {
  private record Edge(String from, String to, Link link) {}

  /** By ARN or address. An endpoint may have neither, and has its position instead. */
  private final Map<String, Place> places = new LinkedHashMap<>();

  private final List<Edge> edges = new ArrayList<>();
  private final Set<Edge> connected = new HashSet<>();
  private final Set<String> ofTopics = new LinkedHashSet<>();
  private final Set<String> connectors = new HashSet<>();
  private final boolean isCut;

  /**
   * @param placeOf makes the place of a source or target
   */
  ConnectorGraph(
      GetTopologyResult topics, ListResourcesResult listed, Function<String, Place> placeOf) {
    isCut =
        topics.getCut()
            || listed.getResourcesList().stream().anyMatch(ResourceSummary::getRoutesIncomplete)
            || listed.getMatching() > listed.getResourcesCount();
    listed.getResourcesList().forEach(each -> connectors.add(each.getArn()));
    addTopics(topics);
    // If the answer is cut, those in trouble should be in it.
    listed.getResourcesList().stream()
        .sorted(Comparator.comparingInt(each -> -each.getStatus().getSeverityValue()))
        .forEach(each -> add(each, placeOf));
  }

  private void addTopics(GetTopologyResult topics) {
    List<String> keys = new ArrayList<>();
    for (Place place : topics.getPlacesList()) {
      boolean isEndpoint = place.getKind() == Place.Kind.ENDPOINT;
      String key = isEndpoint ? "#" + keys.size() : place.getArn();
      // A subscription to a connector needs its own place only to show its own problem.
      if (isEndpoint && connectors.contains(place.getName())) {
        if (place.getSeverity() == Severity.WELL) {
          key = place.getName();
        } else {
          connect(key, place.getName(), link(""));
        }
      }
      keys.add(key);
      places.put(key, place);
    }
    ofTopics.addAll(keys);
    topics
        .getLinksList()
        .forEach(
            link -> edges.add(new Edge(keys.get(link.getFrom()), keys.get(link.getTo()), link)));
  }

  private void add(ResourceSummary connector, Function<String, Place> placeOf) {
    String arn = connector.getArn();
    places.put(arn, place(connector));
    Map<String, List<ResourceRoute>> byTarget =
        connector.getRoutesList().stream().collect(Collectors.groupingBy(ResourceRoute::getTarget));
    boolean isDisabled =
        Stream.of("State", "Actions")
            .anyMatch(detail -> connector.getDetailsOrDefault(detail, "").equals("Disabled"));
    for (ResourceRoute route : connector.getRoutesList()) {
      boolean hasSource = Arn.begins(route.getSource());
      if (hasSource) {
        connect(key(placeOf.apply(route.getSource())), arn, link(route.getCondition()));
      }
      if (!route.getTarget().isEmpty()) {
        List<ResourceRoute> alike = byTarget.getOrDefault(route.getTarget(), List.of());
        boolean isPaused = isDisabled || alike.stream().allMatch(ResourceRoute::getPaused);
        String label = isPaused ? "paused" : hasSource ? "" : trigger(route, alike);
        connect(arn, key(placeOf.apply(route.getTarget())), link(label).setPaused(isPaused));
      }
      if (!route.getDeadLetterQueue().isEmpty()) {
        connect(arn, key(placeOf.apply(route.getDeadLetterQueue())), link("on failure"));
      }
    }
  }

  /** What makes a connector send that reads from no place. */
  private static String trigger(ResourceRoute route, List<ResourceRoute> alike) {
    long schedules = alike.stream().mapToLong(ResourceRoute::getSchedules).sum();
    long paused =
        alike.stream()
            .filter(ResourceRoute::getPaused)
            .mapToLong(ResourceRoute::getSchedules)
            .sum();
    if (schedules > 0) {
      return TextFormats.count(schedules, "schedule")
          + (paused > 0 ? ", " + TextFormats.number(paused) + " paused" : "");
    }
    return route.getSource().matches("(rate|cron)\\(.*") ? route.getSource() : route.getCondition();
  }

  private String key(Place place) {
    String key = place.getArn().isEmpty() ? place.getName() : place.getArn();
    places.putIfAbsent(key, place);
    return key;
  }

  private static Link.Builder link(String label) {
    return Link.newBuilder().setKind(Link.Kind.CONNECTOR).setLabel(label);
  }

  private void connect(String from, String to, Link.Builder link) {
    Edge edge = new Edge(from, to, link.build());
    if (connected.add(edge)) {
      edges.add(edge);
    }
  }

  static Place place(ResourceSummary connector) {
    ConnectorStatus status = connector.getStatus();
    Place.Builder place =
        Place.newBuilder()
            .setKind(Place.Kind.CONNECTOR)
            .setNoun(connector.getNoun())
            .setArn(connector.getArn())
            .setName(connector.getName())
            .setSeverity(status.getSeverity());
    if (status.getSeverity() != Severity.WELL) {
      place.setNote(new ConnectorProblem(connector).note());
    }
    return (status.hasBacklog() ? place.setCount(status.getBacklog()) : place).build();
  }

  GetTopologyResult everything() {
    return result(places.keySet());
  }

  /**
   * What is upstream and downstream of a place, which comes first.
   *
   * @param keepsTopics whether the topics and queues have been chosen around it already
   */
  GetTopologyResult around(String arn, int hops, boolean keepsTopics) {
    if (!places.containsKey(arn)) {
      throw Replies.invalid(
          "Around must be the ARN of a topic or queue of yours, or of a connector, its source or its target.");
    }
    Set<String> kept = new LinkedHashSet<>(List.of(arn));
    kept.addAll(keepsTopics ? ofTopics : Set.of());
    kept.addAll(reached(arn, hops, Edge::from, Edge::to));
    kept.addAll(reached(arn, hops, Edge::to, Edge::from));
    return result(kept);
  }

  /** The way through a connector counts as one hop. */
  private Set<String> reached(
      String start, int hops, Function<Edge, String> near, Function<Edge, String> far) {
    Set<String> reached = new LinkedHashSet<>(List.of(start));
    for (int step = 0; step < 2 * hops; step++) {
      boolean fromAll = step % 2 == 0;
      reached.addAll(
          edges.stream()
              .filter(edge -> reached.contains(near.apply(edge)))
              .filter(edge -> fromAll || connectors.contains(near.apply(edge)))
              .map(far)
              .toList());
    }
    return reached;
  }

  private GetTopologyResult result(Set<String> kept) {
    GetTopologyResult.Builder result = GetTopologyResult.newBuilder();
    // Connectors get as much room again as topics and queues have.
    Map<String, Integer> positions = new HashMap<>();
    for (String key : kept.stream().limit(2L * TopologyLimits.PLACES).toList()) {
      positions.put(key, positions.size());
      result.addPlaces(Objects.requireNonNull(places.get(key)));
    }
    for (Edge edge : edges) {
      Integer from = positions.get(edge.from());
      Integer to = positions.get(edge.to());
      if (from != null && to != null) {
        result.addLinks(edge.link().toBuilder().setFrom(from).setTo(to));
      }
    }
    return result.setCut(isCut || positions.size() < kept.size()).build();
  }
}
