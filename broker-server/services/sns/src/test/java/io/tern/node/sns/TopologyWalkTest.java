package io.tern.node.sns;

import static io.tern.node.api.TestCaller.ACCOUNT;
import static io.tern.node.api.TestCaller.REGION;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.access.TestAccess;
import io.tern.node.api.Caller;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.TestCaller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.sns.TopologyWalk.Found;
import io.tern.node.sqs.QueueResolver;
import io.tern.state.AppliedEntry;
import io.tern.state.Arn;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.QueueName;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionChange;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.RedrivePolicy;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.envelope.SubscriptionArns;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What a walk finds in a mirror, however large or circular that is. */
class TopologyWalkTest {
  private final TernConfig.Identity node = new TernConfig.Identity(ACCOUNT, REGION, "", false);
  private final TestAccess access = TestAccess.open(node);
  private final CatalogueMirror mirror = access.mirror();
  private final TopicDefinition topic =
      new TopicDefinition(
          new TopicId(1),
          new TopicName(REGION, ACCOUNT, "t"),
          1,
          1,
          new PartitionId(1),
          new TreeMap<>(),
          new TreeMap<>(),
          0);

  @Test
  void amongAHundredThousandQueuesAnAnswerIsBoundedAndANeighbourhoodWhole() {
    apply(new TopicDefinitionChange.TopicDefined(topic));
    for (int i = 1; i <= 100_000; i++) {
      queue("q" + i, "dead");
      if (i % 10 == 0) {
        subscribe(i, "q" + i, SubscriptionState.CONFIRMED);
      }
    }

    for (Found found :
        List.of(walk().everything(List.of()), walk().around(topic, 2), around("dead", 10))) {
      assertThat(found.cut()).isTrue();
      assertThat(found.stops()).hasSize(TopologyLimits.PLACES);
    }
    assertThat(around("q99990", 1).cut()).isFalse();
    assertThat(around("q99990", 1).links()).hasSize(2);
  }

  @Test
  void aCircleOfDeadLettersHasEachLinkOnce() {
    queue("a", "b");
    queue("b", "c");
    queue("c", "a");

    assertThat(around("a", 1).links()).hasSize(2);
    assertThat(around("a", 10).links()).hasSize(3);
  }

  @Test
  void aQueueIsFedByItsOwnSubscriptionsWhileTheyLast() {
    apply(new TopicDefinitionChange.TopicDefined(topic));
    // The two names have the same hash.
    subscribe(1, "Aa", SubscriptionState.CONFIRMED);
    subscribe(2, "BB", SubscriptionState.CONFIRMED);
    subscribe(1, "Aa", SubscriptionState.CONFIRMED);
    assertThat(mirror.subscriptions().feeding(name("Aa"))).hasSize(1);

    subscribe(1, "Aa", SubscriptionState.DELETED);
    assertThat(mirror.subscriptions().feeding(name("Aa"))).isEmpty();
  }

  private Found around(String queue, int hops) {
    return walk().around(name(queue), hops);
  }

  private TopologyWalk walk() {
    Supplier<CompletableFuture<Void>> barrier = () -> CompletableFuture.completedFuture(null);
    RequestAuthorizer authorizer =
        access.requests(
            () -> {},
            queues -> Map.of("sqs", new QueueResolver(queues), "sns", new TopicResolver(queues)));
    TopicDirectory topics =
        new TopicDirectory(mirror, barrier, new SubscriptionArns(TestAccess.SEALING_KEY));
    Caller caller = TestCaller.signed();
    return new TopologyWalk(
        mirror,
        caller,
        new VisibleTopics(caller, authorizer, topics, new StoredFilters(), WallClock.system()));
  }

  private static QueueName name(String queue) {
    return new QueueName(ACCOUNT, queue);
  }

  private void queue(String queue, String dead) {
    String policy = new RedrivePolicy(Arn.of(REGION, name(dead)), 5).text();
    apply(
        new Change.QueueDefined(
            new QueueDefinition(
                new QueueId(mirror.queueChanges() + 1),
                name(queue),
                1,
                List.of(topic.partition()),
                new TreeMap<>(Map.of("RedrivePolicy", policy)),
                new TreeMap<>(),
                0,
                0)));
  }

  private void subscribe(long number, String queue, SubscriptionState state) {
    apply(
        new TopicDefinitionChange.SubscriptionDefined(
            new SubscriptionDefinition(
                new SubscriptionId(number),
                topic.topic(),
                "sqs",
                Arn.of(REGION, name(queue)),
                ACCOUNT,
                state,
                true,
                false,
                1,
                new TreeMap<>(),
                null,
                0)));
  }

  private void apply(Change change) {
    mirror.entryApplied(new AppliedEntry(List.of(), List.of(change), List.of()));
  }
}
