package io.tern.chaos.restart;

import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.clients.Front;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * One address for all nodes, as a Service of Kubernetes is: each connection goes to any node that
 * was ready a moment ago, and stays there; one that refuses it is the client's trouble.
 */
final class ReadyNodes implements AutoCloseable {
  private static final long PROBE_MILLIS = 500;

  private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService probes;
  private final Front front;

  ReadyNodes(TernCluster cluster) {
    this.probes = Executors.newScheduledThreadPool(cluster.nodes().size());
    for (NodeProcess node : cluster.nodes()) {
      ready.add(node.address().port());
      var _ =
          probes.scheduleWithFixedDelay(
              () -> probe(node), PROBE_MILLIS, PROBE_MILLIS, TimeUnit.MILLISECONDS);
    }
    this.front = Front.open(this::any);
  }

  /** The address for clients. */
  URI endpoint() {
    return front.endpoint();
  }

  private void probe(NodeProcess node) {
    if (node.isReady()) {
      ready.add(node.address().port());
    } else {
      ready.remove(node.address().port());
    }
  }

  private List<Integer> any() {
    List<Integer> now = List.copyOf(ready);
    return now.isEmpty()
        ? List.of()
        : List.of(now.get(ThreadLocalRandom.current().nextInt(now.size())));
  }

  @Override
  public void close() {
    probes.shutdownNow();
    front.close();
  }
}
