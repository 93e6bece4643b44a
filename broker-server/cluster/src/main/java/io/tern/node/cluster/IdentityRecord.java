package io.tern.node.cluster;

import io.tern.node.config.NodeFolder;
import io.tern.node.identity.PeerGate;
import io.tern.proto.peer.PeerIdentity;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the {@link PeerGate} the cluster's ID, and stores what the gate has learned, because the
 * next start needs it before the log is replayed. The node calls {@link #look} once a second.
 */
public final class IdentityRecord {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityRecord.class);

  private final PeerGate gate;
  private final NodeFolder folder;
  private final BackupRecord catalogue;
  private final BooleanSupplier proposes;
  private final Executor disk;
  private volatile PeerIdentity stored;
  private CompletableFuture<?> proposing = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> storing = CompletableFuture.completedFuture(null);

  /**
   * @param proposes whether this node is to propose an ID if the cluster has none
   */
  public IdentityRecord(
      PeerGate gate,
      NodeFolder folder,
      BackupRecord catalogue,
      BooleanSupplier proposes,
      Executor disk) {
    this.gate = gate;
    this.folder = folder;
    this.catalogue = catalogue;
    this.proposes = proposes;
    this.disk = disk;
    this.stored = gate.identity();
  }

  /** Never waits; what fails is tried again by the next call. */
  public void look() {
    if (proposing.isDone() && proposes.getAsBoolean()) {
      proposing = catalogue.identify();
    }
    gate.learnClusterId(catalogue.status().getClusterId());
    if (storing.isDone() && !gate.identity().equals(stored)) {
      storing = CompletableFuture.runAsync(this::store, disk);
    }
  }

  private void store() {
    PeerIdentity identity = gate.identity();
    try {
      folder.rememberCluster(identity.getCluster().getId(), identity.getKnownDisksMap());
      stored = identity;
    } catch (IOException failure) {
      LOG.warn("cannot store the cluster's identity: {}", failure.getMessage());
    }
  }
}
