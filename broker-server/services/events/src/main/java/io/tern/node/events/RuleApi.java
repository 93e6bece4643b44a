package io.tern.node.events;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.RandomIds;
import io.tern.node.service.NodeContext;
import io.tern.node.targets.Members;
import io.tern.node.targets.TargetAccess;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.buses.StoredRule;
import io.tern.proto.buses.StoredTarget;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.events.DeleteRuleRequest;
import io.tern.proto.events.DescribeRuleRequest;
import io.tern.proto.events.DescribeRuleResult;
import io.tern.proto.events.DisableRuleRequest;
import io.tern.proto.events.EmptyResult;
import io.tern.proto.events.EnableRuleRequest;
import io.tern.proto.events.ListRuleNamesByTargetRequest;
import io.tern.proto.events.ListRuleNamesByTargetResult;
import io.tern.proto.events.ListRulesRequest;
import io.tern.proto.events.ListRulesResult;
import io.tern.proto.events.ListTargetsByRuleRequest;
import io.tern.proto.events.ListTargetsByRuleResult;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.PutRuleResult;
import io.tern.proto.events.PutTargetsRequest;
import io.tern.proto.events.PutTargetsResult;
import io.tern.proto.events.RemoveTargetsRequest;
import io.tern.proto.events.RemoveTargetsResult;
import io.tern.proto.events.RetryPolicy;
import io.tern.proto.events.Rule;
import io.tern.proto.events.Target;
import io.tern.proto.timers.Route;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import io.tern.support.rpc.SameFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The operations on rules and their targets. */
record RuleApi(NodeContext node, Buses buses, Rules rules, RequestAuthorizer authorizer) {
  void addTo(OperationHandlers table) {
    table.add(
        "PutRule",
        PutRuleRequest.class,
        (caller, request) ->
            caller
                .bringHome(
                    CompletableFuture.runAsync(
                        () -> check(caller, request), Thread::startVirtualThread))
                .thenCompose(_ -> new TargetChanges(request).admit(authorizer, caller))
                .thenCompose(_ -> put(caller, request)));
    table.add("DeleteRule", DeleteRuleRequest.class, this::delete);
    table.add(
        "DescribeRule",
        DescribeRuleRequest.class,
        (caller, request) -> current(caller, request).thenApply(EventRule::settings));
    table.add(
        "EnableRule",
        EnableRuleRequest.class,
        (caller, request) -> setState(caller, request, "ENABLED"));
    table.add(
        "DisableRule",
        DisableRuleRequest.class,
        (caller, request) -> setState(caller, request, "DISABLED"));
    table.add("ListRules", ListRulesRequest.class, this::list);
    table.add("ListRuleNamesByTarget", ListRuleNamesByTargetRequest.class, this::listByTarget);
    table.add("PutTargets", PutTargetsRequest.class, this::putTargets);
    table.add("RemoveTargets", RemoveTargetsRequest.class, this::removeTargets);
    table.add("ListTargetsByRule", ListTargetsByRuleRequest.class, this::listTargets);
  }

  private static void check(Caller caller, PutRuleRequest request) {
    if (!request.getScheduleExpression().isEmpty()) {
      if (!BusName.of(caller, request.getEventBusName()).isDefault()) {
        throw Replies.invalid("ScheduleExpression is supported only on the default event bus.");
      }
      var _ = EventRule.parseSchedule(request.getScheduleExpression());
    } else if (request.getEventPattern().isEmpty()) {
      throw Replies.invalid("Parameter(s) EventPattern or ScheduleExpression must be specified.");
    }
    if (!request.getEventPattern().isEmpty()) {
      var _ = EventRule.parsePattern(request.getEventPattern());
    }
  }

  private CompletableFuture<PutRuleResult> put(Caller caller, PutRuleRequest request) {
    RuleName name = RuleName.of(caller, request);
    DescribeRuleResult settings =
        SameFields.copy(request, DescribeRuleResult.newBuilder().setState("ENABLED"))
            .setArn(name.arn())
            .setEventBusName(name.bus().name())
            .setCreatedBy(caller.account())
            .build();
    long nowMillis = node.clock().wallMillis();
    StoredRule created =
        StoredRule.newBuilder()
            .setId(RandomIds.next().getMostSignificantBits())
            .setSettings(settings)
            .setSinceMillis(nowMillis)
            .putAllTags(BusApi.TAGS.after(Map.of(), request))
            .build();
    return rules
        .decide(
            caller,
            () -> {
              var _ = buses.require(name.bus());
              if (request.hasRoleArn()) {
                var _ =
                    node.connectors()
                        .grant(
                            caller,
                            request,
                            new ConnectorNeeds(
                                name.arn(),
                                ConnectorGrant.getDefaultInstance(),
                                List.of(request.getRoleArn()),
                                List.of()),
                            ErrorCode.INVALID_PARAMETER_VALUE);
              }
              return rules
                  .stored(name.key())
                  .map(old ->
                      rules.update(
                          old,
                          RuleRedrive.withFormerArns(
                              old.definition(),
                              changed(caller, request, old.definition(), settings))))
                  .orElseGet(() ->
                      rules.creation(
                          name.key(),
                          withTargets(caller, request, new EventRule(created, List::of))));
            })
        .thenApply(_ -> PutRuleResult.newBuilder().setRuleArn(name.arn()).build());
  }

  /** When the role of a rule is replaced, the targets without one of their own follow. */
  private EventRule changed(
      Caller caller, PutRuleRequest request, EventRule old, DescribeRuleResult settings) {
    EventRule rule = withTargets(caller, request, old.with(settings, node.clock().wallMillis()));
    String oldRole = old.settings().getRoleArn();
    if (oldRole.isEmpty() || !request.hasRoleArn() || oldRole.equals(request.getRoleArn())) {
      return rule;
    }
    List<RuleTarget> targets =
        rule.targets().stream()
            .map(each ->
                each.settings().hasRoleArn()
                    ? each
                    : checked(caller, request, rule, each.settings()))
            .toList();
    return new EventRule(rule.stored(), () -> targets);
  }

  private EventRule withTargets(Caller caller, PutRuleRequest request, EventRule rule) {
    TargetChanges changes = new TargetChanges(request);
    return withAdded(caller, changes.additions(), without(changes.removals(), rule));
  }

  private CompletableFuture<EmptyResult> delete(Caller caller, DeleteRuleRequest request) {
    RuleName name = RuleName.of(caller, request);
    return rules.decide(
        caller,
        () -> {
          var current = rules.stored(name.key());
          if (current.isEmpty()) {
            var _ = buses.require(name.bus());
          } else if (!current.get().definition().targets().isEmpty()) {
            throw Replies.invalid("Rule can't be deleted since it has targets.");
          }
          return new Edit<>(
              current.map(rule -> rules.removal(rule).command()).orElse(null),
              EmptyResult.getDefaultInstance());
        });
  }

  private CompletableFuture<EventRule> current(Caller caller, Message request) {
    return rules
        .upToDate(caller.home())
        .thenApply(_ -> rules.require(RuleName.of(caller, request)).definition());
  }

  private CompletableFuture<EmptyResult> setState(Caller caller, Message request, String state) {
    return rules.change(
        caller,
        RuleName.of(caller, request),
        rule ->
            rule.with(
                rule.settings().toBuilder().setState(state).build(), node.clock().wallMillis()));
  }

  /** The permission to list is for the caller's account, so the bus must be there. */
  CompletableFuture<Stream<EventRule>> ofBus(Caller caller, String name) {
    BusName bus = BusName.of(caller, name);
    if (!bus.equals(BusName.of(caller, bus.name()))) {
      throw Replies.invalid("Rules can be listed only in the account and region of the request.");
    }
    return rules
        .upToDate(caller.home())
        .thenApply(_ -> buses.require(bus))
        .thenApply(_ -> rules.of(bus).stream());
  }

  private CompletableFuture<ListRulesResult> list(Caller caller, ListRulesRequest request) {
    return ofBus(caller, request.getEventBusName())
        .thenApply(all -> {
          ListRulesResult.Builder result = ListRulesResult.newBuilder();
          Members.page(
                  all,
                  rule -> rule.name().name(),
                  request,
                  request.getLimit(),
                  result::setNextToken)
              .forEach(
                  rule -> result.addRules(SameFields.copy(rule.settings(), Rule.newBuilder())));
          return result.build();
        });
  }

  private CompletableFuture<ListRuleNamesByTargetResult> listByTarget(
      Caller caller, ListRuleNamesByTargetRequest request) {
    return ofBus(caller, request.getEventBusName())
        .thenApply(all -> {
          var result = ListRuleNamesByTargetResult.newBuilder();
          Stream<String> names =
              all.filter(rule ->
                      rule.targets().stream()
                          .anyMatch(
                              each -> each.settings().getArn().equals(request.getTargetArn())))
                  .map(EventRule::displayName);
          return result
              .addAllRuleNames(
                  Members.page(
                      names, name -> name, request, request.getLimit(), result::setNextToken))
              .build();
        });
  }

  private CompletableFuture<PutTargetsResult> putTargets(Caller caller, PutTargetsRequest request) {
    return rules
        .change(
            caller,
            RuleName.of(caller, request),
            rule -> RuleRedrive.withFormerArns(rule, withAdded(caller, request, rule)))
        .thenApply(_ -> PutTargetsResult.newBuilder().setFailedEntryCount(0).build());
  }

  private EventRule withAdded(Caller caller, PutTargetsRequest request, EventRule rule) {
    Map<String, RuleTarget> byId = new LinkedHashMap<>();
    rule.targets().forEach(each -> byId.put(each.settings().getId(), each));
    for (Target target : request.getTargetsList()) {
      byId.put(target.getId(), checked(caller, request, rule, target));
      if (byId.size() > EventsLimits.TARGETS) {
        throw new TernException(EventsError.LIMIT);
      }
    }
    return new EventRule(rule.stored(), () -> List.copyOf(byId.values()));
  }

  private RuleTarget checked(Caller caller, Message request, EventRule rule, Target target) {
    StoredTarget.Builder stored = StoredTarget.newBuilder().setSettings(target);
    new RuleTarget(stored.build()).check();
    if (target.getArn().equals(rule.name().bus().arn())) {
      throw Replies.invalid("Source EventBus and Target EventBus must not be the same.");
    }
    RetryPolicy retries =
        RetryPolicy.newBuilder()
            .setMaximumRetryAttempts(TimerLimits.RETRIES)
            .setMaximumEventAgeInSeconds(TimerLimits.AGE_SECONDS)
            .mergeFrom(target.getRetryPolicy())
            .build();
    Route.Builder route =
        Route.newBuilder()
            .setSourceArn(rule.arn())
            .setKey(target.getSqsParameters().getMessageGroupId())
            .setMaxRetries(retries.getMaximumRetryAttempts())
            .setMaxAgeSeconds(retries.getMaximumEventAgeInSeconds());
    route
        .getTargetBuilder()
        .setArn(target.getArn())
        .setRoleArn(target.hasRoleArn() ? target.getRoleArn() : rule.settings().getRoleArn());
    if (target.getDeadLetterConfig().hasArn()) {
      route.getDeadLettersBuilder().setArn(target.getDeadLetterConfig().getArn());
    }
    return new RuleTarget(
        stored
            .setRoute(
                new TargetAccess(node)
                    .grant(caller, authorizer, request, route, ErrorCode.INVALID_PARAMETER_VALUE))
            .build());
  }

  private CompletableFuture<RemoveTargetsResult> removeTargets(
      Caller caller, RemoveTargetsRequest request) {
    return rules
        .change(caller, RuleName.of(caller, request), rule -> without(request, rule))
        .thenApply(_ -> RemoveTargetsResult.newBuilder().setFailedEntryCount(0).build());
  }

  private static EventRule without(RemoveTargetsRequest request, EventRule rule) {
    return new EventRule(
        rule.stored(),
        () ->
            rule.targets().stream()
                .filter(each -> !request.getIdsList().contains(each.settings().getId()))
                .toList());
  }

  /** In the order of their creation. */
  private CompletableFuture<ListTargetsByRuleResult> listTargets(
      Caller caller, ListTargetsByRuleRequest request) {
    return current(caller, request)
        .thenApply(EventRule::targets)
        .thenApply(all -> {
          ListTargetsByRuleResult.Builder result = ListTargetsByRuleResult.newBuilder();
          Members.page(
                  all.stream(),
                  each -> Integer.toString(all.indexOf(each)),
                  request,
                  request.getLimit(),
                  result::setNextToken)
              .forEach(each -> result.addTargets(each.settings()));
          return result.build();
        });
  }
}
