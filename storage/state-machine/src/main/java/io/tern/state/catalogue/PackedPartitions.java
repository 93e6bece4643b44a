package io.tern.state.catalogue;

import io.tern.state.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The few partitions that queues and topics share, so that their commands share log entries. The
 * controller chooses them and records them in the catalogue. They do not apply once an operator has
 * fixed the number of partitions.
 *
 * @param members in the order in which they were chosen
 * @param avoided the members that are saturated or crowded; later members stand in for them
 */
public record PackedPartitions(List<PartitionId> members, List<PartitionId> avoided) {

  public static final ResourceKey KEY =
      new ResourceKey(ResourceKind.BUSY_PARTITIONS, "", "", "packed");

  private static final String MEMBERS = "members";
  private static final String AVOIDED = "avoided";

  /** Until the controller has recorded a choice, the first partition takes everything. */
  public static PackedPartitions of(@Nullable ResourceDefinition record) {
    return record == null
        ? new PackedPartitions(List.of(new PartitionId(1)), List.of())
        : new PackedPartitions(parse(record, MEMBERS), parse(record, AVOIDED));
  }

  /** The partitions for new queues and topics; never empty. */
  public List<PartitionId> usable() {
    List<PartitionId> usable = members.stream().filter(each -> !avoided.contains(each)).toList();
    return usable.isEmpty() ? members : usable;
  }

  public SortedMap<String, String> attributes() {
    return new TreeMap<>(Map.of(MEMBERS, text(members), AVOIDED, text(avoided)));
  }

  private static String text(List<PartitionId> partitions) {
    return partitions.stream()
        .map(each -> Integer.toString(each.number()))
        .collect(Collectors.joining(","));
  }

  private static List<PartitionId> parse(ResourceDefinition record, String name) {
    return Stream.of(record.attributes().getOrDefault(name, "").split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(each -> new PartitionId(Integer.parseInt(each)))
        .toList();
  }
}
