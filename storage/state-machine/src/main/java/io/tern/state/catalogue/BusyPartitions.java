package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that new queues, topics and shards avoid. The controller measures the load and
 * records the list in the catalogue, so that every replica places a new resource alike.
 */
public final class BusyPartitions {
  public static final ResourceKey KEY = new ResourceKey(ResourceKind.BUSY_PARTITIONS, "", "", "");

  private BusyPartitions() {}

  /** Whether the record lists the partition. Without a record none is busy. */
  public static boolean lists(@Nullable ResourceDefinition record, PartitionId partition) {
    return record != null && record.attributes().containsKey(name(partition));
  }

  /** The attributes of a record that lists these. */
  public static SortedMap<String, String> attributes(Collection<PartitionId> busy) {
    SortedMap<String, String> attributes = new TreeMap<>();
    busy.forEach(partition -> attributes.put(name(partition), "busy"));
    return attributes;
  }

  private static String name(PartitionId partition) {
    return Integer.toString(partition.number());
  }
}
