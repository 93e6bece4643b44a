package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * A follower of a large backlog is killed, misses writes, and returns while 10 MB a second are
 * sent. It must catch up within a bound on its disk, and end with the same state as the others. The
 * system property {@code tern.backlog.megabytes} sets the size: {@code make measure
 * NAME=follower-return}.
 */
@Tag("benchmarks")
@Tag("alone")
class ReturningFollowerTest {
  private static final int BACKLOG_MEGABYTES = Integer.getInteger("tern.backlog.megabytes", 1_000);
  private static final int MEGABYTES_PER_SECOND = 10;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int PARTITION = 1;

  /** The log, the open database's buffers, and files that compaction has just replaced. */
  private static final long WORKING_MEGABYTES = 1_000;

  private final AtomicLong sentMegabytes = new AtomicLong();

  @Test
  void afterMissingATenthItReplaysTheLog() throws IOException {
    Return outcome = returnAfter(BACKLOG_MEGABYTES, BACKLOG_MEGABYTES / 10);

    assertThat(outcome.transfers()).isZero();
    assertThat(outcome.peakMegabytes()).isLessThan(sentMegabytes.get() + WORKING_MEGABYTES);
  }

  @Test
  void afterMissingMostOfItOneTransferIsEnough() throws IOException {
    int had = BACKLOG_MEGABYTES / 10;
    Return outcome = returnAfter(had, BACKLOG_MEGABYTES / 2);

    assertThat(outcome.transfers()).isOne();
    assertThat(outcome.peakMegabytes()).isLessThan(had + sentMegabytes.get() + WORKING_MEGABYTES);
  }

  private record Return(long transfers, long peakMegabytes) {}

  private Return returnAfter(int hadMegabytes, int missedMegabytes) throws IOException {
    ClusterSpec spec = ClusterSpec.ofNodes("follower-return", 3).partitions(1).heap("1g");
    try (TernCluster cluster = TernCluster.start(spec);
        SqsClient sqs = SdkClient.patient(cluster.endpoints().getFirst())) {
      String url = sqs.createQueue(r -> r.queueName("backlog")).queueUrl();
      IntStream.range(0, hadMegabytes).parallel().forEach(_ -> sendMegabyte(sqs, url));
      NodeProcess follower = cluster.node(replica(cluster.node(1)).leads() ? 2 : 1);
      ReplicaState.awaitSame(cluster, PARTITION, PATIENCE);
      follower.kill();
      IntStream.range(0, missedMegabytes).parallel().forEach(_ -> sendMegabyte(sqs, url));

      long peakMegabytes = catchUpUnderLoad(cluster, follower, () -> sendMegabyte(sqs, url));

      ReplicaState.awaitSame(cluster, PARTITION, PATIENCE);
      QueueAttributeName count = QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES;
      String held =
          sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(count))
              .attributes()
              .get(count);
      assertThat(Long.valueOf(held))
          .isGreaterThanOrEqualTo(sentMegabytes.get() * Backlog.MESSAGES_PER_MEGABYTE);
      long transfers =
          Files.readAllLines(follower.log()).stream()
              .filter(line -> line.contains("Partition " + PARTITION + " got the checkpoint"))
              .count();
      return new Return(transfers, peakMegabytes);
    }
  }

  /** Returns the most that the follower's data folder held on the way. */
  private long catchUpUnderLoad(TernCluster cluster, NodeProcess follower, Runnable sendMegabyte) {
    AtomicLong peakKibibytes = new AtomicLong();
    long sentBefore = sentMegabytes.get();
    long startNanos = System.nanoTime();
    try (ScheduledExecutorService senders =
        Executors.newScheduledThreadPool(MEGABYTES_PER_SECOND)) {
      for (int i = 0; i < MEGABYTES_PER_SECOND; i++) {
        long offsetMillis = i * 1_000L / MEGABYTES_PER_SECOND;
        var _ =
            senders.scheduleAtFixedRate(sendMegabyte, offsetMillis, 1_000, TimeUnit.MILLISECONDS);
      }
      follower.start();
      await("the follower has what another node had a moment ago")
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .ignoreExceptions()
          .until(() -> {
            peakKibibytes.accumulateAndGet(
                FileTrees.usedKibibytes(cluster.dataOf(follower)), Math::max);
            long wanted = replica(cluster.node(0)).applied();
            return replica(follower).applied() >= wanted - MEGABYTES_PER_SECOND;
          });
    }
    long peakMegabytes = peakKibibytes.get() * 1_024 / 1_000_000;
    System.out.printf(
        "Caught up in %d s while %d MB were sent; the backlog is %d MB, its folder held %d MB at most%n",
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        sentMegabytes.get() - sentBefore,
        sentMegabytes.get(),
        peakMegabytes);
    return peakMegabytes;
  }

  private void sendMegabyte(SqsClient sqs, String url) {
    Backlog.sendMegabyte(sqs, url);
    sentMegabytes.incrementAndGet();
  }

  private static ReplicaState replica(NodeProcess node) {
    return ReplicaState.at(node, PARTITION);
  }
}
