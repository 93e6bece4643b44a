package io.tern.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** An unrelated queue in use by a client that never retries. Closing fails if a call has failed. */
final class OtherQueue implements AutoCloseable {
  static final String PAUSE = "tern_raft_apply_longest_pause_seconds";

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final DoubleAccumulator pauseSeconds = new DoubleAccumulator(Math::max, 0);
  private final SqsClient sqs;
  private final Future<?> rounds;

  OtherQueue(NodeProcess node) {
    this.sqs = SdkClient.of(node.address().endpoint());
    String url =
        sqs.createQueue(r -> r.queueName("other.fifo").attributesWithStrings(NumberedQueue.FIFO))
            .queueUrl();
    Runnable round =
        () -> {
          cycle(url);
          pauseSeconds.accumulate(node.metric(PAUSE));
        };
    this.rounds = timer.scheduleWithFixedDelay(round, 0, 500, TimeUnit.MILLISECONDS);
  }

  double longestPauseMillis() {
    return pauseSeconds.get() * 1_000;
  }

  /** Runs a step while the queue is empty, such as one that would end a visibility timeout. */
  synchronized void between(Runnable step) {
    step.run();
  }

  private synchronized void cycle(String url) {
    String id = UUID.randomUUID().toString();
    sqs.sendMessage(
        r -> r.queueUrl(url).messageBody(id).messageGroupId(id).messageDeduplicationId(id));
    List<Message> received =
        sqs.receiveMessage(r -> r.queueUrl(url).waitTimeSeconds(20)).messages();
    assertThat(received).extracting(Message::body).containsExactly(id);
    sqs.deleteMessage(r -> r.queueUrl(url).receiptHandle(received.getFirst().receiptHandle()));
  }

  @Override
  public void close() {
    timer.close();
    sqs.close();
    if (rounds.state() == Future.State.FAILED) {
      throw new AssertionError("the other queue failed", rounds.exceptionNow());
    }
  }
}
