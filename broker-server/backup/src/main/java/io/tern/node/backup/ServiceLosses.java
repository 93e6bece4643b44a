package io.tern.node.backup;

import io.tern.state.CatalogueImage;
import io.tern.state.ReplicatedMachine;
import java.util.List;

/**
 * Tells {@link Rescue} what a service will drop because the rescued catalogue does not define it.
 */
@FunctionalInterface
public interface ServiceLosses {
  /** The lines for the report on one data partition. */
  List<String> of(CatalogueImage catalogue, ReplicatedMachine partition);
}
