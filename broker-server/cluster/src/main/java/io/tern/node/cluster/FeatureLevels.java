package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.partition.CommandSender;
import io.tern.state.Command.AdvanceLogic;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.PeerId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the level of logic: the catalogue's when every node knows a higher one, then those of the
 * data partitions. A part of the controller's round.
 */
final class FeatureLevels {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureLevels.class);
  private static final int AT_ONCE = 8;

  private final CommandSender sender;
  private final boolean manualFinalize;
  private final Map<PartitionId, Integer> known = new ConcurrentHashMap<>();
  private CompletableFuture<?> raising = CompletableFuture.completedFuture(null);

  FeatureLevels(CommandSender sender, boolean manualFinalize) {
    this.manualFinalize = manualFinalize;
    this.sender = sender;
  }

  /**
   * Raises what can be raised. Returns at once.
   *
   * @param unrecorded voters of partitions of which nothing is recorded
   */
  void round(KnownCluster cluster, Set<PeerId> unrecorded) {
    if (!raising.isDone()) {
      return;
    }
    int level = manualFinalize ? 0 : cluster.supportedLogic(unrecorded);
    raising = level > cluster.logic() ? raise(PartitionId.CATALOGUE, level) : follow(cluster);
  }

  /**
   * An idle partition, or one whose leader runs the previous release, does not follow by itself.
   */
  private CompletableFuture<?> follow(KnownCluster cluster) {
    return CompletableFuture.allOf(
        cluster.existing().stream()
            .filter(partition -> known.getOrDefault(partition, 0) < cluster.logic())
            .limit(AT_ONCE)
            .map(partition -> raise(partition, cluster.logic()))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> raise(PartitionId partition, int level) {
    return sender
        .send(partition, new AdvanceLogic(level))
        .thenAccept(reply -> {
          if (reply instanceof Reply.Done) {
            known.put(partition, level);
            if (partition.isCatalogue()) {
              LOG.info(
                  "feature level={}: every node knows it, so the features of this level are now enabled",
                  level);
            }
          }
        })
        .exceptionally(_ -> null);
  }
}
