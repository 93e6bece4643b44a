package io.tern.definitions.setup;

import io.tern.proto.events.DeleteRuleRequest;
import io.tern.proto.events.DescribeRuleRequest;
import io.tern.proto.events.DescribeRuleResult;
import io.tern.proto.events.ListRulesRequest;
import io.tern.proto.events.ListRulesResult;
import io.tern.proto.events.ListTargetsByRuleRequest;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.RemoveTargetsRequest;
import io.tern.proto.events.Rule;
import io.tern.proto.events.Target;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A rule with exactly these targets, which may have {@link ShortArns}.
 *
 * @param skippedIds of the targets that a template has and Tern cannot use; existing ones stay
 */
public record RuleSetup(
    PutRuleRequest rule,
    List<Target> targets,
    Map<String, String> tags,
    Unlisted unlisted,
    Set<String> skippedIds)
    implements Setup {
  /** These are one setting, so that a file can replace one with the other. */
  private static final List<String> TRIGGER = List.of("EventPattern", "ScheduleExpression");

  /** One that replaces an existing rule. */
  public RuleSetup(PutRuleRequest rule, List<Target> targets, Map<String, String> tags) {
    this(rule, targets, tags, Unlisted.RESET, Set.of());
  }

  /** The names of the rules of all buses. */
  public static List<NestedName> list(Session session) {
    return BusSetup.list(session).stream()
        .flatMap(bus -> list(session, bus.getName()).stream())
        .map(rule -> new NestedName(rule.getEventBusName(), rule.getName()))
        .toList();
  }

  public static List<Rule> list(Session session, String bus) {
    ListRulesRequest.Builder request = ListRulesRequest.newBuilder().setEventBusName(bus);
    return TokenPages.all(
        token ->
            session
                .events()
                .listRules((token.isEmpty() ? request : request.setNextToken(token)).build()),
        ListRulesResult::getNextToken,
        ListRulesResult::getRulesList);
  }

  /** As it is in the cluster, without its tags. */
  public static RuleSetup describe(Session session, NestedName name) {
    DescribeRuleResult rule =
        session
            .events()
            .describeRule(
                DescribeRuleRequest.newBuilder()
                    .setEventBusName(name.parent())
                    .setName(name.name())
                    .build());
    return new RuleSetup(
        SameFields.copy(rule, PutRuleRequest.newBuilder()).build(),
        session
            .events()
            .listTargetsByRule(
                ListTargetsByRuleRequest.newBuilder()
                    .setEventBusName(name.parent())
                    .setRule(name.name())
                    .build())
            .getTargetsList(),
        Map.of());
  }

  public String arn(ShortArns arns) {
    return arns.expanded("bus:").replace("event-bus/", "rule/") + name();
  }

  @Override
  public List<String> parents() {
    return List.of(new Named(Named.Kind.BUS, rule.getEventBusName()).toString());
  }

  @Override
  public Setup only(Selection chosen) {
    PutRuleRequest.Builder settings = chosen.group(rule.toBuilder(), TRIGGER);
    return new RuleSetup(
        chosen.members(settings, List.of("Description", "State", "RoleArn")::contains).build(),
        !targets.isEmpty() && chosen.has("Targets", targets) ? targets : List.of(),
        chosen.entries("tag ", tags),
        unlisted.only(chosen),
        skippedIds);
  }

  @Override
  public Kind kind() {
    return Kind.RULE;
  }

  @Override
  public String name() {
    return new NestedName(rule.getEventBusName(), rule.getName()).toString();
  }

  @Override
  public Found apply(Session session, boolean dryRun) {
    ShortArns arns = ShortArns.of(session);
    Optional<RuleSetup> found =
        Failures.unlessMissing(() -> describe(session, NestedName.of(name())));
    RuleSetup old =
        found.orElseGet(() ->
            new RuleSetup(
                PutRuleRequest.newBuilder().setState("ENABLED").build(), List.of(), Map.of()));
    boolean hasTrigger = rule.hasEventPattern() || rule.hasScheduleExpression();
    PutRuleRequest settings =
        unlisted
            .fill(
                ShortArns.changed(rule, arns::expanded).toBuilder(),
                old.rule,
                member -> !hasTrigger || !TRIGGER.contains(member))
            .build();
    RuleSetup wanted = new RuleSetup(settings, targetsAfter(old.targets, arns), tags);
    Changes changes = new Changes();
    if (found.isEmpty()) {
      if (!dryRun) {
        wanted.replace(session, old);
        Changes.complete(
            () -> {
              BusSetup.addTags(changes, session, arn(arns), tags);
              changes.run();
            },
            () -> delete(session));
      }
      return Found.NOTHING;
    }
    BusSetup.addTags(changes, session, arn(arns), tags);
    if (!old.rule.equals(settings) || !Set.copyOf(old.targets).equals(Set.copyOf(wanted.targets))) {
      changes.addFinal("settings", () -> wanted.replace(session, old));
    }
    return changes.apply(dryRun);
  }

  /** IDs are often positions, so a present target is recognized by its ARN. */
  private List<Target> targetsAfter(List<Target> present, ShortArns arns) {
    if (targets.isEmpty() && unlisted.keeps("Targets")) {
      return present;
    }
    List<Target> wanted = new ArrayList<>();
    for (Target each : targets) {
      Target listed = ShortArns.changed(each, arns::expanded);
      Target same =
          present.stream()
              .filter(old -> old.getArn().equals(listed.getArn()))
              .max(Comparator.comparing(old -> old.getId().equals(listed.getId())))
              .orElse(Target.getDefaultInstance());
      wanted.add(unlisted.fillTarget(listed.toBuilder(), same).build());
    }
    wanted.addAll(
        present.stream()
            .filter(old -> skippedIds.contains(old.getId()) && !hasArn(wanted, old))
            .toList());
    return wanted;
  }

  private static boolean hasArn(List<Target> targets, Target other) {
    return targets.stream().anyMatch(each -> each.getArn().equals(other.getArn()));
  }

  /** Stores the rule and its targets in one step. */
  private void replace(Session session, RuleSetup old) {
    List<String> removed = new ArrayList<>(ids(old.targets));
    removed.removeAll(ids(targets));
    session
        .events()
        .putRule(rule.toBuilder().addAllPutTargets(targets).addAllRemoveTargetIds(removed).build());
  }

  /** Deletes the rule with the targets that it has in the cluster. */
  public static void delete(Session session, NestedName name) {
    RuleSetup present = describe(session, name);
    present.removeTargets(session, present.targets);
    session
        .events()
        .deleteRule(
            DeleteRuleRequest.newBuilder()
                .setEventBusName(name.parent())
                .setName(name.name())
                .build());
  }

  private void delete(Session session) {
    delete(session, NestedName.of(name()));
  }

  private static List<String> ids(List<Target> targets) {
    return targets.stream().map(Target::getId).toList();
  }

  private void removeTargets(Session session, List<Target> removed) {
    List<String> ids = ids(removed);
    if (!ids.isEmpty()) {
      session
          .events()
          .removeTargets(
              RemoveTargetsRequest.newBuilder()
                  .setEventBusName(rule.getEventBusName())
                  .setRule(rule.getName())
                  .addAllIds(ids)
                  .build());
    }
  }
}
