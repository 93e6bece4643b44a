package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Pauses;
import io.tern.node.sns.TopologyWalk.Found;
import io.tern.proto.console.GetTopologyRequest;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.Severity;
import io.tern.proto.console.SubscriptionFigures;
import io.tern.proto.console.TopicFigures;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.Limits;
import io.tern.state.limits.TopologyLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** GetTopology: what {@link TopologyWalk} finds, with the figures of each place. */
record TopologyApi(
    TopicConsoleApi.Ports ports, TopicDirectory directory, Function<Caller, VisibleTopics> sights) {

  void addTo(OperationHandlers table) {
    table.add("GetTopology", GetTopologyRequest.class, this::getTopology);
  }

  private CompletableFuture<GetTopologyResult> getTopology(
      Caller caller, GetTopologyRequest request) {
    TextChecks.check(request);
    if (request.getHops() < 0 || request.getHops() > TopologyLimits.HOPS) {
      throw SnsErrors.invalid("Hops Reason: must be at most " + TopologyLimits.HOPS);
    }
    return caller.bringHome(
        ports.nearlyUpToDate().thenComposeAsync(_ -> answer(caller, request), ports.pool()));
  }

  private Found find(Caller caller, VisibleTopics sight, GetTopologyRequest request) {
    TopologyWalk walk = new TopologyWalk(ports.mirror(), caller, sight);
    if (request.getAround().isEmpty()) {
      int most = sight.listsTopics() ? TopologyLimits.PLACES + 1 : TopologyLimits.LOOKED_AT;
      return walk.everything(directory.topics(caller, "", most));
    }
    int hops = request.getHops() == 0 ? TopologyLimits.USUAL_HOPS : request.getHops();
    Optional<QueueName> queue = Arn.queue(request.getAround()).filter(sight::isOwn);
    if (queue.isPresent()) {
      return walk.around(queue.get(), hops);
    }
    TopicName topic =
        Arn.topic(request.getAround())
            .filter(sight::isOwn)
            .orElseThrow(() ->
                SnsErrors.invalid("Around Reason: must be the ARN of a topic or queue of yours"));
    return ports
        .mirror()
        .topic(topic)
        .map(definition -> walk.around(definition, hops))
        .filter(found -> !found.stops().isEmpty())
        .orElseThrow(SnsErrors::topicMissing);
  }

  private CompletableFuture<GetTopologyResult> answer(Caller caller, GetTopologyRequest request) {
    VisibleTopics sight = sights.apply(caller);
    Found found = find(caller, sight, request);
    List<QueueDefinition> queues = new ArrayList<>();
    for (TopologyWalk.Stop stop : found.stops()) {
      if (stop instanceof TopologyWalk.QueueStop(QueueName name)) {
        ports.mirror().find(name).ifPresent(queues::add);
      }
    }
    return HomeStats.ask(ports, found.topics().values(), found.endpoints().values(), "")
        .thenCombineAsync(
            ports.queues().of(caller, queues),
            (readings, counts) -> new Drawing(caller, sight, found, readings, counts).result(),
            ports.pool());
  }

  /** All that is known of the places of one answer. */
  private record Drawing(
      Caller caller,
      VisibleTopics sight,
      Found found,
      HomeStats readings,
      Map<QueueName, QueueFigures> counts) {

    GetTopologyResult result() {
      GetTopologyResult.Builder result = GetTopologyResult.newBuilder();
      for (TopologyWalk.Stop stop : found.stops()) {
        result.addPlaces(
            switch (stop) {
              case TopologyWalk.TopicStop(TopicId id) -> topic(id);
              case TopologyWalk.QueueStop(QueueName name) -> queue(name);
              case TopologyWalk.EndpointStop(SubscriptionId id) -> endpoint(id);
            });
      }
      return result.addAllLinks(found.links()).setCut(found.cut()).build();
    }

    private TopicDefinition definition(TopicId id) {
      return Objects.requireNonNull(found.topics().get(id));
    }

    private Place.Builder topic(TopicId id) {
      TopicFigures figures = sight.figures(definition(id), readings);
      Place.Builder place =
          Place.newBuilder()
              .setKind(Place.Kind.TOPIC)
              .setArn(figures.getArn())
              .setName(figures.getName());
      if (figures.getLost() > 0) {
        String note = String.format(Locale.ROOT, "%,d lost in the last hour", figures.getLost());
        place.setSeverity(figures.getLostFew() ? Severity.LOOK : Severity.BAD).setNote(note);
      }
      return figures.getUnknown() ? place : place.setCount(figures.getPublished());
    }

    private Place.Builder queue(QueueName name) {
      Place.Builder place =
          Place.newBuilder().setArn(Arn.of(caller.region(), name)).setName(name.name());
      if (sight.isGone(name)) {
        return place.setGone(true).setSeverity(Severity.BAD).setNote("the queue does not exist");
      }
      QueueFigures figures = counts.get(name);
      if (figures == null || figures.getUnknown()) {
        return place;
      }
      return place
          .setCount(figures.getVisible())
          .setSeverity(figures.getSeverity())
          .setNote(figures.getReasonsCount() == 0 ? "" : figures.getReasons(0).getText());
    }

    private Place.Builder endpoint(SubscriptionId id) {
      SubscriptionDefinition subscription = Objects.requireNonNull(found.endpoints().get(id));
      SubscriptionFigures figures =
          sight.figures(definition(subscription.topic()), subscription, readings);
      Place.Builder place =
          Place.newBuilder()
              .setKind(Place.Kind.ENDPOINT)
              .setArn(figures.getArn())
              .setName(figures.getEndpoint());
      if (figures.getUnconfirmed()) {
        return place.setCount(0).setSeverity(Severity.LOOK).setNote("pending confirmation");
      }
      if (figures.hasPause()) {
        place
            .setSeverity(Severity.LOOK)
            .setNote(
                Pauses.words(figures.getPause())
                    + "; a delivery expires after waiting for "
                    + Duration.ofMillis(Limits.DELIVERY_RETENTION_MILLIS).toDays()
                    + " days");
      } else if (figures.getFailing()) {
        place.setSeverity(Severity.LOOK).setNote(figures.getLastFailure());
      }
      return figures.hasWaiting() ? place.setCount(figures.getWaiting()) : place;
    }
  }
}
