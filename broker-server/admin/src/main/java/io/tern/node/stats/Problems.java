package io.tern.node.stats;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.Condition;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.state.Arn;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The overview's list of what needs attention, and its headline, in the order of {@link Urgency}.
 */
final class Problems {
  /** The headline names no endpoint, because the console may have to hide it. */
  record Problem(Place place, int rank, String headline) {
    /** Of something that delivers, and has no alert of its own yet. */
    static Problem ofDelivery(Place place, String headline) {
      boolean isFailing = place.getSeverity() == Severity.BAD;
      return new Problem(place, Urgency.of(isFailing ? Urgency.CONNECTOR_FAILING : ""), headline);
    }
  }

  static final Comparator<Problem> ORDER = Comparator.comparingInt(Problem::rank);

  private Problems() {}

  static GetOverviewResult.Builder added(
      GetOverviewResult overview,
      GetTopologyResult topics,
      List<ResourceSummary> connectors,
      Stream<Problem> ofOtherAccounts) {
    GetOverviewResult.Builder result = overview.toBuilder();
    nameSchedules(result, connectors);
    List<QueueFigures> queues = new ArrayList<>(overview.getCareList());
    List<Problem> others =
        Stream.concat(ofDeliveries(overview, topics, connectors, queues), ofOtherAccounts)
            .sorted(ORDER)
            .toList();
    List<Problem> all = new ArrayList<>(queues.stream().map(Problems::of).toList());
    others.stream()
        .limit(StatsLimits.OVERVIEW_ROWS)
        .forEach(each -> all.add(withAlerts(each, result)));
    all.sort(ORDER);
    for (Problem each : all) {
      result
          .addProblems(each.place())
          .setSeverityValue(Math.max(each.place().getSeverityValue(), result.getSeverityValue()));
    }
    result.setProblemsTotal(
        overview.getCareTotal() - overview.getCareCount() + queues.size() + others.size());
    if (!all.isEmpty()) {
      headline(result, all.getFirst());
    }
    return result;
  }

  /**
   * The problems of topics, endpoints and connectors.
   *
   * @param queues loses those whose problem is a connector's fault
   */
  static Stream<Problem> ofDeliveries(
      GetOverviewResult overview,
      GetTopologyResult topics,
      List<ResourceSummary> connectors,
      List<QueueFigures> queues) {
    boolean isDown = has(overview, Alert.NO_LEADER);
    boolean isLosing = has(overview, Alert.NOTIFICATIONS_LOST);
    return Stream.concat(
        IntStream.range(0, topics.getPlacesCount())
            .filter(at -> isLosing || !hasLostFew(topics.getPlaces(at)))
            .boxed()
            .flatMap(at -> of(topics, at).stream()),
        connectors.stream()
            .filter(each -> each.getStatus().getSeverity() != Severity.WELL)
            .filter(each ->
                !isDown || !each.getStatus().getState().equals(ConnectorHealth.UNKNOWN.getState()))
            .map(each -> of(each, queues)));
  }

  private static boolean has(GetOverviewResult overview, Alert alert) {
    return overview.getConditionsList().stream().anyMatch(it -> it.getName().equals(alert.text()));
  }

  /** A wide topic is rarely without a refused recipient, so it is listed only beside the alert. */
  private static boolean hasLostFew(Place place) {
    return place.getKind() == Place.Kind.TOPIC && place.getSeverity() == Severity.LOOK;
  }

  private static void nameSchedules(
      GetOverviewResult.Builder result, List<ResourceSummary> connectors) {
    for (Condition.Builder alert : result.getConditionsBuilderList()) {
      connectors.stream()
          .filter(each -> each.getArn().equals(alert.getResourceArn()))
          .forEach(each -> alert.setSentence(new ConnectorProblem(each).sentence(alert.build())));
    }
  }

  /** Marks the conditions that the problem stands for, and gives it the most urgent of them. */
  private static Problem withAlerts(Problem problem, GetOverviewResult.Builder result) {
    Problem merged = problem;
    for (Condition.Builder alert : result.getConditionsBuilderList().reversed()) {
      if (isAbout(alert.build(), problem.place())) {
        alert.setRepeatedCause(true);
        Place.Builder place =
            problem.place().toBuilder().setAlert(alert.getName()).setAdvice(alert.getAdvice());
        merged =
            place.getKind() == Place.Kind.CONNECTOR && Alert.isLoss(alert.build())
                ? new Problem(
                    place.setNote(joined(place.getNote(), alert.getSentence())).build(),
                    Urgency.of(alert.build()),
                    alert.getSentence())
                : new Problem(place.build(), problem.rank(), problem.headline());
      }
    }
    return merged;
  }

  private static boolean isAbout(Condition alert, Place place) {
    if (place.getKind() != Place.Kind.CONNECTOR) {
      return alert.getName().equals(place.getAlert());
    }
    return alert.getResourceArn().isEmpty()
        ? alert.getName().endsWith("Failing")
            && alert.getAbout().endsWith(place.getNoun() + " " + place.getName())
        : alert.getResourceArn().equals(place.getArn())
            && (Alert.isLoss(alert) || alert.getName().equals(Urgency.CONNECTOR_FAILING));
  }

  private static void headline(GetOverviewResult.Builder result, Problem first) {
    result.getConditionsList().stream()
        .filter(each -> !each.getRepeatedCause() && Urgency.of(each) < first.rank())
        .findFirst()
        .ifPresentOrElse(
            alert -> result.setCause(alert.getName()).setSentence(alert.getSentence()),
            () ->
                result
                    .setCause(first.place().getAlert())
                    .setSentence(first.headline())
                    .setAboutFirstProblem(true));
  }

  /** One sentence about a queue's most urgent problem. */
  static String headline(QueueFigures queue) {
    String account = queue.getAccountName().isEmpty() ? queue.getAccount() : queue.getAccountName();
    return (account.isEmpty() ? "" : "In the account " + account + ", ")
        + (queue.getName() + " " + firstReason(queue).getText() + ".");
  }

  private static CareReason firstReason(QueueFigures queue) {
    return queue.getReasonsList().stream().findFirst().orElse(CareReason.getDefaultInstance());
  }

  private static Problem of(QueueFigures queue) {
    CareReason first = firstReason(queue);
    Place.Builder place =
        Place.newBuilder()
            .setName(queue.getName())
            .setAccount(queue.getAccount())
            .setAccountName(queue.getAccountName())
            .setSeverity(queue.getSeverity())
            .setAlert(first.getAlert())
            .setAdvice(first.getAdvice())
            .setNote(
                queue.getReasonsList().stream()
                    .map(CareReason::getText)
                    .collect(Collectors.joining("; ")));
    return new Problem(
        (queue.getUnknown() ? place : place.setCount(queue.getVisible())).build(),
        Urgency.of(first.getAlert()),
        headline(queue));
  }

  /** If the connector's failure makes its source queue sick, it takes that queue from the list. */
  private static Problem of(ResourceSummary connector, List<QueueFigures> queues) {
    Place.Builder place = ConnectorGraph.place(connector).toBuilder();
    for (QueueFigures queue : List.copyOf(queues)) {
      if (place.getSeverity() == Severity.BAD && isCause(connector, queue)) {
        queues.remove(queue);
        place.setNote(joined(place.getNote(), "Its queue " + of(queue).headline()));
      }
    }
    return Problem.ofDelivery(place.build(), new ConnectorProblem(connector).headline());
  }

  private static boolean isCause(ResourceSummary connector, QueueFigures queue) {
    return queue.getAccount().isEmpty()
        && queue.getReasonsCount() > 0
        && queue.getReasonsList().stream().allMatch(QueueHealthRule::followsFromFailure)
        && connector.getRoutesList().stream()
            .flatMap(route -> Arn.queue(route.getSource()).stream())
            .anyMatch(source -> source.name().equals(queue.getName()));
  }

  private static String joined(String note, String sentence) {
    return note.replaceFirst("\\.? *$", ". ") + sentence;
  }

  private static Problem ofTopic(Place topic) {
    Alert lost = Alert.NOTIFICATIONS_LOST;
    Place place =
        topic.toBuilder().clearCount().setAlert(lost.text()).setAdvice(lost.advice()).build();
    String subject = "The topic " + topic.getName();
    return hasLostFew(topic)
        ? new Problem(place, Urgency.of(""), subject + " has not reached a few of its recipients.")
        : new Problem(
            place, Urgency.of(lost.text()), subject + " has lost notifications in the last hour.");
  }

  /** The overview has the queues that exist, and so the dead-letter queues that they miss. */
  private static Optional<Problem> of(GetTopologyResult topics, int at) {
    Place place = topics.getPlaces(at);
    if (place.getSeverity() == Severity.WELL
        || (place.getKind() == Place.Kind.QUEUE && !place.getGone())) {
      return Optional.empty();
    }
    if (place.getKind() == Place.Kind.TOPIC) {
      return Optional.of(ofTopic(place));
    }
    return topics.getLinksList().stream()
        .filter(link -> link.getTo() == at)
        .map(link -> topics.getPlaces(link.getFrom()))
        .filter(from -> from.getKind() != Place.Kind.QUEUE)
        .findFirst()
        .map(from ->
            place.getGone()
                ? Problem.ofDelivery(
                    place,
                    from.getName()
                        + " sends to the queue "
                        + place.getName()
                        + ", which does not exist.")
                : Problem.ofDelivery(
                    place.toBuilder().setArn(from.getArn()).build(),
                    "A subscription of "
                        + from.getName()
                        + " needs attention: "
                        + place.getNote()
                        + "."));
  }
}
