package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.topics.ExpectedDelivery;
import io.tern.proto.console.FilterVerdict;
import io.tern.proto.console.TestPublishRequest;
import io.tern.proto.console.TestPublishResult;
import io.tern.proto.content.ContentAttribute;
import io.tern.proto.content.TopicMessage;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.filter.FilterDescription;
import io.tern.topics.filter.FilterPolicy;
import io.tern.topics.filter.FilterReasons;
import io.tern.topics.filter.FilterScope;
import io.tern.topics.filter.TopicFilter;
import io.tern.topics.policy.ArnChecks;
import io.tern.topics.policy.AttributeCall;
import io.tern.topics.policy.MessageAttributeChecks;
import io.tern.topics.policy.PublishChecks;
import io.tern.topics.policy.TopicAttributeChecks;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** TestPublish: the matcher of Publish decides who would get a message, and nothing is stored. */
record TestPublishApi(
    TopicConsoleApi.Ports ports, TopicDirectory directory, Function<Caller, VisibleTopics> sights) {

  /** For a filter that changed between verdict and reason, or used up a message's steps. */
  private static final String NO_MATCH = "its filter does not match";

  void addTo(OperationHandlers table) {
    table.add("TestPublish", TestPublishRequest.class, this::testPublish);
  }

  private CompletableFuture<TestPublishResult> testPublish(
      Caller caller, TestPublishRequest request) {
    TopicName name =
        SnsErrors.good(ArnChecks.topic("TopicArn", request.getTopicArn(), caller.region()));
    return caller.bringHome(
        directory
            .freshTopic(caller, name)
            .thenApplyAsync(
                topic -> {
                  TopicMessage message = message(caller, topic, request);
                  return request.getFilterPolicy().isEmpty()
                      ? ofTopic(sights.apply(caller), topic, message)
                      : ofPolicy(request, message);
                },
                ports.pool()));
  }

  /** Checked as Publish does it, but the text may be empty: most filters do not look at it. */
  private TopicMessage message(Caller caller, TopicDefinition topic, TestPublishRequest request) {
    SnsErrors.check(MessageAttributeChecks.types(request.getMessageAttributesMap(), ""));
    List<ContentAttribute> attributes =
        SnsErrors.good(MessageAttributeChecks.check(request.getMessageAttributesMap()));
    String text = request.getMessage();
    SnsErrors.check(
        PublishChecks.size(
            text, attributes, TopicAttributeChecks.messageBytes(topic.attributes())));
    return new OutgoingPublish(ports.clock(), ports.mirror().keyring())
        .message(caller, topic, new OutgoingPublish.Parts(text, "", false, attributes, "", null))
        .build();
  }

  private static TestPublishResult ofPolicy(TestPublishRequest request, TopicMessage message) {
    String scope = request.getFilterPolicyScope();
    if (!scope.isEmpty() && FilterScope.of(scope).isEmpty()) {
      throw SnsErrors.invalid("FilterPolicyScope: must be MessageAttributes or MessageBody");
    }
    Map<String, String> attributes =
        Map.of(
            SubscriptionAttributes.FILTER_POLICY,
            request.getFilterPolicy(),
            SubscriptionAttributes.FILTER_POLICY_SCOPE,
            scope);
    FilterPolicy policy = FilterChecks.parse(AttributeCall.SET, attributes).orElseThrow();
    TopicFilter filter = TopicFilter.of(Map.of(0L, policy));
    boolean gets =
        !filter.matchAttributes(message.getAttributesList()).subscriptions().isEmpty()
            || !filter.matchBody(message.getMessage()).subscriptions().isEmpty();
    return TestPublishResult.newBuilder()
        .setSubscriptions(1)
        .setMatching(gets ? 1 : 0)
        .addVerdicts(
            FilterVerdict.newBuilder()
                .setGets(gets)
                .setFilter(FilterDescription.of(policy))
                .setWhy(
                    gets ? "" : reasons(List.of(policy), message).whyNot(policy).orElse(NO_MATCH)))
        .build();
  }

  private TestPublishResult ofTopic(
      VisibleTopics sight, TopicDefinition topic, TopicMessage message) {
    List<SubscriptionDefinition> all = ListViews.rows(directory.subscriptions(topic));
    Map<SubscriptionId, ExpectedDelivery> passed =
        ports.matcher().prospects(topic.topic(), message);
    Map<SubscriptionId, FilterPolicy> refusing = new HashMap<>();
    for (SubscriptionDefinition each :
        all.subList(0, Math.min(all.size(), TopologyLimits.VERDICTS))) {
      if (!passed.containsKey(each.subscription())) {
        StoredFilters.policy(each).ifPresent(policy -> refusing.put(each.subscription(), policy));
      }
    }
    FilterReasons reasons = reasons(refusing.values(), message);
    TestPublishResult.Builder result =
        TestPublishResult.newBuilder()
            .setSubscriptions(all.stream().mapToInt(ListViews::count).sum());
    for (SubscriptionDefinition each : all) {
      ExpectedDelivery prospect = passed.get(each.subscription());
      String why;
      if (prospect != null) {
        why = obstacle(sight, each, prospect);
      } else if (each.state() == SubscriptionState.PENDING) {
        why = "it is pending confirmation";
      } else {
        FilterPolicy policy = refusing.get(each.subscription());
        why = policy == null ? NO_MATCH : reasons.whyNot(policy).orElse(NO_MATCH);
      }
      result.setMatching(result.getMatching() + (why.isEmpty() ? ListViews.count(each) : 0));
      if (result.getVerdictsCount() < TopologyLimits.VERDICTS) {
        result
            .addVerdictsBuilder()
            .setSubscriptionArn(sight.arn(topic, each))
            .setProtocol(each.protocol())
            .setEndpoint(ListViews.name(each))
            .setSubscribers(SubscriberLists.size(each))
            .setFilter(sight.filter(topic, each))
            .setGets(why.isEmpty())
            .setWhy(why);
      }
    }
    return result.build();
  }

  /** Empty for none. For a queue that the caller may know nothing of, the filter alone decides. */
  private String obstacle(
      VisibleTopics sight, SubscriptionDefinition to, ExpectedDelivery prospect) {
    return switch (prospect) {
      case TAKEN -> "";
      case QUEUE_GONE ->
          SubscribedQueues.of(ports.mirror(), to.endpoint()).filter(sight::isGone).isPresent()
              ? "the queue does not exist"
              : "";
      case FORBIDDEN -> reads(sight, to) ? "the queue's policy does not let the topic send" : "";
      case TOO_LARGE -> reads(sight, to) ? "it exceeds the queue's MaximumMessageSize" : "";
    };
  }

  private boolean reads(VisibleTopics sight, SubscriptionDefinition to) {
    return SubscribedQueues.of(ports.mirror(), to.endpoint())
        .flatMap(ports.mirror()::find)
        .filter(sight::reads)
        .isPresent();
  }

  private static FilterReasons reasons(Collection<FilterPolicy> policies, TopicMessage message) {
    return new FilterReasons(policies, message.getAttributesList(), message.getMessage());
  }
}
