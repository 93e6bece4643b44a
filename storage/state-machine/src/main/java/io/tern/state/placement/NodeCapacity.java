package io.tern.state.placement;

import io.tern.state.PartitionId;
import java.util.SortedMap;

/**
 * What a node reports about its room for replicas. It is an input of {@link PlacementPlanner}, and
 * not part of the replicated state.
 *
 * @param replicas the replicas of data partitions that its heap allows
 * @param diskBytes the used and the free space of its disk
 * @param freeBytes the space above the disk's reserve
 * @param replicaBytes the disk space of each replica that it holds
 */
public record NodeCapacity(
    int replicas, long diskBytes, long freeBytes, SortedMap<PartitionId, Long> replicaBytes) {}
