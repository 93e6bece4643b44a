package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Three nodes get the processor only now and then, from their first moment on: each is stopped
 * again and again for longer than the default election timeout. They elect leaders and keep them.
 */
@Tag("cluster")
class StarvedStartTest {
  private static final Duration STOPPED = Duration.ofMillis(1_500);

  /** Each node runs a little longer than the one before, so that their pauses drift apart. */
  private static final Duration RUNNING = Duration.ofMillis(700);

  private static final Duration RUNNING_STEP = Duration.ofMillis(200);

  /** Of all nodes together: about 25 seconds, in which a timeout that has grown could shrink. */
  private static final int PAUSES_WITHOUT_ELECTION = 30;

  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final AtomicInteger pauses = new AtomicInteger();
  private volatile boolean over;

  @Test
  void starvedNodesElectLeadersAndKeepThem() throws Exception {
    try (TernCluster cluster = TernCluster.prepare(ClusterSpec.ofNodes("starved", 3));
        ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> starving = new ArrayList<>();
      try {
        for (NodeProcess node : cluster.nodes()) {
          node.start();
          Duration running = RUNNING.plus(RUNNING_STEP.multipliedBy(starving.size()));
          starving.add(threads.submit(() -> starve(node, running)));
        }
        await("all nodes are ready")
            .atMost(PATIENCE)
            .until(() -> cluster.nodes().stream().allMatch(NodeProcess::isReady));

        awaitStableLeaders(cluster);

        try (SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
          String queue = sqs.createQueue(r -> r.queueName("starved")).queueUrl();
          assertThat(sqs.sendMessage(r -> r.queueUrl(queue).messageBody("m")).messageId())
              .isNotEmpty();
        }
        assertThat(logLines(cluster, "election timeout raised")).isPositive();
      } finally {
        over = true;
      }
      for (Future<?> each : starving) {
        each.get();
      }
    }
  }

  private boolean starve(NodeProcess node, Duration running)
      throws IOException, InterruptedException {
    while (!over) {
      node.pausedFor(() -> LockSupport.parkNanos(STOPPED.toNanos()));
      pauses.incrementAndGet();
      LockSupport.parkNanos(running.toNanos());
    }
    return true;
  }

  private void awaitStableLeaders(TernCluster cluster) {
    AtomicInteger changes = new AtomicInteger();
    await("leaders stay through " + PAUSES_WITHOUT_ELECTION + " pauses")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> {
          int now = logLines(cluster, "leading partition=") + logLines(cluster, "term ended");
          if (changes.getAndSet(now) != now) {
            pauses.set(0);
          }
          return pauses.get() >= PAUSES_WITHOUT_ELECTION;
        });
  }

  private static int logLines(TernCluster cluster, String words) throws IOException {
    int count = 0;
    for (NodeProcess node : cluster.nodes()) {
      count += (int) Files.readAllLines(node.log()).stream().filter(l -> l.contains(words)).count();
    }
    return count;
  }
}
