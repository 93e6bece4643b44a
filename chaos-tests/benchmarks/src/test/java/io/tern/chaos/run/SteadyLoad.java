package io.tern.chaos.run;

import io.tern.chaos.SdkClient;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/**
 * So many calls a second, whatever happens: each thread sends a message, receives one and deletes
 * it, over some queues in turn. What is late is made up for. For {@link ZoneReturnMain}.
 */
final class SteadyLoad implements AutoCloseable {
  private static final int QUEUES = 12;
  private static final int CALLS_OF_ROUND = 3;
  private static final int BODY_BYTES = 1_000;
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
  private static final long STOP_WITHIN_MILLIS = 20_000;

  private final AtomicLong calls = new AtomicLong();
  private final AtomicLongArray lastServedNanos = new AtomicLongArray(QUEUES);
  private final AtomicLongArray longestGapNanos = new AtomicLongArray(QUEUES);
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  private SteadyLoad() {}

  static SteadyLoad start(List<URI> endpoints, int threads, int callsPerSecond) {
    SteadyLoad load = new SteadyLoad();
    List<String> queues = new ArrayList<>();
    try (SqsClient sqs = SdkClient.of(endpoints.getFirst())) {
      for (int i = 0; i < QUEUES; i++) {
        String name = "steady-" + i;
        queues.add(sqs.createQueue(r -> r.queueName(name)).queueUrl());
        load.lastServedNanos.set(i, System.nanoTime());
      }
    }
    long roundNanos = TimeUnit.SECONDS.toNanos(1) * CALLS_OF_ROUND * threads / callsPerSecond;
    for (int i = 0; i < threads; i++) {
      int first = i;
      URI endpoint = endpoints.get(i % endpoints.size());
      load.threads.add(
          Thread.ofPlatform()
              .name("steady-" + i)
              .start(() -> load.run(endpoint, queues, first, roundNanos)));
    }
    return load;
  }

  /** Calls that ended well since the start. */
  long calls() {
    return calls.get();
  }

  /** Whether each queue took a message after that moment. */
  boolean everyQueueServedSince(long nanos) {
    for (int queue = 0; queue < QUEUES; queue++) {
      if (lastServedNanos.get(queue) - nanos <= 0) {
        return false;
      }
    }
    return true;
  }

  /** The longest time between two messages that a queue took, of those that ended after then. */
  long longestGapNanos(long nanos) {
    long longest = 0;
    for (int queue = 0; queue < QUEUES; queue++) {
      longest = Math.max(longest, longestGapNanos.get(queue));
    }
    return Math.min(longest, System.nanoTime() - nanos);
  }

  private void run(URI endpoint, List<String> queues, int first, long roundNanos) {
    String body = "x".repeat(BODY_BYTES);
    long next = System.nanoTime();
    try (SqsClient sqs = SdkClient.of(endpoint, READ_TIMEOUT)) {
      for (int round = first; !stopped; round++) {
        int queue = round % QUEUES;
        try {
          round(sqs, queues.get(queue), queue, body);
        } catch (SdkException notNow) {
          // Counted as a call that was not done.
        }
        next += roundNanos;
        LockSupport.parkNanos(next - System.nanoTime());
      }
    }
  }

  private void round(SqsClient sqs, String url, int queue, String body) {
    sqs.sendMessage(r -> r.queueUrl(url).messageBody(body));
    long now = System.nanoTime();
    long gap = now - lastServedNanos.getAndSet(queue, now);
    longestGapNanos.accumulateAndGet(queue, gap, Math::max);
    calls.incrementAndGet();
    List<Message> messages = sqs.receiveMessage(r -> r.queueUrl(url)).messages();
    calls.incrementAndGet();
    for (Message message : messages) {
      sqs.deleteMessage(r -> r.queueUrl(url).receiptHandle(message.receiptHandle()));
      calls.incrementAndGet();
    }
  }

  @Override
  public void close() {
    stopped = true;
    for (Thread thread : threads) {
      try {
        thread.join(STOP_WITHIN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }
}
