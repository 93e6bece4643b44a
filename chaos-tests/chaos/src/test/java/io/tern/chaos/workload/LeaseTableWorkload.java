package io.tern.chaos.workload;

import io.tern.chaos.Concurrently;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients compete for the leases of one table with conditional writes, as KCL workers do. Some
 * write when they like, often with a counter that is out of date. Others race through every node at
 * the same moment.
 */
final class LeaseTableWorkload implements LoadedWorkload {
  private static final int CONTENDERS = 3;

  /**
   * The leases in use at one time. They are replaced in turn, so that creation is contested too.
   */
  private static final int LEASES = 2;

  private static final int STEPS_PER_NEW_LEASE = 50;

  /** As many as the AWS SDKs make. Here each is recorded, because only the last is reported. */
  private static final int ATTEMPTS = 3;

  private static final Duration READ_WITHIN = Duration.ofMinutes(2);

  private final Load load;
  private final String table;
  private final AtomicInteger steps = new AtomicInteger();

  LeaseTableWorkload(WorkloadContext context) {
    this.load = new Load("lease-table", context);
    this.table = load.name("leases");
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    load.leaseTable(table);
    for (int i = 0; i < CONTENDERS; i++) {
      Map<String, Long> counters = new HashMap<>();
      load.client("contender-" + i, client -> contend(client, counters));
    }
    List<Client> racers = load.clientAtEachNode("racer");
    load.client("starter", client -> race(client, racers));
  }

  /** Writes with the counter that it saw last, and reads the lease only if that fails. */
  private void contend(Client client, Map<String, Long> counters) {
    String key = nextKey(client);
    long counter = counters.getOrDefault(key, 0L);
    if (take(client, key, counter).isOk()) {
      counters.put(key, counter + 1);
    } else if (client.leases().read(table, key).answer() instanceof Answer.Lease lease) {
      counters.put(key, lease.counter());
    }
  }

  /** Each racer reads through its own node at once, where a stale answer is most likely. */
  private void race(Client starter, List<Client> racers) {
    String key = nextKey(starter);
    if (starter.leases().read(table, key).answer() instanceof Answer.Lease lease) {
      Concurrently.forEach(
          racers,
          racer -> {
            racer.leases().take(newWrite(racer, key, lease.counter()));
            racer.leases().read(table, key);
          });
    }
  }

  private Operation take(Client client, String key, long counter) {
    Call.TakeLease write = newWrite(client, key, counter);
    Operation last = client.leases().take(write);
    for (int i = 1; i < ATTEMPTS && last.outcome() == Outcome.UNKNOWN; i++) {
      last = client.leases().take(write);
    }
    return last;
  }

  private Call.TakeLease newWrite(Client client, String key, long counter) {
    return new Call.TakeLease(table, key, counter, client.nextKey());
  }

  private String nextKey(Client client) {
    return key(steps.incrementAndGet() / STEPS_PER_NEW_LEASE + client.random().nextInt(LEASES));
  }

  private static String key(int number) {
    return "lease-" + number;
  }

  /** Reads every lease through every node, so that a lost write cannot stay hidden. */
  @Override
  public void drain() {
    try {
      Concurrently.forEach(load.clientAtEachNode("last"), this::readAll);
    } finally {
      load.close();
    }
  }

  private void readAll(Client client) {
    long endNanos = System.nanoTime() + READ_WITHIN.toNanos();
    for (int lease = 0; lease < steps.get() / STEPS_PER_NEW_LEASE + LEASES; ) {
      Operation read = client.leases().read(table, key(lease));
      if (read.isOk()) {
        lease++;
      } else if (System.nanoTime() - endNanos > 0) {
        throw new IllegalStateException("a lease cannot be read; last call: " + read);
      }
    }
  }
}
