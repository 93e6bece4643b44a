package io.tern.chaos.workload;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import software.amazon.awssdk.core.exception.SdkException;

/** A step that helps slow consumers now and then, so that no backlog grows throughout a soak. */
final class LimitBacklog implements Step {
  static final int BATCH = 10;

  private static final int TOLERATED_MESSAGES = 200;
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final List<LoadQueue> queues;
  private final Setup setup;
  private final BiConsumer<Client, LoadQueue> consumeBatch;
  private long nextNanos = System.nanoTime() + PAUSE_NANOS;

  LimitBacklog(
      Collection<LoadQueue> queues, Setup setup, BiConsumer<Client, LoadQueue> consumeBatch) {
    this.queues = List.copyOf(queues);
    this.setup = setup;
    this.consumeBatch = consumeBatch;
  }

  @Override
  public void run(Client client) {
    if (System.nanoTime() - nextNanos < 0) {
      client.rest();
      return;
    }
    try {
      for (LoadQueue queue : queues) {
        long waiting = setup.count(queue).orElse(0);
        for (; waiting > TOLERATED_MESSAGES && !client.stopped(); waiting -= BATCH) {
          consumeBatch.accept(client, queue);
        }
      }
    } catch (SdkException _) {
      // A fault is under way.
    }
    nextNanos = System.nanoTime() + PAUSE_NANOS;
  }
}
