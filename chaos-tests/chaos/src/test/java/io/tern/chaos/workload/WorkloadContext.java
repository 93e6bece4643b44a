package io.tern.chaos.workload;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.NodeProcess;
import io.tern.chaos.TernCluster;
import io.tern.chaos.history.Recorder;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a workload gets.
 *
 * @param endpoints node name to address; the same during the whole run
 * @param grpcTargets node name to host:port for gRPC
 * @param clients makes clients with the key and the certificates that the cluster requires
 * @param seed for its chance; the same seed gives the same kinds of calls, not the same times
 * @param operationsPerSecond how fast all its clients together may go at most
 */
public record WorkloadContext(
    Map<String, URI> endpoints,
    Map<String, String> grpcTargets,
    ClusterClients clients,
    Recorder recorder,
    long seed,
    int operationsPerSecond) {
  /** For open nodes on this machine. */
  static WorkloadContext of(TernCluster cluster, Recorder recorder, long seed, int perSecond) {
    Map<String, URI> endpoints = new LinkedHashMap<>();
    Map<String, String> grpcTargets = new LinkedHashMap<>();
    for (NodeProcess node : cluster.nodes()) {
      endpoints.put(node.address().nodeId(), node.address().endpoint());
      grpcTargets.put(node.address().nodeId(), node.address().grpc());
    }
    return new WorkloadContext(
        endpoints, grpcTargets, ClusterClients.PLAIN, recorder, seed, perSecond);
  }

  WorkloadContext withRate(int perSecond) {
    return new WorkloadContext(endpoints, grpcTargets, clients, recorder, seed, perSecond);
  }

  URI endpoint(NodeClients node) {
    return Objects.requireNonNull(endpoints.get(node.name()));
  }

  public List<URI> addresses() {
    return List.copyOf(endpoints.values());
  }
}
