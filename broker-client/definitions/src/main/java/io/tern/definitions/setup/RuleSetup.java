package io.tern.definitions.setup;

import io.tern.proto.events.DescribeRuleRequest;
import io.tern.proto.events.DescribeRuleResult;
import io.tern.proto.events.ListRulesRequest;
import io.tern.proto.events.ListRulesResult;
import io.tern.proto.events.ListTargetsByRuleRequest;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.PutTargetsRequest;
import io.tern.proto.events.RemoveTargetsRequest;
import io.tern.proto.events.Rule;
import io.tern.proto.events.Target;
import io.tern.support.rpc.Failures;
import io.tern.support.rpc.SameFields;
import io.tern.support.rpc.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A rule with exactly these targets, which may have {@link ShortArns}. */
public record RuleSetup(PutRuleRequest rule, List<Target> targets, Map<String, String> tags)
    implements Setup {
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
    String state = found.map(old -> old.rule().getState()).orElse("ENABLED");
    PutRuleRequest settings =
        ShortArns.changed(
            PutRuleRequest.newBuilder().setState(state).mergeFrom(rule).build(), arns::expanded);
    List<Target> wanted =
        targets.stream().map(each -> ShortArns.changed(each, arns::expanded)).toList();
    boolean differs =
        found
            .filter(old ->
                old.rule().equals(settings) && Set.copyOf(old.targets()).equals(Set.copyOf(wanted)))
            .isEmpty();
    if (differs && !dryRun) {
      session.events().putRule(settings);
      found.ifPresent(old -> old.removeTargetsExcept(session, wanted));
      if (!wanted.isEmpty()) {
        session
            .events()
            .putTargets(
                PutTargetsRequest.newBuilder()
                    .setEventBusName(rule.getEventBusName())
                    .setRule(rule.getName())
                    .addAllTargets(wanted)
                    .build());
      }
    }
    boolean isTagged =
        (found.isPresent() || !dryRun) && BusSetup.tag(session, arn(arns), tags, dryRun);
    return found.isEmpty() ? Found.NOTHING : Found.differing(differs || isTagged);
  }

  /** Removes its targets from the cluster, but for those with the IDs of these. */
  public void removeTargetsExcept(Session session, List<Target> kept) {
    List<String> ids =
        targets.stream()
            .map(Target::getId)
            .filter(id -> kept.stream().noneMatch(each -> each.getId().equals(id)))
            .toList();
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
