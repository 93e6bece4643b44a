package io.tern.node.destinations;

import io.tern.node.api.Permission;
import java.util.List;
import java.util.Optional;

/** Is asked before objects are stored, because their names can depend on the records. */
@FunctionalInterface
public interface ObjectAccess {
  /** Why one of them must not be written now. */
  Optional<String> refusal(List<Permission> writes);
}
