package io.tern.state;

import io.tern.state.crossing.CrossingImage;

/** A machine's index as plain data. That of a checkpoint leaves out what index rows hold. */
public sealed interface MachineImage permits PartitionImage, CatalogueImage {

  /** Outboxes and inboxes. */
  CrossingImage crossing();
}
