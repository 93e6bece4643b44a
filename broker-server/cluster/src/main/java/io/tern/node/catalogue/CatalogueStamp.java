package io.tern.node.catalogue;

import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.PendingEntry;
import io.tern.state.AppliedEntry;
import io.tern.state.Logic;
import io.tern.state.ReplicatedMachine;
import java.util.function.LongSupplier;

/**
 * Writes into each entry of a data partition how much of the catalogue its leader knew. A replay
 * then never holds a message without the key that it was encrypted with, whatever the clocks said.
 */
public final class CatalogueStamp implements LeaderTask {
  private final LongSupplier catalogueIndex;

  /** An older replica stops at a field that it does not know. */
  private volatile boolean isUnderstood;

  public CatalogueStamp(LongSupplier catalogueIndex) {
    this.catalogueIndex = catalogueIndex;
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    isUnderstood = Logic.LOG_READERS.in(machine.logic());
  }

  @Override
  public void applied(AppliedEntry entry, ReplicatedMachine machine) {
    if (!isUnderstood) {
      begin(machine);
    }
  }

  @Override
  public void ride(PendingEntry entry) {
    if (isUnderstood) {
      entry.madeWith(catalogueIndex.getAsLong());
    }
  }
}
