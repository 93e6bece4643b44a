package io.tern.node;

import io.tern.disk.RocksBudget;
import io.tern.disk.RocksSettings;
import io.tern.node.config.TernConfig;
import io.tern.node.connections.Connections;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;

/** Sizes what the databases of a {@link TernNode} share, and exports the size of their cache. */
final class NodeDatabases {
  private NodeDatabases() {}

  static RocksSettings settings(TernConfig config, Connections connections, NodeMetrics metrics) {
    RocksSettings rocks =
        new RocksSettings(
            RocksBudget.beside(Runtime.getRuntime().maxMemory()),
            connections.shares().databaseFiles(),
            config.security().masterKey().isGiven());
    metrics.gauge(MeterName.ROCKSDB_CACHE, rocks::cacheBytes);
    metrics.gauge(MeterName.ROCKSDB_CACHE_LIMIT, rocks::cacheLimitBytes);
    return rocks;
  }
}
