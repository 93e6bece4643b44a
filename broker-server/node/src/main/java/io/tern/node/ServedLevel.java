package io.tern.node;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.identity.OlderPeers;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds back the start of a node until its cluster has a feature level that this version serves.
 *
 * @param caughtUp ends when the mirror has all that the catalogue's leader has, or fails
 */
record ServedLevel(
    CatalogueMirror mirror, OlderPeers older, Supplier<CompletableFuture<Void>> caughtUp) {

  /**
   * @throws IOException if nodes of an earlier release keep the level down
   */
  void await() throws IOException, InterruptedException {
    CompletableFuture<Void> served = mirror.hasServedLevel();
    // A node without data learns the level only from the cluster.
    CompletableFuture<Void> known = older.met().thenComposeAsync(_ -> untilCaughtUp());
    var _ = NodePorts.await(CompletableFuture.anyOf(served, known, older.refused()));
    if (!served.isDone()) {
      throw new IOException("another node runs an earlier version: " + OlderPeers.REFUSAL);
    }
    older.hasOldData(false);
  }

  private CompletableFuture<Void> untilCaughtUp() {
    return mirror.hasServedLevel().isDone()
        ? mirror.hasServedLevel()
        : caughtUp.get().exceptionallyComposeAsync(_ -> untilCaughtUp());
  }
}
