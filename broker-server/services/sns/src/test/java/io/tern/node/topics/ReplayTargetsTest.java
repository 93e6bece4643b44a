package io.tern.node.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tern.node.access.QueuePermissions;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.metrics.ResourceSamples;
import io.tern.node.metrics.TopicMetrics;
import io.tern.node.queues.Recorder;
import io.tern.node.tracing.Tracing;
import io.tern.proto.content.TopicMessage;
import io.tern.state.AppliedEntry;
import io.tern.state.Change;
import io.tern.state.PartitionId;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionChange.SubscriptionDefined;
import io.tern.state.TopicDefinitionChange.TopicDefined;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.catalogue.TopicDefinition;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A replay waits until the matcher has its subscription, since it would skip every message. */
class ReplayTargetsTest {
  private static final String ACCOUNT = "000000000000";
  private static final TopicId TOPIC = new TopicId(1);
  private static final SubscriptionId SUBSCRIPTION = new SubscriptionId(2);

  private final CatalogueMirror mirror = new CatalogueMirror(_ -> number -> new UUID(0, number));
  private final ReplayTargets targets =
      new TopicMatcher(
          mirror,
          () -> CompletableFuture.completedFuture(null),
          new Notifications(mirror, "http://localhost:9324"),
          QueuePermissions.ALL,
          new TopicMetrics(new SimpleMeterRegistry(), new ResourceSamples()),
          Tracing.OFF,
          Recorder.OFF,
          WallClock.system());

  @Test
  void aSubscriptionIsNotKnownInTheMiddleOfItsEntry() {
    TopicDefinition topic =
        new TopicDefinition(
            TOPIC,
            new TopicName("us-east-1", ACCOUNT, "topic"),
            1,
            1,
            new PartitionId(1),
            new TreeMap<>(),
            new TreeMap<>(),
            0);
    apply(new TopicDefined(topic));
    assertThat(targets.target(TOPIC, SUBSCRIPTION, TopicMessage.getDefaultInstance())).isEmpty();

    apply(
        new SubscriptionDefined(
            new SubscriptionDefinition(
                SUBSCRIPTION,
                TOPIC,
                "sqs",
                "arn:aws:sqs:us-east-1:" + ACCOUNT + ":queue",
                ACCOUNT,
                SubscriptionState.CONFIRMED,
                true,
                false,
                1,
                new TreeMap<>(),
                null,
                0)));
    assertThat(targets.knows(SUBSCRIPTION, 1)).isFalse();

    apply(new TopicDefined(topic.next()));
    assertThat(targets.knows(SUBSCRIPTION, 1)).isTrue();
  }

  private void apply(Change change) {
    mirror.entryApplied(new AppliedEntry(List.of(), List.of(change), List.of()));
  }
}
