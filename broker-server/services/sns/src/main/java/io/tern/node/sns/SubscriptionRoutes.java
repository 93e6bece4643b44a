package io.tern.node.sns;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscriptionMirror;
import io.tern.node.service.Resource;
import io.tern.node.service.Routes;
import io.tern.proto.console.ResourceRoute;
import io.tern.state.Arn;
import io.tern.state.Attributed;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The subscriptions of topics as routes. */
record SubscriptionRoutes(CatalogueMirror mirror, StoredFilters filters)
    implements Routes<Resource.WithTraffic> {
  /** One route, unless the members of a subscriber list have several dead-letter queues. */
  static List<ResourceRoute> of(
      TopicDefinition topic, SubscriptionDefinition subscription, String filter) {
    ResourceRoute.Builder route =
        Routes.between(Arn.of(topic.name()), ListViews.name(subscription)).setCondition(filter);
    List<ResourceRoute> routes =
        SubscriptionMirror.deadLetterQueues(subscription)
            .map(queue ->
                route.clone().setDeadLetterQueue(Arn.of(topic.name().region(), queue)).build())
            .toList();
    return routes.isEmpty() ? List.of(route.build()) : routes;
  }

  static Resource.WithTraffic resource(TopicDefinition topic) {
    return new Resource.WithTraffic(
        Arn.of(topic.name()), topic.tags(), Attributed.Source.of(topic.topic()));
  }

  @Override
  public Stream<Entry<Resource.WithTraffic>> to(String arn) {
    return Arn.queue(arn)
        .map(mirror.subscriptions()::feeding)
        .orElseGet(() ->
            mirror.topics().all().stream()
                .flatMap(topic -> mirror.subscriptions().withEndpointLike(topic.topic(), arn)))
        .filter(each -> each.state() != SubscriptionState.DELETED)
        .flatMap(each -> entries(each, filters.words(each)))
        .filter(each -> Routes.leadsTo(each.route(), arn));
  }

  @Override
  public Stream<Entry<Resource.WithTraffic>> withDeadLetters() {
    return mirror.topics().all().stream()
        .flatMap(topic -> mirror.subscriptions().confirmed(topic.topic()).stream())
        .filter(each -> SubscriberLists.redrivePolicies(each).findAny().isPresent())
        .flatMap(each -> entries(each, ""));
  }

  private Stream<Entry<Resource.WithTraffic>> entries(
      SubscriptionDefinition subscription, String filter) {
    return mirror.topic(subscription.topic()).stream()
        .flatMap(topic ->
            of(topic, subscription, filter).stream()
                .map(route -> new Entry<>(resource(topic), route)));
  }

  @Override
  public boolean maySee(
      Resource.WithTraffic topic, String sender, BiPredicate<String, String> allows) {
    return allows.test("sns:GetSubscriptionAttributes", topic.arn());
  }
}
