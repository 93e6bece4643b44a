package io.tern.node.stats;

import io.tern.node.outbound.ConnectorHealth;
import io.tern.node.outbound.WebAddress;
import io.tern.node.service.BackgroundWork;
import io.tern.proto.console.Condition;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.DeliveryFailure;
import io.tern.proto.console.ResourceSummary;
import io.tern.proto.console.Severity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says what is wrong with a connector, in the words of its service. */
record ConnectorProblem(ResourceSummary connector) {
  /** It has no reason, because the console may have to hide that. */
  String headline() {
    String name = WebAddress.withoutPath(connector.getName());
    return schedules(failure -> !failure.getResolved())
        .map(which ->
            "The "
                + which
                + " of the group "
                + name
                + (which.startsWith("schedules") ? " are" : " is")
                + " failing.")
        .orElse("The " + connector.getNoun() + " " + name + " " + state() + ".");
  }

  /** Follows the name in a list. */
  String note() {
    ConnectorStatus status = connector.getStatus();
    if (!status.getState().equals(ConnectorHealth.FAILING)) {
      return connector.getNoun()
          + " "
          + state()
          + (status.getReason().isEmpty() ? "" : ": " + status.getReason());
    }
    String subject =
        status.getFailuresList().stream()
            .limit(1)
            .filter(each ->
                each.getDueMillis() != 0 && each.getFailedMillis() == status.getLastErrorMillis())
            .map(each -> "schedule " + each.getSender())
            .findFirst()
            .orElse(connector.getNoun() + onlyTarget());
    return subject + " is failing. " + status.getLastError();
  }

  /** Names the schedules in an alert that is about their group. */
  String sentence(Condition alert) {
    if (Alert.isLoss(alert)) {
      return alert.getSentence()
          + schedules(each -> each.getOutcome() == DeliveryFailure.Outcome.DISCARDED)
              .map(which -> " See the " + which + ".")
              .orElse("");
    }
    return schedules(each -> !each.getResolved()).isPresent() ? headline() : alert.getSentence();
  }

  private Optional<String> schedules(Predicate<DeliveryFailure> wanted) {
    List<String> names =
        connector.getStatus().getFailuresList().stream()
            .filter(each -> each.getDueMillis() != 0 && !each.getSender().isEmpty())
            .filter(wanted)
            .map(DeliveryFailure::getSender)
            .distinct()
            .toList();
    return switch (names.size()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of("schedule " + names.getFirst());
      case 2 -> Optional.of("schedules " + String.join(" and ", names));
      default -> Optional.of("schedules " + names.getFirst() + ", " + names.get(1) + " and others");
    };
  }

  private String onlyTarget() {
    String target =
        connector.getTargetsCount() == 1 ? BackgroundWork.shortName(connector.getTargets(0)) : "";
    return connector.getName().endsWith(target) || connector.getStatus().getFailuresCount() > 0
        ? ""
        : " to " + target;
  }

  /** An alarm has a state of its own while it cannot work. */
  private String state() {
    ConnectorStatus status = connector.getStatus();
    boolean isBroken =
        !status.getReason().isEmpty() && status.getLastError().startsWith(status.getReason());
    if (isBroken || status.getState().equals(ConnectorHealth.FAILING)) {
      return status.getSeverity() == Severity.BAD ? "is failing" : "is not working as configured";
    }
    return "is in the state " + status.getState();
  }
}
