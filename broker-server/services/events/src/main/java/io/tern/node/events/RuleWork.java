package io.tern.node.events;

import io.tern.node.service.Routes;
import io.tern.node.timers.TimerWork;
import io.tern.node.timers.Timers;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.console.ResourceSummary;
import java.util.ArrayList;
import java.util.List;

/** Rules as connectors. */
record RuleWork(Timers timers, Rules rules) implements TimerWork<EventRule> {
  @Override
  public List<EventRule> all() {
    return rules.all();
  }

  @Override
  public String item() {
    return "event";
  }

  @Override
  public List<ResourceRoute> routes(EventRule rule) {
    String schedule = rule.settings().getScheduleExpression();
    List<ResourceRoute> routes = new ArrayList<>();
    if (!schedule.isEmpty()) {
      routes.addAll(from(schedule, "", rule));
    }
    if (!rule.settings().getEventPattern().isEmpty()) {
      routes.addAll(from(rule.name().bus().arn(), rule.condition(), rule));
    }
    return routes;
  }

  private static List<ResourceRoute> from(String source, String condition, EventRule rule) {
    ResourceRoute.Builder route = Routes.between(source, "").setCondition(condition);
    return rule.targets().isEmpty()
        ? List.of(route.build())
        : rule.targets().stream()
            .map(RuleTarget::settings)
            .map(target ->
                route
                    .setTarget(target.getArn())
                    .setDeadLetterQueue(target.getDeadLetterConfig().getArn())
                    .build())
            .distinct()
            .toList();
  }

  @Override
  public String name(EventRule rule) {
    return rule.name().path();
  }

  @Override
  public void describe(EventRule rule, ResourceSummary.Builder summary) {
    summary.putDetails("State", rule.isEnabled() ? "Enabled" : "Disabled");
  }
}
