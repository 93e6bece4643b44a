package io.tern.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.Concurrently;
import io.tern.chaos.ServerMemory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A remote that answers nothing for {@code -Dtern.links.outageSeconds}, while local clients go on
 * at full speed.
 */
@Tag("nightly")
class LinkOutageTest {
  private static final Duration OUTAGE =
      Duration.ofSeconds(Integer.getInteger("tern.links.outageSeconds", 45));
  private static final Duration DRAINS_WITHIN = Duration.ofMinutes(30);
  private static final String LOCAL = "arn:aws:sqs:us-east-1:000000000000:";

  /** Messages in each step, and the pause after it: a backlog that drains in reasonable time. */
  private static final int STEP = 20;

  private static final Duration PACE = Duration.ofMillis(100);
  private static final long MOST_HEAP_GROWTH = 48L * 1_048_576;

  @Test
  void memoryStaysBoundedLocalTrafficGoesOnAndTheBacklogDrains() throws IOException {
    try (Site near = new Site(ClusterSpec.ofNodes("outage-near", 1).heap("256m"));
        Site far = new Site(ClusterSpec.ofNodes("outage-far", 1));
        Line line = new Line(far.cluster.endpoints().getFirst())) {
      near.tern("remote set far " + line.url() + " --queues " + Site.FAR + "*").done();
      String dead = near.queue("dead");
      String redrive = "{\"maxReceiveCount\":2,\"deadLetterTargetArn\":\"" + LOCAL + "dead\"}";
      String pushed = Site.queue(near.sqs(), "push", Map.of("RedrivePolicy", redrive));
      Flow push = new Flow("push", Flow.toQueue(near, pushed), far, far.queue("push"));
      near.tern("link push push --to far").done();
      String subscribed = far.queue("topic.fifo");
      String own = near.queue("own.fifo");
      String arn = near.topic("topic.fifo", Site.FAR + "topic.fifo", LOCAL + "own.fifo");
      Flow topic = new Flow(Site.FAR + "topic.fifo", Flow.toTopic(near, arn), far, subscribed);
      Flow local = new Flow("the local subscriber", _ -> true, near, own);

      load("before the outage", OUTAGE.dividedBy(10), push, topic, local);
      long heapBefore = ServerMemory.of(near.cluster.node(0)).liveHeapBytes();
      line.silence();
      load("during the outage", OUTAGE, push, topic, local);
      assertThat(near.awaitState("push", "failing").path("problem").asText())
          .contains("remote far");
      long heapAfter = ServerMemory.of(near.cluster.node(0)).liveHeapBytes();
      System.out.printf(
          "live heap: %d MiB before, %d MiB after%n", heapBefore >> 20, heapAfter >> 20);
      assertThat(heapAfter - heapBefore).isLessThan(MOST_HEAP_GROWTH);

      line.repair();
      Concurrently.forEach(List.of(push, topic), flow -> drain(near, flow));
      List.of(push, topic, local).forEach(Flow::check);
      assertThat(Site.count(near.sqs(), dead)).as("an outage makes no dead letters").isZero();
    }
  }

  /** Each step ends when the local subscriber has everything that was published. */
  private static void load(String when, Duration duration, Flow push, Flow topic, Flow local) {
    List<Long> stepMillis = new ArrayList<>();
    long endNanos = System.nanoTime() + duration.toNanos();
    await()
        .atMost(duration.plus(Site.WITHIN))
        .pollInterval(PACE)
        .until(() -> {
          long beganNanos = System.nanoTime();
          push.sendUpTo(push.sent() + STEP);
          topic.sendUpTo(topic.sent() + STEP);
          local.sendUpTo(topic.sent());
          while (local.arrived() < local.sent()) {
            var _ = local.consume();
          }
          stepMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
          return System.nanoTime() - endNanos >= 0;
        });
    Collections.sort(stepMillis);
    System.out.printf(
        "%s: %d local steps, median %d ms, longest %d ms%n",
        when, stepMillis.size(), stepMillis.get(stepMillis.size() / 2), stepMillis.getLast());
  }

  private static void drain(Site near, Flow flow) {
    near.tern("link wait " + flow.link + " --for 30m").done();
    await()
        .atMost(DRAINS_WITHIN)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> !flow.consume() && flow.isTargetEmpty());
  }
}
