package io.tern.chaos.run;

import static org.awaitility.Awaitility.await;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.Concurrently;
import io.tern.chaos.QueueLayouts;
import io.tern.chaos.ReplicaState;
import io.tern.chaos.checker.AvailabilityChecker;
import io.tern.chaos.container.ContainerCluster;
import io.tern.chaos.container.ContainerNode;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.chaos.history.Operation;
import io.tern.chaos.history.Outcome;
import io.tern.chaos.history.Recorder;
import io.tern.chaos.nemesis.Fault;
import io.tern.client.TernClientException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.eventbridge.EventBridgeClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Writes to every partition through each node that must serve, until that succeeds or {@link
 * AvailabilityChecker} has enough evidence that it does not. Used by {@link Faults}.
 */
final class AvailabilityProbes implements AutoCloseable {
  private static final String WORKLOAD = "availability";
  private static final String CATALOGUE = "the catalogue";

  /** A slow answer counts, so this is longer than the time for which a node routes a request. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(12);

  private static final Duration CREATED_WITHIN = Duration.ofMinutes(1);
  private static final int PAUSE_MILLIS = 250;

  private record Clients(SqsClient sqs, EventBridgeClient events) {}

  private final ContainerCluster cluster;
  private final Recorder recorder;
  private final List<String> targets = new ArrayList<>(List.of(CATALOGUE));
  private final Map<String, Clients> clients = new ConcurrentHashMap<>();

  AvailabilityProbes(ContainerCluster cluster, Recorder recorder) {
    this.cluster = cluster;
    this.recorder = recorder;
  }

  /** Pins one queue in each data partition, and returns their number. */
  int prepare() {
    ContainerNode node = cluster.nodes().getFirst();
    int partitions =
        await("every node lists its replicas")
            .atMost(CREATED_WITHIN)
            .ignoreExceptionsInstanceOf(UncheckedIOException.class)
            .until(this::highestPartition, highest -> highest > 0);
    for (int i = 1; i <= partitions; i++) {
      String queue = WORKLOAD + "-" + i;
      await("the queue " + queue + " is created")
          .atMost(CREATED_WITHIN)
          .ignoreExceptionsInstanceOf(SdkException.class)
          .untilAsserted(() -> clients(node.nodeId()).sqs().createQueue(r -> r.queueName(queue)));
      targets.add(queue);
    }
    try (QueueLayouts layouts =
        new QueueLayouts(cluster.secrets().rootClients(), cluster.grpcTargets().values())) {
      Concurrently.forEach(
          IntStream.rangeClosed(1, partitions).boxed().toList(),
          partition ->
              await("a queue is in partition " + partition)
                  .atMost(CREATED_WITHIN)
                  .ignoreException(TernClientException.class)
                  .untilAsserted(() -> layouts.move(targets.get(partition), Set.of(partition))));
    }
    return partitions;
  }

  private int highestPartition() {
    return cluster.nodes().stream()
        .flatMap(node -> node.replicas().stream())
        .mapToInt(ReplicaState::partition)
        .max()
        .orElse(0);
  }

  /** The name of the period must be unique in the run. */
  void probe(String period, Collection<String> nodes) {
    Concurrently.forEach(
        List.copyOf(nodes),
        node ->
            Concurrently.forEach(targets, target -> repeat(new Call.Probe(target, period), node)));
  }

  private void repeat(Call.Probe probe, String node) {
    List<Operation> attempts = new ArrayList<>(List.of(attempt(probe, node)));
    while (!attempts.getLast().isOk() && !AvailabilityChecker.isOutage(attempts)) {
      Fault.hold(PAUSE_MILLIS);
      attempts.add(attempt(probe, node));
    }
  }

  private Operation attempt(Call.Probe probe, String node) {
    Clients at = clients(node);
    Recorder.Begun begun = recorder.begin(WORKLOAD, probe.target() + " at " + node, node);
    try {
      if (probe.target().equals(CATALOGUE)) {
        at.events()
            .putRule(r ->
                r.name(WORKLOAD + "-" + node)
                    .eventPattern("{\"source\":[\"nobody\"]}")
                    .description(probe.period()));
      } else {
        at.sqs().sendMessage(r -> r.queueUrl(probe.target()).messageBody("probe"));
      }
      return begun.ok(probe, new Answer.Nothing());
    } catch (SdkException failure) {
      return begun.notOk(Outcome.UNKNOWN, String.valueOf(failure.getMessage()), probe);
    }
  }

  private Clients clients(String node) {
    ClusterClients factory = cluster.secrets().clients();
    URI endpoint = Objects.requireNonNull(cluster.endpoints().get(node));
    return clients.computeIfAbsent(
        node,
        _ ->
            new Clients(
                factory.sqs(endpoint, READ_TIMEOUT),
                factory.aws(EventBridgeClient.builder(), endpoint, READ_TIMEOUT).build()));
  }

  @Override
  public void close() {
    for (Clients each : clients.values()) {
      each.sqs().close();
      each.events().close();
    }
  }
}
