package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.service.Page;
import io.tern.proto.console.ListSubscriptionFiguresRequest;
import io.tern.proto.console.ListSubscriptionFiguresResult;
import io.tern.proto.console.ListTopicFiguresRequest;
import io.tern.proto.console.ListTopicFiguresResult;
import io.tern.proto.peer.TopicReading;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.Limits;
import io.tern.topics.policy.ArnChecks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** ListTopicFigures and ListSubscriptionFigures: a page of the mirror, and what its homes say. */
record TopicStatsApi(
    TopicConsoleApi.Ports ports, TopicDirectory directory, Function<Caller, VisibleTopics> sights) {

  void addTo(OperationHandlers table) {
    table.add("ListTopicFigures", ListTopicFiguresRequest.class, this::listTopics);
    table.add(
        "ListSubscriptionFigures", ListSubscriptionFiguresRequest.class, this::listSubscriptions);
  }

  private CompletableFuture<ListTopicFiguresResult> listTopics(
      Caller caller, ListTopicFiguresRequest request) {
    TextChecks.check(request);
    return caller.bringHome(
        ports.nearlyUpToDate().thenComposeAsync(_ -> topics(caller, request), ports.pool()));
  }

  private CompletableFuture<ListTopicFiguresResult> topics(
      Caller caller, ListTopicFiguresRequest request) {
    Page<TopicDefinition> page =
        Page.search(
            directory.topics(caller, "", Limits.STANDARD_TOPICS + Limits.FIFO_TOPICS).stream(),
            topic -> topic.name().name(),
            request.getContains(),
            request.getPage());
    var result = ListTopicFiguresResult.newBuilder().setMatching(page.matching());
    return HomeStats.ask(ports, page.rows(), List.of())
        .thenApplyAsync(
            readings -> {
              VisibleTopics sight = sights.apply(caller);
              page.rows().forEach(topic -> result.addTopics(sight.figures(topic, readings)));
              return result.build();
            },
            ports.pool());
  }

  private CompletableFuture<ListSubscriptionFiguresResult> listSubscriptions(
      Caller caller, ListSubscriptionFiguresRequest request) {
    TextChecks.check(request);
    TopicName name =
        SnsErrors.good(ArnChecks.topic("TopicArn", request.getTopicArn(), caller.region()));
    return caller.bringHome(
        ports
            .nearlyUpToDate()
            .thenCompose(_ -> directory.find(caller, name))
            .thenComposeAsync(
                topic -> subscriptions(caller, topic, request.getPage()), ports.pool()));
  }

  private CompletableFuture<ListSubscriptionFiguresResult> subscriptions(
      Caller caller, TopicDefinition topic, int number) {
    List<SubscriptionDefinition> all = ListViews.rows(directory.subscriptions(topic));
    List<SubscriptionDefinition> page = Page.of(all, number).rows();
    return HomeStats.ask(ports, List.of(topic), page)
        .thenApplyAsync(
            readings -> {
              VisibleTopics sight = sights.apply(caller);
              var result = ListSubscriptionFiguresResult.newBuilder().setRows(all.size());
              page.forEach(each -> result.addSubscriptions(sight.figures(topic, each, readings)));
              readings
                  .of(topic)
                  .filter(TopicReading::hasSeries)
                  .filter(_ -> sight.may("sns:GetTopicAttributes", topic))
                  .ifPresent(reading ->
                      result.setSeries(
                          reading.getSeries())); // Whoever may list them can count them.
              return result
                  .setTopic(
                      sight.figures(topic, readings).toBuilder()
                          .setSubscriptions(all.stream().mapToInt(ListViews::count).sum()))
                  .build();
            },
            ports.pool());
  }
}
