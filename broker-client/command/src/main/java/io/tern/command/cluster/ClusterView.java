package io.tern.command.cluster;

import io.tern.command.output.Answer;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.proto.cluster.BackupStatus;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.Node;
import io.tern.proto.cluster.NodeState;
import io.tern.proto.cluster.Partition;
import io.tern.proto.cluster.Replica;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster in tables and as data. For the commands of this package. */
final class ClusterView {
  private final DescribeClusterResult cluster;

  ClusterView(DescribeClusterResult cluster) {
    this.cluster = cluster;
  }

  /** How the cluster is, in a few lines. */
  Answer status(BusiestPartitions busiest) {
    List<String> away = unreachable();
    String names = away.isEmpty() ? "" : "; not responding: " + String.join(", ", away);
    long nodes = members().size();
    long reachable = nodes - away.size();
    long led = cluster.getPartitionsList().stream().filter(this::serves).count();
    List<Replica> replicas = replicas().toList();
    long healing = replicas.stream().filter(Replica::getHealing).count();
    long silent = replicas.stream().filter(replica -> !replica.hasApplied()).count();
    long queues = cluster.getPartitionsList().stream().mapToLong(Partition::getQueues).sum();
    long moves = cluster.getPartitionsList().stream().filter(Partition::hasMove).count();
    long partitions = cluster.getPartitionsCount();
    String trouble = led == partitions ? "degraded" : led == 0 ? "down" : "in part down";
    List<List<String>> pairs =
        new ArrayList<>(
            List.of(
                List.of("state", isHealthy() ? "healthy" : trouble),
                List.of("nodes", reachable + " of " + nodes + " reachable" + names),
                List.of("partitions", leaders(led)),
                List.of(
                    "replicas",
                    replicas.size()
                        + (healing == 0 ? "" : ", " + healing + " being repaired")
                        + (silent == 0 ? "" : ", " + silent + " not responding")),
                List.of("moves", moves + " partitions get or lose a replica"),
                List.of("queues", Long.toString(queues)),
                List.of("backup", newestBackup().orElse("none recorded")),
                List.of("asked", cluster.getNodeId() + ", tern " + cluster.getVersion())));
    pairs.addAll(notices());
    return new Answer(
        Stream.concat(Table.pairs(pairs).stream(), busiest.lines().stream()).toList(),
        upkeepFields()
            .with("healthy", isHealthy())
            .with("nodes", nodes)
            .with("reachableNodes", reachable)
            .with("partitions", partitions)
            .with("ledPartitions", led)
            .with("replicas", replicas.size())
            .with("healingReplicas", healing)
            .with("silentReplicas", silent)
            .with("moves", moves)
            .with("queues", queues)
            .with("busiestPartitions", busiest.values())
            .with("logic", cluster.getLogic())
            .with("nodeId", cluster.getNodeId())
            .with("version", cluster.getVersion()));
  }

  boolean isHealthy() {
    return unreachable().isEmpty()
        && stalled().isEmpty()
        && cluster.getPartitionsList().stream().noneMatch(this::isFragile)
        && cluster.getPartitionsList().stream().allMatch(this::serves)
        && replicas().allMatch(replica -> replica.hasApplied() && !replica.getHealing());
  }

  /** It lacks replicas, and cannot lose another. A move may count one that is not complete yet. */
  private boolean isFragile(Partition partition) {
    return cluster.getPartitionsLackingReplicasList().contains(partition.getNumber())
        && (partition.getReplicasCount() < 3 || partition.hasMove());
  }

  /** As in the overview, the catalogue does not count as a partition. */
  private String leaders(long led) {
    boolean isCatalogueLed =
        cluster.getPartitionsList().stream()
            .anyMatch(each -> each.getNumber() == 0 && serves(each));
    return "%d of %d have a leader%s"
        .formatted(
            led - (isCatalogueLed ? 1 : 0),
            Math.max(0, cluster.getPartitionsCount() - 1),
            isCatalogueLed ? "" : "; the catalogue has no leader");
  }

  /** Followers go on naming a leader that has fallen silent. */
  private boolean serves(Partition partition) {
    return isLed(partition) && !unreachable().contains(partition.getLeader());
  }

  private List<String> unreachable() {
    return members().stream().filter(node -> !node.getReachable()).map(Node::getId).toList();
  }

  private Stream<Replica> replicas() {
    return cluster.getPartitionsList().stream().flatMap(each -> each.getReplicasList().stream());
  }

  private List<List<String>> notices() {
    List<List<String>> pairs = new ArrayList<>();
    if (cluster.getBackups().getPaused()) {
      pairs.add(
          List.of(
              "paused",
              "the cluster was restored, and sends nothing until you run \"tern cluster resume\""));
    }
    stalled()
        .forEach(node -> pairs.add(List.of("warning", node + " is stalled; its log says why")));
    for (Node node : cluster.getNodesList()) {
      if (node.getState() == NodeState.REMOVED && node.getReplicas() > 0) {
        pairs.add(
            List.of(
                "warning", node.getId() + " is removed, but still holds replicas; keep its data"));
      }
    }
    if (cluster.getPartitionsLackingReplicasCount() > 0) {
      pairs.add(
          List.of(
              "warning",
              "%d of the partitions have fewer than %d replicas; add a node, or lower the setting"
                  .formatted(
                      cluster.getPartitionsLackingReplicasCount(),
                      cluster.getSettings().getReplicas())));
    }
    for (String zone : cluster.getMajorityZonesList()) {
      pairs.add(
          List.of(
              "warning",
              "zone " + zone + " holds a majority of replicas, so its loss would stop queues"));
    }
    if (cluster.getPendingLogic() > 0) {
      pairs.add(
          List.of(
              "upgrade",
              "level %d waits for \"tern cluster finalize\": %s"
                  .formatted(
                      cluster.getPendingLogic(),
                      String.join(", ", cluster.getPendingFeaturesList()))));
    }
    return pairs;
  }

  private List<String> stalled() {
    return members().stream().filter(Node::getStalled).map(Node::getId).toList();
  }

  private List<Node> members() {
    return cluster.getNodesList().stream()
        .filter(node -> node.getState() != NodeState.LOST)
        .filter(node -> node.getState() != NodeState.REMOVED)
        .toList();
  }

  private Value.Fields upkeepFields() {
    String id = cluster.getBackups().getClusterId();
    return Value.fields()
        .with("paused", cluster.getBackups().getPaused())
        .with("pendingLogic", cluster.getPendingLogic())
        .with("pendingFeatures", Value.texts(cluster.getPendingFeaturesList()))
        .with("majorityZones", Value.texts(cluster.getMajorityZonesList()))
        .with("partitionsLackingReplicas", cluster.getPartitionsLackingReplicasCount())
        .with("unreachableNodes", Value.texts(unreachable()))
        .with("stalledNodes", Value.texts(stalled()))
        .withIf(!id.isEmpty(), "clusterId", id)
        .withIf(newestBackup().isPresent(), "newestBackup", newestBackup().orElse(""));
  }

  private Optional<String> newestBackup() {
    return Optional.of(cluster.getBackups())
        .filter(BackupStatus::hasNewest)
        .map(backups -> Instant.ofEpochMilli(backups.getNewest().getMarkMillis()).toString());
  }

  Answer nodes() {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (Node node : cluster.getNodesList()) {
      rows.add(
          List.of(
              node.getId(),
              node.getZone(),
              node.getState().name().toLowerCase(Locale.ROOT),
              orDash(node.getApiAddress()),
              orDash(node.getPeerAddress()),
              node.getReachable() ? "yes" : "no",
              Integer.toString(node.getReplicas()),
              Long.toString(Integer.toUnsignedLong(node.getPartitionsLed()))));
      values.add(
          Value.fields()
              .with("id", node.getId())
              .with("zone", node.getZone())
              .withIf(!node.getApiAddress().isEmpty(), "apiAddress", node.getApiAddress())
              .with("peerAddress", node.getPeerAddress())
              .with("state", node.getState().name().toLowerCase(Locale.ROOT))
              .with("reachable", node.getReachable())
              .with("knownLogic", node.getKnownLogic())
              .with("replicas", node.getReplicas())
              .with("partitionsLed", Integer.toUnsignedLong(node.getPartitionsLed())));
    }
    Table table =
        new Table(
            List.of(
                "NODE",
                "ZONE",
                "STATE",
                "API ADDRESS",
                "PEER ADDRESS",
                "REACHABLE",
                "REPLICAS",
                "LEADS"),
            rows);
    return Answer.of(table, "no nodes", Value.fields().with("nodes", values));
  }

  Answer partitions() {
    List<List<String>> rows = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (Partition partition : cluster.getPartitionsList()) {
      long number = Integer.toUnsignedLong(partition.getNumber());
      rows.add(
          List.of(
              number == 0 ? "0 (catalogue)" : Long.toString(number),
              orDash(partition.getLeader()),
              Long.toString(partition.getTerm()),
              Long.toString(partition.getQueues()),
              lag(partition),
              replicas(partition),
              partition.hasMove() ? Moves.text(partition.getMove()) : "-"));
      values.add(value(partition, number));
    }
    Table table =
        new Table(
            List.of("PARTITION", "LEADER", "TERM", "QUEUES", "LAG", "REPLICAS", "MOVE"), rows);
    List<Integer> packed = cluster.getPackedPartitionsList();
    String hint =
        "New queues and topics go to partition "
            + String.join(" or ", packed.stream().map(String::valueOf).toList())
            + ".";
    return Answer.of(table, "no partitions", Value.fields().with("partitions", values))
        .and(
            packed.isEmpty() ? List.of() : List.of("", hint),
            "packedPartitions",
            packed.stream().map(Value.Whole::new).toList());
  }

  private static Value value(Partition partition, long number) {
    List<Value> replicas = new ArrayList<>();
    for (Replica replica : partition.getReplicasList()) {
      Value.Fields told =
          Value.fields().with("nodeId", replica.getNodeId()).with("healing", replica.getHealing());
      replicas.add(replica.hasApplied() ? told.with("applied", replica.getApplied()) : told);
    }
    Value.Fields fields =
        Value.fields()
            .with("number", number)
            .with("catalogue", number == 0)
            .withIf(isLed(partition), "leader", partition.getLeader())
            .with("term", partition.getTerm())
            .with("queues", partition.getQueues())
            .with("commandsPerSecond", partition.getTraffic().getCommandsPerSecond())
            .with("bytesPerSecond", partition.getTraffic().getBytesPerSecond())
            .with("replicas", replicas);
    return partition.hasMove() ? fields.with("move", Moves.value(partition.getMove())) : fields;
  }

  /** How many entries the slowest replica that answers is behind the fastest. */
  private static String lag(Partition partition) {
    LongSummaryStatistics applied =
        partition.getReplicasList().stream()
            .filter(Replica::hasApplied)
            .mapToLong(Replica::getApplied)
            .summaryStatistics();
    return applied.getCount() == 0 ? "-" : Long.toString(applied.getMax() - applied.getMin());
  }

  private static String replicas(Partition partition) {
    return partition.getReplicasList().stream()
        .map(replica -> replica.getNodeId() + condition(replica))
        .collect(Collectors.joining(", "));
  }

  private static String condition(Replica replica) {
    if (replica.getHealing()) {
      return " (heals)";
    }
    return replica.hasApplied() ? "" : " (silent)";
  }

  private static boolean isLed(Partition partition) {
    return !partition.getLeader().isEmpty();
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
