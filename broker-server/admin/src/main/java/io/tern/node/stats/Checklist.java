package io.tern.node.stats;

import io.tern.node.encryption.KeyNeeds;
import io.tern.proto.cluster.BackupStatus;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.LogReader;
import io.tern.proto.cluster.Node;
import io.tern.proto.cluster.NodeState;
import io.tern.proto.console.GetClusterMapResult;
import io.tern.proto.console.NodeFigures;
import io.tern.proto.console.ProductionCheck;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The items of the production checklist that a cluster can test, for the command and the console.
 */
record Checklist(
    GetClusterMapResult map, boolean requiresAuthentication, KeyNeeds keys, long nowMillis) {
  private static final int ZONES = 3;
  private static final long LEAST_BESIDE_HEAP_BYTES = 640L << 20;
  private static final long MOST_BESIDE_HEAP_BYTES = 3L << 29;
  private static final long CLOCK_MILLIS = 1_000;

  /** As the default of {@code --max-age}. */
  private static final long BACKUP_SECONDS = TimeUnit.HOURS.toSeconds(26);

  List<ProductionCheck> checks() {
    return Stream.of(
            List.of(nodes(), zones(), replicas(), options()),
            security(),
            machines(),
            List.of(backup(), logArchive()))
        .flatMap(List::stream)
        .toList();
  }

  private ProductionCheck nodes() {
    return check(
        "nodes",
        "All nodes are ready.",
        first(
            named(members(), node -> !node.getReady(), "Not ready or not responding: %s."),
            named(
                members(),
                node -> node.getMemoryBytes() == 0,
                "Not checked, because just started: %s.")),
        "Read their logs and /health/ready, and check again.");
  }

  private ProductionCheck zones() {
    DescribeClusterResult cluster = map.getCluster();
    long zones =
        cluster.getNodesList().stream()
            .filter(node -> node.getState() == NodeState.ACTIVE)
            .map(Node::getZone)
            .distinct()
            .count();
    return check(
        "zones",
        "The replicas are placed so that no zone holds a majority.",
        first(
            when(zones < ZONES, "The nodes are in only " + TextFormats.count(zones, "zone") + "."),
            when(
                cluster.getPartitionsList().stream()
                    .anyMatch(each -> each.getReplicasCount() < ZONES),
                "Some partitions have fewer than three replicas."),
            when(
                cluster.getMajorityZonesCount() > 0,
                "A majority of some partition's replicas is in "
                    + String.join(", ", cluster.getMajorityZonesList())
                    + ".")),
        "Spread the nodes evenly over three zones (chart: zones.spread), and keep at least three"
            + " replicas (tern cluster settings --replicas).");
  }

  private ProductionCheck replicas() {
    return check(
        "replicas",
        "No partition lacks a replica.",
        ClusterMap.missingReplicas(map.getCluster()).orElse(""),
        Alert.REPLICAS_MISSING.advice());
  }

  private ProductionCheck options() {
    return check(
        "options",
        "The nodes agree on the account, the region and the other shared options.",
        SharedOptions.differences(members().toList()).orElse(""),
        Alert.OPTIONS_DIFFER.advice());
  }

  private List<ProductionCheck> security() {
    long soonMillis = nowMillis + TimeUnit.DAYS.toMillis(NodeAlerts.CERTIFICATE_DAYS);
    LongSummaryStatistics expiry =
        members()
            .mapToLong(NodeFigures::getCertificateExpiryMillis)
            .filter(millis -> millis > 0)
            .summaryStatistics();
    return List.of(
        check(
            "authentication",
            "Authentication is required.",
            when(!requiresAuthentication, "Anyone who can reach the cluster has full access."),
            Alert.OPEN.advice()),
        check(
            "client-tls",
            "Clients must use TLS.",
            on(node -> !node.getTls(), "Clients can connect to %s without TLS."),
            "Set --tls-certificate, --tls-key and --tls-clients required (chart: tls.clients)."),
        check(
            "node-tls",
            "Nodes must use TLS with each other.",
            on(node -> !node.getNodeTls(), "The peer and Raft ports of %s do not require TLS."),
            "Step --node-tls through accept and prefer to require (chart: tls.nodes)."),
        check(
            "certificates",
            expiry.getCount() == 0
                ? "No certificates are in use."
                : "The next certificate expires in "
                    + TextFormats.span(Math.max(0, expiry.getMin() - nowMillis) / 1_000)
                    + ".",
            on(
                node ->
                    node.getCertificateExpiryMillis() > 0
                        && node.getCertificateExpiryMillis() < soonMillis,
                "A certificate of %s has expired, or expires within a week."),
            Alert.CERTIFICATE_ENDS.advice()),
        encryption());
  }

  private ProductionCheck encryption() {
    String problem = keys.nodeProblem().orElse("");
    return check(
        "encryption",
        "Data is encrypted at rest.",
        first(problem, when(!map.getEncrypted(), "Messages and secrets are stored unencrypted.")),
        problem.isEmpty()
            ? "Give all nodes a master key with --master-key-file (chart: encryption.secret)."
            : Alert.MASTER_KEY_UNUSABLE.advice());
  }

  /** RocksDB's caches and the buffers outside the heap are sized by the heap. */
  private static long neededBytes(long heapBytes) {
    return heapBytes
        + Math.clamp(heapBytes * 3 / 2, LEAST_BESIDE_HEAP_BYTES, MOST_BESIDE_HEAP_BYTES);
  }

  private List<ProductionCheck> machines() {
    return List.of(
        check(
            "memory",
            "Every node has enough memory beside its heap.",
            on(
                node -> node.getMemoryBytes() < neededBytes(node.getHeapMaxBytes()),
                "Too little memory is left beside the heap on %s."),
            "Leave 1.5 times the heap beside it, from 640 MiB to 1.5 GiB (chart: resources.limits.memory and heap)."),
        check(
            "heap",
            "Every heap has room for more queues, topics and other resources.",
            on(
                node -> node.getIndexBytes() > NodeAlerts.MOST_MEMORY * node.getIndexLimitBytes(),
                "The heap of %s is nearly full."),
            Alert.MEMORY_FILLS_UP.advice()),
        check(
            "disk",
            "At least a fifth of every disk is free.",
            on(
                node ->
                    node.getDiskFreeBytes() < NodeAlerts.LEAST_FREE_DISK * node.getDiskSizeBytes(),
                "Less than a fifth of the disk is free on %s."),
            Alert.DISK_FILLS_UP.advice()),
        check(
            "clocks",
            "The clocks agree within a second.",
            on(
                node -> node.getClockDifferenceMillis() > CLOCK_MILLIS,
                "The clock of %s is more than a second away from that of "
                    + map.getCluster().getNodeId()
                    + "."),
            "Synchronize the clocks of all machines with NTP."));
  }

  private ProductionCheck backup() {
    String missingKey = keys.missingBackupKey().orElse("");
    if (!missingKey.isEmpty()) {
      return check(
          "backup",
          "",
          "The newest backup needs the master key " + missingKey + ", which no node has.",
          "Take a new backup, or give that key back to the nodes as a further line of their key file.");
    }
    BackupStatus backups = map.getCluster().getBackups();
    long ageSeconds = Math.max(0, nowMillis - backups.getNewest().getMarkMillis()) / 1_000;
    long maxSeconds = backups.getMaxAgeSeconds() > 0 ? backups.getMaxAgeSeconds() : BACKUP_SECONDS;
    String age =
        backups.hasNewest()
            ? "The newest backup is " + TextFormats.span(ageSeconds) + " old."
            : "No backup is recorded.";
    return check(
        "backup",
        age,
        when(!backups.hasNewest() || ageSeconds > maxSeconds, age),
        "Schedule \"tern cluster backup PLACE --keep 7\" (chart: backup.enabled), or read the output"
            + " of its last run.");
  }

  private ProductionCheck logArchive() {
    List<LogReader> readers = map.getCluster().getLogReadersList();
    long limitMillis = TimeUnit.SECONDS.toMillis(NodeAlerts.LOG_ARCHIVE_SECONDS);
    return check(
        "log-archive",
        "The log is archived, so any moment can be restored.",
        first(
            when(
                readers.isEmpty(),
                "The log is not archived, so a restore loses everything since the last backup."),
            when(
                readers.stream().allMatch(each -> each.getBehindMillis() > limitMillis),
                "The log archive is more than a minute behind.")),
        readers.isEmpty()
            ? "Run \"tern cluster backup PLACE --follow\" (systemd: tern-log-archive.service; chart: backup.archiveLog)."
            : Alert.LOG_ARCHIVE_BEHIND.advice());
  }

  private Stream<NodeFigures> members() {
    List<String> gone =
        map.getCluster().getNodesList().stream()
            .filter(
                node -> node.getState() == NodeState.LOST || node.getState() == NodeState.REMOVED)
            .map(Node::getId)
            .toList();
    return map.getNodesList().stream().filter(node -> !gone.contains(node.getId()));
  }

  /** Nodes that report nothing fail the check of the nodes instead. */
  private String on(Predicate<NodeFigures> fails, String sentence) {
    return named(members().filter(node -> node.getMemoryBytes() > 0), fails, sentence);
  }

  private static String named(
      Stream<NodeFigures> nodes, Predicate<NodeFigures> fails, String sentence) {
    List<String> names = nodes.filter(fails).map(NodeFigures::getId).toList();
    return when(!names.isEmpty(), sentence.replace("%s", String.join(", ", names)));
  }

  private static String first(String... findings) {
    return Stream.of(findings).filter(each -> !each.isEmpty()).findFirst().orElse("");
  }

  /** A finding is a sentence, or empty if there is none. */
  private static String when(boolean fails, String finding) {
    return fails ? finding : "";
  }

  private static ProductionCheck check(String name, String good, String finding, String fix) {
    return ProductionCheck.newBuilder()
        .setName(name)
        .setPassed(finding.isEmpty())
        .setDetail(finding.isEmpty() ? good : finding)
        .setFix(finding.isEmpty() ? "" : fix)
        .build();
  }
}
