package io.tern.chaos.workload;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.services.eventbridge.model.ResourceNotFoundException;

/**
 * Each node has a writer and a reader of one event rule. DescribeRule passes a barrier and answers
 * from the node's mirror, so it shows whether barriers are linearizable, at a deposed leader too.
 */
final class CatalogueWorkload implements LoadedWorkload {
  /** The writers work in bursts, because some bugs need a log that stands still. */
  private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long CYCLE_NANOS = 6 * BURST_NANOS;

  /** A read that takes so long suggests a failover. A burst then outdates the old leader. */
  private static final long SLOW_READ_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final Duration DONE_WITHIN = Duration.ofMinutes(2);

  private final Load load;
  private final String rule;
  private volatile long burstBeganNanos = System.nanoTime();

  CatalogueWorkload(WorkloadContext context) {
    this.load = new Load("catalogue", context);
    this.rule = load.name("rule");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    Client creator = load.lastClient("creator");
    await("the rule is created").atMost(DONE_WITHIN).until(() -> write(creator).isOk());
    load.clientPerNode("reader", this::readAndWatch);
    load.clientPerNode("writer", this::writeInBursts);
  }

  private void writeInBursts(Client client) {
    if (Math.floorMod(System.nanoTime() - burstBeganNanos, CYCLE_NANOS) < BURST_NANOS) {
      write(client);
    }
    client.rest();
  }

  private void readAndWatch(Client client) {
    Operation read = read(client);
    if (read.endedNanos() - read.invokedNanos() > SLOW_READ_NANOS) {
      burstBeganNanos = read.endedNanos();
    }
  }

  private Operation write(Client client) {
    String description = client.nextKey();
    return client
        .calls()
        .one(
            new Call.PutRule(rule, description),
            node -> {
              node.events()
                  .putRule(r ->
                      r.name(rule)
                          .eventPattern("{\"source\":[\"nobody\"]}")
                          .description(description));
              return new Answer.Nothing();
            });
  }

  private Operation read(Client client) {
    return client
        .calls()
        .one(
            new Call.DescribeRule(rule),
            node -> {
              try {
                return new Answer.Value(
                    node.events().describeRule(r -> r.name(rule)).description());
              } catch (ResourceNotFoundException _) {
                return new Answer.Value(null);
              }
            });
  }

  @Override
  public void drain() {
    try {
      for (Client client : load.clientAtEachNode("last")) {
        await("the rule is read").atMost(DONE_WITHIN).until(() -> read(client).isOk());
      }
    } finally {
      load.close();
    }
  }
}
