package io.tern.node.sqs;

import io.tern.node.api.Caller;
import io.tern.node.api.QueueDirectory;
import io.tern.protocols.TernException;
import io.tern.state.FeatureLevel;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.QueueAttributes;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives a new queue the region of its creator; {@link QueueDirectory} then hides it from other
 * regions. The queue of a creator that names no region is shared, but only callers in the node's
 * region can purge or delete it.
 */
final class QueueRegions {

  private final QueueDirectory directory;
  private final boolean isRelaxed;

  QueueRegions(QueueDirectory directory, boolean isRelaxed) {
    this.directory = directory;
    this.isRelaxed = isRelaxed;
  }

  /** The attributes for the command that creates a queue. */
  SortedMap<String, String> withRegion(Caller caller, SortedMap<String, String> attributes) {
    boolean namesRegion = caller.identity().namesRegion();
    if ((isRelaxed && !namesRegion)
        || !FeatureLevel.SAFE_DEFAULTS.in(directory.mirror().cluster().logic())) {
      return attributes;
    }
    SortedMap<String, String> placed = new TreeMap<>(attributes);
    placed.put(QueueAttributes.REGION, namesRegion ? caller.region() : QueueAttributes.ALL_REGIONS);
    return placed;
  }

  /** Returns the queue if the caller's region may purge and delete it. */
  QueueDefinition requireAtHome(Caller caller, QueueDefinition queue) {
    if (QueueAttributes.ALL_REGIONS.equals(queue.attributes().get(QueueAttributes.REGION))
        && !caller.region().equals(directory.region())) {
      throw new TernException(
          ErrorCode.INVALID_PARAMETER_VALUE,
          ("The queue %s is shared by all regions, so only a client in the nodes' region %s can purge"
                  + " or delete it. Use that region, or start the nodes with --region %s.")
              .formatted(queue.name().name(), directory.region(), caller.region()));
    }
    return queue;
  }
}
