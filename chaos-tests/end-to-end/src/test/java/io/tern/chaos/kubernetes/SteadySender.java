package io.tern.chaos.kubernetes;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.SdkClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Sends numbered messages to a queue, one after another, and keeps in mind what was taken. */
final class SteadySender implements AutoCloseable {
  private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();
  private static final Duration MORE_WITHIN = Duration.ofMinutes(2);
  private static final int MORE = 50;

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Set<String> taken = new ConcurrentSkipListSet<>();
  private final Future<?> sending;
  private volatile boolean stopped;

  private SteadySender(URI endpoint, String queue, boolean mayFail) {
    sending = thread.submit(() -> send(endpoint, queue, mayFail));
  }

  static SteadySender start(URI endpoint, String queue) {
    return new SteadySender(endpoint, queue, /* mayFail= */ false);
  }

  /** A sender that continues with the next message when a send fails. */
  static SteadySender ignoringFailures(URI endpoint, String queue) {
    return new SteadySender(endpoint, queue, /* mayFail= */ true);
  }

  private void send(URI endpoint, String queue, boolean mayFail) {
    try (SqsClient sqs = SdkClient.usual(endpoint)) {
      String url = sqs.getQueueUrl(r -> r.queueName(queue)).queueUrl();
      for (int i = 0; !stopped; i++) {
        String body = "m" + i;
        try {
          sqs.sendMessage(r -> r.queueUrl(url).messageBody(body));
          taken.add(body);
        } catch (SdkException failure) {
          if (!mayFail) {
            throw failure;
          }
          System.out.printf("%s a send to %s failed: %s%n", Instant.now(), queue, failure);
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /** Waits for some more acknowledgements. */
  void awaitMore() {
    int before = taken.size();
    await("messages are taken")
        .atMost(MORE_WITHIN)
        .until(() -> sending.isDone() || taken.size() > before + MORE);
  }

  /** What was acknowledged; fails when a send did, after the retries of the SDK. */
  Set<String> stop() {
    stopped = true;
    try {
      sending.get();
    } catch (ExecutionException | InterruptedException e) {
      throw new AssertionError("a send failed", e);
    }
    return new TreeSet<>(taken);
  }

  @Override
  public void close() {
    stopped = true;
    thread.shutdown();
  }
}
