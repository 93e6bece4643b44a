package io.tern.node.catalogue;

import io.tern.state.CatalogueImage;
import io.tern.state.FeatureLevel;
import io.tern.state.MembershipChange;
import io.tern.state.catalogue.MembershipImage;
import java.util.concurrent.CompletableFuture;

/**
 * The part of {@link CatalogueMirror} about nodes and placements. They change seldom, so each
 * change makes a new picture, and readers never see half of one.
 */
final class ClusterMirror {
  private MembershipImage membership = MembershipImage.EMPTY;
  private volatile KnownCluster now = new KnownCluster(membership.view(), 0, 0);

  private final CompletableFuture<Void> served = new CompletableFuture<>();

  CompletableFuture<Void> hasServedLevel() {
    return served;
  }

  KnownCluster now() {
    return now;
  }

  void load(CatalogueImage image) {
    membership = image.membership();
    now = new KnownCluster(membership.view(), image.dataPartitions(), image.logic());
    advanced(image.logic());
  }

  void initialized(int firstPartitions) {
    now = new KnownCluster(now.membership(), firstPartitions, now.logic());
  }

  void advanced(int logic) {
    now = new KnownCluster(now.membership(), now.firstPartitions(), logic);
    if (logic >= FeatureLevel.OLDEST_SERVED) {
      served.complete(null);
    }
  }

  void changed(MembershipChange change) {
    membership = membership.after(change, now.firstPartitions());
    now = new KnownCluster(membership.view(), now.firstPartitions(), now.logic());
  }
}
