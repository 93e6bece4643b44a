package io.tern.node.identity;

import io.tern.proto.peer.PeerIdentity;
import io.tern.state.FeatureLevel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node works with nodes of earlier releases. It does so only with the previous
 * release, and only in a cluster that has that release's level. No older release can run at that
 * level, so the level of the data tells them apart.
 */
public final class OlderPeers {
  /** Why such a node is refused, worded for the logs of both nodes. */
  public static final String REFUSAL =
      "nodes of this version and of an earlier one can run together only from 0.4.0 on, at feature"
          + " level "
          + FeatureLevel.OLDEST_SERVED
          + ". If the cluster runs 0.4.0, start the upgraded node with 0.4.0 again, run \"tern cluster finalize\","
          + " and upgrade it when it is ready. Otherwise take a backup, because there is no"
          + " rollback; then stop all nodes, and start all of them with the new version";

  private final CompletableFuture<Void> met = new CompletableFuture<>();
  private final CompletableFuture<Void> refused = new CompletableFuture<>();
  private volatile boolean hasOldData;

  /** Sets whether this node's data is below {@link FeatureLevel#OLDEST_SERVED}. */
  public void hasOldData(boolean isOld) {
    hasOldData = isOld;
  }

  /** Completes when a node of an earlier release has called or answered. */
  public CompletableFuture<Void> met() {
    return met;
  }

  /** Completes when such a node was refused. */
  public CompletableFuture<Void> refused() {
    return refused;
  }

  /**
   * @param other null if it states no identity, as releases before 0.3.0 do not
   */
  Optional<String> check(@Nullable PeerIdentity other) {
    if (other != null && other.getKnownLevel() > 0) {
      return Optional.empty();
    }
    met.complete(null);
    if (other != null && !hasOldData) {
      return Optional.empty();
    }
    refused.complete(null);
    return Optional.of(REFUSAL);
  }
}
