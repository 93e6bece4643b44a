package io.tern.node.events;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits.Edit;
import io.tern.node.peers.PeerClient;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.state.catalogue.ResourceDefinition;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Definitions that nodes read under a {@link MirrorLease}: their edits wait for all nodes. */
class LeasedDefinitions<D extends Definition> extends Definitions<D> {
  private final Supplier<CompletableFuture<Void>> allNodes;

  LeasedDefinitions(
      NodeContext node, PeerClient peers, Storage storage, Function<ResourceDefinition, D> parser) {
    super(node, storage, parser);
    this.allNodes = () -> MirrorLease.awaitAllNodes(node, peers);
  }

  @Override
  protected <T> CompletableFuture<T> commit(
      Caller caller, Supplier<CompletableFuture<Edit<T>>> decision) {
    return super.commit(caller, decision)
        .thenCompose(result -> caller.bringHome(allNodes.get()).thenApply(_ -> result));
  }
}
