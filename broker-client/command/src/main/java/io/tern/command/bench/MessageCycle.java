package io.tern.command.bench;

import io.tern.client.Consumer;
import io.tern.client.OutgoingMessage;
import io.tern.client.Producer;
import io.tern.client.ReceivedMessage;
import io.tern.client.TernClient;
import io.tern.client.TernClientException;
import io.tern.command.values.CommandLimits;
import io.tern.command.values.Stopwatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Messages that are sent to one queue, received and deleted, so many of them at once: when one is
 * deleted the next may be sent. For {@link BenchCommand}, and for the load generator of the
 * repository's own benchmark.
 */
public final class MessageCycle {

  /**
   * What is to be measured.
   *
   * @param messages that are between their send and their deletion at once
   * @param perSecond messages sent in a second, 0 for as many as possible
   */
  public record Shape(
      int producers, int consumers, int messages, int bodyCharacters, int perSecond) {}

  private static final Duration POLL = Duration.ofMillis(200);

  private final Shape shape;
  private final List<Producer> producers = new ArrayList<>();
  private final List<Consumer> consumers = new ArrayList<>();
  private final List<Thread> senders = new ArrayList<>();
  private final List<Thread> receivers = new ArrayList<>();
  private final Semaphore room;
  private final AtomicInteger numbers = new AtomicInteger();
  private final long startNanos = Stopwatch.nanos();

  private final Latencies sends = new Latencies();
  private final Latencies deliveries = new Latencies();
  private final Latencies deletions = new Latencies();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong duplicates = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();
  private final AtomicReference<String> firstError = new AtomicReference<>("");

  /** By number; a lock for all threads that receive. */
  private final BitSet seen = new BitSet();

  private volatile boolean measuring;
  private volatile boolean stopping;
  private volatile boolean drained;

  /** Begins at once. */
  public MessageCycle(TernClient client, String queueUrl, Shape shape) {
    this.shape = shape;
    this.room = new Semaphore(shape.messages());
    int prefetch = Math.clamp(shape.messages(), 1, CommandLimits.BENCH_PREFETCH);
    for (int i = 0; i < shape.consumers(); i++) {
      Consumer consumer = client.consumer(queueUrl).prefetch(prefetch).build();
      consumers.add(consumer);
      receivers.add(start("bench-receiver", () -> receive(consumer)));
    }
    for (int i = 0; i < shape.producers(); i++) {
      Producer producer = client.producer(queueUrl).build();
      producers.add(producer);
      senders.add(start("bench-sender", () -> send(producer)));
    }
  }

  private static Thread start(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** From now on things count, or do not any more. */
  public void measure(boolean on) {
    measuring = on;
  }

  /**
   * Sends nothing more, waits until every message has come and is deleted, for a bounded time, and
   * ends all streams. Returns how many messages are missing.
   */
  public long finish() throws InterruptedException {
    stopping = true;
    for (Thread sender : senders) {
      sender.join();
    }
    producers.forEach(Producer::close);
    boolean all =
        room.tryAcquire(shape.messages(), CommandLimits.BENCH_END_SECONDS, TimeUnit.SECONDS);
    drained = true;
    for (Thread receiver : receivers) {
      receiver.join();
    }
    consumers.forEach(Consumer::close);
    synchronized (seen) {
      return all ? 0 : Math.max(0, acknowledged.get() - seen.cardinality());
    }
  }

  private void send(Producer producer) {
    String padding = " ".repeat(shape.bodyCharacters());
    while (!stopping) {
      if (!acquire()) {
        continue;
      }
      int number = numbers.getAndIncrement();
      pace(number);
      long sentNanos = Stopwatch.nanos();
      String head = number + " " + sentNanos + " ";
      String body = head + padding.substring(Math.min(head.length(), padding.length()));
      var _ =
          producer
              .send(OutgoingMessage.of(body))
              .whenComplete((sent, error) -> {
                if (error == null) {
                  acknowledged.incrementAndGet();
                  note(sends, sentNanos);
                } else {
                  failed(error);
                  room.release();
                }
              });
    }
  }

  /** False when there is no room yet; then it may be time to stop. */
  private boolean acquire() {
    try {
      return room.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      stopping = true;
      return false;
    }
  }

  private void pace(int number) {
    if (shape.perSecond() > 0) {
      long dueNanos = startNanos + number * TimeUnit.SECONDS.toNanos(1) / shape.perSecond();
      for (long left = dueNanos - Stopwatch.nanos(); left > 0 && !stopping; ) {
        LockSupport.parkNanos(left);
        left = dueNanos - Stopwatch.nanos();
      }
    }
  }

  private void receive(Consumer consumer) {
    try {
      while (!drained) {
        consumer.poll(POLL).forEach(message -> received(consumer, message));
      }
    } catch (TernClientException ended) {
      failed(ended);
    }
  }

  private void received(Consumer consumer, ReceivedMessage message) {
    String[] words = message.body().split(" ", 3);
    note(deliveries, Long.parseLong(words[1]));
    boolean isFirst;
    synchronized (seen) {
      int number = Integer.parseInt(words[0]);
      isFirst = !seen.get(number);
      seen.set(number);
    }
    long receivedNanos = Stopwatch.nanos();
    var _ =
        consumer
            .acknowledge(message)
            .whenComplete((done, error) -> {
              if (error == null) {
                note(deletions, receivedNanos);
              } else {
                failed(error);
              }
              if (isFirst) {
                room.release();
              } else {
                duplicates.incrementAndGet();
              }
            });
  }

  private void note(Latencies latencies, long sinceNanos) {
    if (measuring) {
      latencies.add(Stopwatch.nanos() - sinceNanos);
    }
  }

  private void failed(Throwable error) {
    errors.incrementAndGet();
    firstError.compareAndSet("", String.valueOf(error.getMessage()));
  }

  /** From the send until the queue has said that it is durable. */
  public Latencies sends() {
    return sends;
  }

  /** From the send until a consumer had it. */
  public Latencies deliveries() {
    return deliveries;
  }

  /** From the acknowledgement until its deletion is durable. */
  public Latencies deletions() {
    return deletions;
  }

  /** Messages that came more than once. */
  public long duplicates() {
    return duplicates.get();
  }

  public long errors() {
    return errors.get();
  }

  /** What the first error said; empty without one. */
  public String firstError() {
    return firstError.get();
  }
}
