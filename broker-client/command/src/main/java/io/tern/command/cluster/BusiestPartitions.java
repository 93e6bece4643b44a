package io.tern.command.cluster;

import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.Partition;
import io.tern.proto.cluster.PartitionTraffic;
import io.tern.proto.cluster.TrafficSource;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The partitions with the most load, and what causes it. For {@link ClusterStatus}. */
record BusiestPartitions(List<Partition> partitions) {
  private static final int SHOWN = 3;

  static BusiestPartitions of(DescribeClusterResult cluster) {
    return new BusiestPartitions(
        cluster.getPartitionsList().stream()
            .filter(each -> each.hasTraffic() && each.getNumber() > 0)
            .sorted(Comparator.comparingLong(each -> -each.getTraffic().getLoad()))
            .limit(SHOWN)
            .toList());
  }

  /** A table after an empty line; nothing for an idle cluster. */
  List<String> lines() {
    Table table =
        new Table(
            List.of("BUSIEST PARTITIONS", "LEADER", "COMMANDS/S", "KIB/S", "MAIN SOURCES"),
            partitions.stream().map(BusiestPartitions::row).toList());
    return table.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(""), table.lines().stream()).toList();
  }

  private static List<String> row(Partition partition) {
    PartitionTraffic traffic = partition.getTraffic();
    return List.of(
        Integer.toString(partition.getNumber()),
        partition.getLeader(),
        Long.toString(traffic.getCommandsPerSecond()),
        Long.toString(traffic.getBytesPerSecond() / 1_024),
        traffic.getSourcesList().stream()
            .map(each ->
                (each.getKind() + " " + each.getName()).strip() + " (" + each.getPercent() + " %)")
            .collect(Collectors.joining(", ")));
  }

  List<Value> values() {
    return partitions.stream().map(BusiestPartitions::value).toList();
  }

  private static Value value(Partition partition) {
    PartitionTraffic traffic = partition.getTraffic();
    return Value.fields()
        .with("number", partition.getNumber())
        .with("leader", partition.getLeader())
        .with("commandsPerSecond", traffic.getCommandsPerSecond())
        .with("bytesPerSecond", traffic.getBytesPerSecond())
        .with("sources", traffic.getSourcesList().stream().map(BusiestPartitions::value).toList());
  }

  private static Value value(TrafficSource source) {
    return Value.fields()
        .with("kind", source.getKind())
        .withIf(!source.getName().isEmpty(), "name", source.getName())
        .with("percent", source.getPercent());
  }
}
