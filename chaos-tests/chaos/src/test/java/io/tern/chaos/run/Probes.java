package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.container.ContainerCluster;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * For each of some queues, spread over the partitions, a sender at each node. A queue is served
 * while any node takes its messages: who waits for a dead node waits in vain, and says nothing
 * about the queue. For {@link RecoveryMain} and {@link ServiceGaps}.
 */
final class Probes implements AutoCloseable {
  /** On average two for each partition of a new cluster. */
  private static final int QUEUES = 12;

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration GOES_ON_WITHIN = Duration.ofSeconds(60);
  private static final long STOP_WITHIN_MILLIS = 20_000;

  private record Sent(String node, long nanos) {}

  /** For each queue: when acknowledgements came, and where and when these messages were sent. */
  private final List<ConcurrentSkipListMap<Long, Sent>> acknowledged = new ArrayList<>();

  private final List<Thread> threads = new ArrayList<>();
  private final ClusterClients clients;
  private final long pauseNanos;
  private volatile boolean stopped;
  private volatile List<String> ignored = List.of();

  private Probes(ClusterClients clients, long pauseNanos) {
    this.clients = clients;
    this.pauseNanos = pauseNanos;
  }

  /**
   * @param pauseMillis of each sender between two messages
   */
  static Probes start(ContainerCluster cluster, int pauseMillis) {
    Map<String, URI> endpoints = cluster.endpoints();
    ClusterClients clients = cluster.secrets().clients();
    Probes probes = new Probes(clients, TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    URI any = endpoints.values().iterator().next();
    try (SqsClient sqs = clients.sqs(any, GOES_ON_WITHIN)) {
      for (int i = 0; i < QUEUES; i++) {
        String queue = name(i);
        sqs.createQueue(r -> r.queueName(queue));
        ConcurrentSkipListMap<Long, Sent> mine = new ConcurrentSkipListMap<>();
        probes.acknowledged.add(mine);
        endpoints.forEach((node, endpoint) ->
            probes.threads.add(
                Thread.ofPlatform()
                    .name(queue + " at " + node)
                    .start(() -> probes.send(queue, node, endpoint, mine))));
      }
    }
    return probes;
  }

  /**
   * What these nodes acknowledge does not count: a faulty leader may serve only its own clients.
   */
  void ignore(List<String> nodes) {
    ignored = nodes;
  }

  private boolean counts(Sent sent) {
    return !ignored.contains(sent.node());
  }

  /** Waits until of every queue a message was acknowledged that was sent after that moment. */
  void awaitAllSince(long nanos) {
    await("all queues go on")
        .atMost(GOES_ON_WITHIN)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> allAcknowledgedSince(nanos));
  }

  private boolean allAcknowledgedSince(long nanos) {
    return acknowledged.stream()
        .allMatch(mine ->
            mine.tailMap(nanos).values().stream()
                .anyMatch(sent -> counts(sent) && sent.nanos() >= nanos));
  }

  /** How long a queue took no message, and from when on, by the clock that nodes log with. */
  record Gap(String queue, Instant begun, long millis) {
    @Override
    public String toString() {
      return "%s %d ms from %s".formatted(queue, millis, begun.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  /**
   * The times that queues were without an acknowledgement, the longest of each queue, longest
   * first.
   *
   * @param before a moment when there was no fault yet
   * @param after a moment when there was; waited for by {@link #awaitAllSince}
   */
  List<Gap> longestGaps(long before, long after) {
    return IntStream.range(0, QUEUES)
        .mapToObj(queue -> longestGap(queue, before, after))
        .sorted(Comparator.comparingLong(Gap::millis).reversed())
        .toList();
  }

  private Gap longestGap(int queue, long before, long after) {
    ConcurrentSkipListMap<Long, Sent> mine = acknowledged.get(queue);
    long longest = 0;
    long begun = before;
    long last = mine.floorKey(before);
    for (Map.Entry<Long, Sent> next : mine.tailMap(before, false).entrySet()) {
      if (!counts(next.getValue())) {
        continue;
      }
      if (next.getKey() - last > longest) {
        longest = next.getKey() - last;
        begun = last;
      }
      last = next.getKey();
      if (next.getValue().nanos() >= after) {
        break;
      }
    }
    Instant when = Instant.now().minusNanos(System.nanoTime() - begun);
    return new Gap(name(queue), when, TimeUnit.NANOSECONDS.toMillis(longest));
  }

  private static String name(int queue) {
    return "probe-" + queue;
  }

  private void send(
      String queue, String node, URI endpoint, ConcurrentSkipListMap<Long, Sent> mine) {
    try (SqsClient sqs = clients.sqs(endpoint, READ_TIMEOUT)) {
      while (!stopped) {
        long sent = System.nanoTime();
        try {
          sqs.sendMessage(r -> r.queueUrl(queue).messageBody("probe"));
          mine.put(System.nanoTime(), new Sent(node, sent));
        } catch (SdkException notNow) {
          // The next one will tell.
        }
        LockSupport.parkNanos(pauseNanos);
      }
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
