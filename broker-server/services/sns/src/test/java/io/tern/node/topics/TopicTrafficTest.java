package io.tern.node.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.proto.console.RecipientFailure;
import io.tern.proto.peer.TopicReading;
import io.tern.state.TopicId;
import io.tern.state.limits.TopologyLimits;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Counts slide with the time, and their number is bounded. */
class TopicTrafficTest implements WallClock {
  private static final TopicId TOPIC = new TopicId(1);

  private long seconds = -100;
  private final TopicTraffic traffic = new TopicTraffic(this);

  @Override
  public long wallMillis() {
    return 0;
  }

  @Override
  public long monotonicNanos() {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  @Test
  void aSteadyRateReadsTheSameAtEveryMoment() {
    for (int i = 1; i <= 200; i++) {
      traffic.published(TOPIC, 2, 0);
      seconds++;
      assertThat(read().getPublished()).isEqualTo(Math.min(i, 60));
      assertThat(read().getFilteredOut()).isEqualTo(2L * Math.min(i, 60));
    }
  }

  @Test
  void aTopicWithManyFailuresDisplacesOnlyItsOwn() {
    TopicId wide = new TopicId(TOPIC.number() + 1);
    traffic.recipientFailed(
        TOPIC, RecipientFailure.newBuilder().setEndpoint("ada").setRetrying(true).build());
    for (int i = 0; i < 2 * TopologyLimits.FAILED_RECIPIENTS; i++) {
      traffic.recipientFailed(
          wide, RecipientFailure.newBuilder().setEndpoint("phone " + i).build());
    }

    assertThat(traffic.failures(TOPIC, "ada")).hasSize(1);
    assertThat(traffic.failures(wide, "phone " + TopologyLimits.FAILED_RECIPIENTS)).isEmpty();
    assertThat(traffic.failures(wide, "phone " + (TopologyLimits.FAILED_RECIPIENTS + 1)))
        .hasSize(1);
    assertThat(traffic.failures(wide, "")).hasSize(TopologyLimits.FAILED_RECIPIENTS_SHOWN);
    traffic.reachedRecipient(TOPIC, "ada");
    assertThat(traffic.failures(TOPIC, "")).isEmpty();
  }

  @Test
  void theSeriesHasTheCompleteStepsOfTheLastHour() {
    seconds = 0;
    traffic.published(TOPIC, 3, 0);
    seconds = 65;
    traffic.failed(TOPIC);
    assertThat(traffic.series(TOPIC).getPublishedList()).containsExactly(2L, 0L);
    assertThat(traffic.series(TOPIC).getFilteredOutList()).containsExactly(6L, 0L);
    assertThat(traffic.series(TOPIC).getFirstMillis()).isEqualTo(wallMillis() - 35_000);
    seconds = 3_660;
    assertThat(traffic.series(TOPIC).getPublishedList()).hasSize(120).containsOnly(0L);
    assertThat(traffic.series(TOPIC).getFailedList()).startsWith(2L, 0L);
  }

  @Test
  void lossesStayForAnHour() {
    traffic.published(TOPIC, 0, 2);
    traffic.failed(TOPIC);
    traffic.lost(TOPIC);
    seconds += 3_300;
    assertThat(read()).isEqualTo(TopicReading.newBuilder().setLost(3).build());
    seconds += 600;
    assertThat(read().getLost()).isZero();
  }

  @Test
  void beyondTheLimitATopicIsUnknownUntilOthersAreQuiet() {
    for (long other = 0; other < TopologyLimits.COUNTED_TOPICS; other++) {
      traffic.published(new TopicId(2 + other), 0, 0);
    }
    traffic.published(TOPIC, 0, 0);
    assertThat(traffic.read(TOPIC)).isEmpty();
    seconds += 70;
    traffic.published(TOPIC, 0, 0);
    assertThat(read().getPublished()).isEqualTo(1);
  }

  private TopicReading read() {
    return traffic.read(TOPIC).orElseThrow();
  }
}
