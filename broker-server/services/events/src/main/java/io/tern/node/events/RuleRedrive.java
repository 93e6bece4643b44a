package io.tern.node.events;

import io.tern.node.api.Replies;
import io.tern.node.targets.DeadLetter;
import io.tern.node.targets.TargetFailure;
import io.tern.node.targets.TargetKind;
import io.tern.proto.buses.StoredTarget;
import io.tern.proto.timers.Delivery;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the current target for a rule's dead letter. */
final class RuleRedrive {

  private RuleRedrive() {}

  /** The changed rule, whose targets remember the ARNs that their IDs had before. */
  static EventRule withFormerArns(EventRule old, EventRule changed) {
    List<RuleTarget> targets =
        changed.targets().stream()
            .map(each ->
                new RuleTarget(
                    each.stored().toBuilder()
                        .clearFormerArns()
                        .addAllFormerArns(formerArns(old, changed, each))
                        .build()))
            .toList();
    return new EventRule(changed.stored(), () -> targets);
  }

  /** A target that only gets another ID inherits nothing, because it has had its own copies. */
  private static List<String> formerArns(EventRule old, EventRule changed, RuleTarget target) {
    String arn = target.settings().getArn();
    return old.targets().stream()
        .filter(each ->
            old.hasTarget(arn)
                ? each.settings().getArn().equals(arn)
                : each.settings().getId().equals(target.settings().getId()))
        .flatMap(each ->
            Stream.concat(
                Stream.of(each.settings().getArn()), each.stored().getFormerArnsList().stream()))
        .filter(former -> !former.equals(arn) && !hasMoved(old, changed, former))
        .distinct()
        .limit(EventsLimits.FORMER_ARNS)
        .toList();
  }

  /** Whether another ID has taken over the ARN, and with it the dead letters. */
  private static boolean hasMoved(EventRule old, EventRule changed, String arn) {
    return !idsOf(old, arn).containsAll(idsOf(changed, arn));
  }

  private static List<String> idsOf(EventRule rule, String arn) {
    return rule.targets().stream()
        .map(RuleTarget::settings)
        .filter(each -> each.getArn().equals(arn))
        .map(each -> each.getId())
        .toList();
  }

  /** Throws the reason if the letter cannot be delivered. */
  static Delivery redelivery(Rules rules, DeadLetter letter) {
    RuleName name =
        RuleName.ofArn(letter.attribute("RULE_ARN")).orElseThrow(DeadLetter::unrecognized);
    EventRule rule =
        rules
            .known(name)
            .orElseThrow(() -> Replies.invalid("its rule " + name.path() + " no longer exists"));
    RuleTarget target = target(rule, letter.targetArn(), letter.origin().getTargetId());
    String error = letter.attribute("ERROR_CODE");
    boolean wasForwarded = error.equals(TargetFailure.SECOND_HOP);
    // Only these errors leave the event as it was. Any other body must not be transformed again.
    boolean isTransformed = !wasForwarded && !error.equals(TargetFailure.INVALID_JSON);
    StoredTarget.Builder settings = target.stored().toBuilder();
    if (isTransformed) {
      settings.getSettingsBuilder().clearInput().clearInputPath().clearInputTransformer();
    }
    Delivery.Builder delivery =
        new RuleTarget(settings.build()).delivery(rule, arrival(letter, wasForwarded)).toBuilder();
    if (delivery.getGivenUp()) {
      throw Replies.invalid(
          "its target still fails: " + delivery.getAttributesOrDefault("ERROR_MESSAGE", ""));
    }
    boolean hasKeyPath =
        TargetKind.STREAM.matches(target.settings().getArn())
            || target.stored().getRoute().getKey().startsWith("$");
    if (isTransformed && hasKeyPath && !target.getsWholeEvent()) {
      letter.key().ifPresent(delivery.getRouteBuilder()::setKey);
    }
    return delivery.build();
  }

  /** IDs are often positions, so they only choose among the targets that have or had the ARN. */
  private static RuleTarget target(EventRule rule, String arn, String id) {
    return Stream.concat(
            rule.targets().stream().filter(each -> each.settings().getArn().equals(arn)),
            rule.targets().stream().filter(each -> each.stored().getFormerArnsList().contains(arn)))
        .max(Comparator.comparing(each -> each.settings().getId().equals(id)))
        .orElseThrow(() ->
            Replies.invalid("its rule " + rule.name().path() + " no longer has the target " + arn));
  }

  private static Arrival arrival(DeadLetter letter, boolean wasForwarded) {
    return new Arrival(
        letter.message().getMessageId(),
        List.of(),
        "",
        "",
        letter.body(),
        Long.parseLong(letter.message().getAttributesOrDefault("SentTimestamp", "0")),
        "",
        wasForwarded);
  }
}
