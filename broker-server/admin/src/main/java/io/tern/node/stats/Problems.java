package io.tern.node.stats;

import io.tern.proto.console.CareReason;
import io.tern.proto.console.Condition;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.Link;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import io.tern.state.limits.StatsLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The overview's list of what needs attention, and its headline. Lost data comes first. */
final class Problems {
  /** Among problems of equal severity, the first is the most urgent. */
  private enum Harm {
    LOSS,
    DELAY,
    DEAD_LETTERS
  }

  /** The headline names no endpoint, because the console may have to hide it. */
  private record Problem(Place place, Harm harm, String headline) {}

  private static final Comparator<Problem> ORDER =
      Comparator.comparingInt((Problem problem) -> -problem.place().getSeverityValue())
          .thenComparing(Problem::harm);

  private Problems() {}

  static GetOverviewResult.Builder added(
      GetOverviewResult overview, GetTopologyResult topics, List<ResourceSummary> connectors) {
    List<Problem> others =
        Stream.concat(
                IntStream.range(0, topics.getPlacesCount())
                    .boxed()
                    .flatMap(at -> of(topics, at).stream()),
                connectors.stream()
                    .filter(each -> each.getStatus().getSeverity() != Severity.WELL)
                    .map(Problems::of))
            .sorted(ORDER)
            .toList();
    List<Problem> all =
        Stream.concat(
                overview.getCareList().stream().map(Problems::of),
                others.stream().limit(StatsLimits.OVERVIEW_ROWS))
            .sorted(ORDER)
            .toList();
    GetOverviewResult.Builder result =
        overview.toBuilder()
            .addAllProblems(all.stream().map(Problem::place).toList())
            .setProblemsTotal(overview.getCareTotal() + others.size());
    nameSchedules(result, connectors);
    if (!all.isEmpty()) {
      headline(result, all.getFirst());
    }
    return result;
  }

  private static void nameSchedules(
      GetOverviewResult.Builder result, List<ResourceSummary> connectors) {
    for (Condition.Builder alert : result.getConditionsBuilderList()) {
      connectors.stream()
          .filter(each -> each.getArn().equals(alert.getResourceArn()))
          .forEach(each -> alert.setSentence(new ConnectorProblem(each).sentence(alert.build())));
    }
  }

  private static void headline(GetOverviewResult.Builder result, Problem first) {
    int severity = first.place().getSeverityValue();
    result.setSeverityValue(Math.max(severity, result.getSeverityValue()));
    if (result.getConditionsList().stream()
        .anyMatch(each -> Overview.isUrgent(each) && each.getSeverityValue() >= severity)) {
      return;
    }
    Optional<Condition> loss =
        result.getConditionsList().stream()
            .filter(each -> first.harm() != Harm.LOSS && Alert.isLoss(each))
            .findFirst();
    result
        .setSentence(loss.map(Condition::getSentence).orElse(first.headline()))
        .setAboutFirstProblem(loss.isEmpty());
  }

  private static Problem of(QueueFigures queue) {
    CareReason worst =
        queue.getReasonsList().stream().findFirst().orElse(CareReason.getDefaultInstance());
    Place.Builder place =
        Place.newBuilder()
            .setName(queue.getName())
            .setSeverity(queue.getSeverity())
            .setNote(
                queue.getReasonsList().stream()
                    .map(CareReason::getText)
                    .collect(Collectors.joining("; ")));
    Harm harm =
        switch (worst.getRule()) {
          case "retention" ->
              queue.getExpired() > 0 || worst.getSeverity() == Severity.BAD
                  ? Harm.LOSS
                  : Harm.DELAY;
          case "dead-letters" -> Harm.DEAD_LETTERS;
          default -> Harm.DELAY;
        };
    return new Problem(
        (queue.getUnknown() ? place : place.setCount(queue.getVisible())).build(),
        harm,
        queue.getName() + " " + worst.getText() + ".");
  }

  private static Problem of(ResourceSummary connector) {
    return new Problem(
        ConnectorGraph.place(connector), Harm.DELAY, new ConnectorProblem(connector).headline());
  }

  /** The overview has the queues that exist. */
  private static Optional<Problem> of(GetTopologyResult topics, int at) {
    Place place = topics.getPlaces(at);
    if (place.getSeverity() == Severity.WELL
        || (place.getKind() == Place.Kind.QUEUE && !place.getGone())) {
      return Optional.empty();
    }
    if (place.getKind() == Place.Kind.TOPIC) {
      return Optional.of(
          new Problem(
              place.toBuilder().clearCount().build(),
              Harm.LOSS,
              "The topic " + place.getName() + " has lost notifications in the last hour."));
    }
    Place from =
        topics.getPlaces(
            topics.getLinksList().stream()
                .filter(link -> link.getTo() == at)
                .mapToInt(Link::getFrom)
                .findFirst()
                .orElse(at));
    return Optional.of(
        place.getGone()
            ? new Problem(
                place,
                Harm.DELAY,
                from.getName()
                    + " sends to the queue "
                    + place.getName()
                    + ", which does not exist.")
            : new Problem(
                place.toBuilder().setArn(from.getArn()).build(),
                Harm.DELAY,
                "A subscription of "
                    + from.getName()
                    + " needs attention: "
                    + place.getNote()
                    + "."));
  }
}
