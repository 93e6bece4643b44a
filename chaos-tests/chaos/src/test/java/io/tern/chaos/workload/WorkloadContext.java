package io.tern.chaos.workload;

import io.tern.chaos.ClusterClients;
import io.tern.chaos.history.Recorder;
import java.net.URI;
import java.util.List;
import java.util.Map;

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
  WorkloadContext withRate(int perSecond) {
    return new WorkloadContext(endpoints, grpcTargets, clients, recorder, seed, perSecond);
  }

  public List<URI> addresses() {
    return List.copyOf(endpoints.values());
  }
}
