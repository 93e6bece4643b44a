package io.tern.clients;

import io.tern.chaos.ClusterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The Kinesis jobs of {@link RealClientsTest} on a single node, and on three nodes with the shards
 * in several partitions. The leader is killed and started again.
 */
@Tag("streams")
class StreamClientsTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void nothingIsLostOrReordered(int nodes) {
    ClientJobs jobs = new ClientJobs();
    try (ClientCluster cluster =
        ClientCluster.start(ClusterSpec.ofNodes("stream-clients", nodes))) {
      jobs.run(StreamJob.ALL, cluster.endpoint(), cluster::killAndRestartLeader);
    }
    StreamJob.ALL.keySet().forEach(jobs::assertDone);
  }
}
