package io.tern.node.catalogue;

import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.PendingEntry;
import io.tern.state.catalogue.ResourceKind;

/**
 * While the logs have a reader, writes into each entry of a data partition how much of the
 * catalogue its leader knew. A replay then never holds a message without the key that it was
 * encrypted with, whatever the clocks said.
 */
public final class CatalogueStamp implements LeaderTask {
  private final CatalogueMirror mirror;

  public CatalogueStamp(CatalogueMirror mirror) {
    this.mirror = mirror;
  }

  /**
   * A leader that has not seen the reader yet knows less than the reader's first backup holds. And
   * the catalogue accepts a reader only when every node can decode the index.
   */
  @Override
  public void ride(PendingEntry entry) {
    if (mirror.resources().all(ResourceKind.LOG_READER).findAny().isPresent()) {
      entry.madeWith(mirror.index());
    }
  }
}
