package io.tern.node.stats;

import io.tern.node.metrics.MeterName;
import io.tern.node.service.AlertRule;
import io.tern.proto.console.Condition;
import io.tern.proto.console.Severity;
import io.tern.state.limits.LoadLimits;
import java.util.List;

/**
 * The alerts of alerts.yaml that belong to no service, as conditions of the overview. {@link
 * Urgency} ranks them.
 */
enum Alert {
  NO_LEADER(
      "TernNoLeader",
      Severity.BAD,
      "A partition needs a majority of its replicas. Start the nodes that hold them. If all nodes are running,"
          + " check that they can reach each other on the peer and Raft ports."),
  REPLICAS_DIFFER(
      "TernReplicasDiffer",
      Severity.BAD,
      "Compare /replicas on all nodes, and rebuild the node that differs from an empty disk."
          + " Please report this as a bug and attach the logs."),
  REQUESTS_REFUSED(
      "TernRequestsRefused",
      Severity.BAD,
      "If all partitions have a leader, the node is overloaded. Check its CPU and disk."),
  NODE_AWAY(
      "TernNodeAway",
      Severity.LOOK,
      "Check the node's process and its latest log lines. Do not stop any other node until it is back."
          + " If it will not come back, remove it."),
  NOTIFICATIONS_LOST(
      "TernNotificationsLost",
      Severity.LOOK,
      "The topic's page shows which subscriptions and recipients fail, and why. Repair or remove them,"
          + " or give them a dead-letter queue."),
  FAULT(
      "TernFault",
      Severity.LOOK,
      "Search the node's log for \"a request failed\", and report the stack trace as a bug."),
  DISK_FILLS_UP(
      "TernDiskFillsUp",
      Severity.LOOK,
      "Increase the disk size, or find the queue that is growing."),
  STREAM_QUOTA_FILLS_UP(
      "TernStreamQuotaFillsUp",
      Severity.LOOK,
      "Shorten the retention of streams, delete a stream, or increase the disk size or --stream-quota."),
  MEMORY_FILLS_UP(
      "TernMemoryFillsUp",
      Severity.LOOK,
      "Delete definitions that you no longer need, or give the nodes a larger heap."),
  DISK_SLOW("TernDiskSlow", Severity.LOOK, "Check whether other processes are using this disk."),
  LEADERS_CHANGE(
      "TernLeadersChange",
      Severity.LOOK,
      "Unless nodes are being restarted, check for long JVM pauses, a slow disk or packet loss."),
  REPLICAS_MISSING(
      "TernReplicasMissing",
      Severity.LOOK,
      "Add a node, or lower the number with \"tern cluster settings --replicas\". Until then, do not stop any node."),
  OPTIONS_DIFFER(
      "TernOptionsDiffer",
      Severity.LOOK,
      "Give all nodes the same value, and restart those that you have changed, one at a time."),
  MASTER_KEY_UNUSABLE(
      "TernMasterKeyUnusable",
      Severity.LOOK,
      "Do not restart the node. Run \"tern encryption status\" to see what is wrong with its master key."),
  BACKUP_OVERDUE(
      "TernBackupOverdue",
      Severity.LOOK,
      "Read the output of the last scheduled \"tern cluster backup\", and check that its schedule is active."),
  LOG_ARCHIVE_BEHIND(
      "TernLogArchiveBehind",
      Severity.LOOK,
      "Run \"tern cluster log-readers\" to see which archive it is, and read the output of its process."),
  LOG_ARCHIVE_GAP(
      "TernLogArchiveGap",
      Severity.LOOK,
      "The archive begins again with a new backup. Find out why its process was stopped or slow."),
  CERTIFICATE_ENDS(
      "TernCertificateEnds",
      Severity.LOOK,
      "Replace the certificate file. Nodes load it without a restart."),
  OPEN(
      "TernOpen",
      Severity.LOOK,
      "Create an access key for each application, then run \"tern access mode closed\" to require authentication.");

  /** Those that only compare one metric with a threshold. */
  static final List<AlertRule> RULES =
      List.of(
          new AlertRule(
              "TernRecordsDiscarded",
              MeterName.CONNECTOR_DISCARDED,
              0,
              AlertRule.ON_INCREASE,
              "{kind} {connector}",
              "The {kind} {connector} has lost {item}s.",
              "Open its page in the console, or search the node's log for its name, to see what was lost and why."),
          new AlertRule(
              "TernConnectorBehind",
              MeterName.CONNECTOR_RETENTION_RATIO,
              0.5,
              1,
              "{kind} {connector}",
              "The {kind} {connector} is behind by more than half the retention period.",
              "Extend the retention of its source before records expire. Then repair or speed up its destination."),
          new AlertRule(
              "TernClusterPaused",
              MeterName.CLUSTER_PAUSED,
              0,
              0,
              "cluster",
              "The cluster is paused after a restore, and sends nothing until you run \"tern cluster resume\".",
              "If it replaces the original, stop the original and run \"tern cluster resume\". Leave a practice copy paused."),
          new AlertRule(
              "TernDestinationFailing",
              MeterName.DESTINATION_FAILING,
              0,
              1,
              "{destination}",
              "Notifications for {destination} are waiting, because its calls fail (cause: {cause}).",
              "Check that its gateway or server is running, and check the credentials: a push application's key is in its attributes, and other credentials and URLs are in the node's options."),
          new AlertRule(
              "TernDestinationThrottled",
              MeterName.DESTINATION_THROTTLED,
              0,
              1,
              "{destination}",
              "Notifications for {destination} are waiting, because it limits their rate, or that of a recipient.",
              "Send less to the recipients that get most, or ask the provider for a higher limit."),
          new AlertRule(
              "TernNodeStalled",
              MeterName.STALLED,
              0,
              1,
              "node {node}",
              "Node {node} is stuck, unreachable or much slower than the others.",
              "Search the node's log for \"node stalled\", which names the cause. Do not stop any other node."),
          new AlertRule(
              "TernReplicaStalled",
              MeterName.REPLICAS_STALLED,
              0,
              0,
              "node {node}",
              "A replica on {node} has stopped following its partition.",
              "Search the node's log for \"replica stalled\", which names the remedy. Do not stop any other node."),
          new AlertRule(
              "TernSegmentDamaged",
              MeterName.SEGMENTS_DAMAGED,
              0,
              10,
              "node {node}",
              "A file with records of a stream is damaged on {node}.",
              "Search the node's log for \"needs a repair\", and check its disk. The repair needs another replica."),
          new AlertRule(
              "TernZoneHoldsMajority",
              MeterName.MAJORITY_ZONES,
              0,
              10,
              "cluster",
              "One zone holds a majority of some partition's replicas, so its loss would stop queues.",
              "Spread the nodes evenly over three zones."),
          new AlertRule(
              "TernNoRoomForLostNode",
              MeterName.NODES_IRREPLACEABLE,
              0,
              10,
              "cluster",
              "The cluster could not absorb the loss of a node, because the other nodes have too little room for its replicas.",
              "Search the logs for \"no room to replace\", which names the nodes. Add a node to their zones,"
                  + " or give the nodes there more disk space, memory or --stream-quota."),
          new AlertRule(
              "TernBacklogThrottled",
              MeterName.BACKLOG_THROTTLED,
              0,
              0,
              "{resource} of {account}",
              "New messages are throttled for the {resource} of account {account} (reason: {reason}).",
              "Consume or purge its messages, shorten its retention, or give it more room."),
          new AlertRule(
              "TernPartitionSaturated",
              MeterName.PARTITION_BUSY,
              LoadLimits.SATURATED,
              5,
              "partition {partition}",
              "Partition {partition} is near its maximum throughput, mostly because of {resource}.",
              "Tern moves standard queues by itself if cores are idle. Use batches, move a pinned or dead-letter queue with \"tern queue place\", or divide the traffic of a FIFO queue or a topic."),
          new AlertRule(
              "TernResourceFailing",
              MeterName.RESOURCE_FAILING,
              0,
              0,
              "{resource}",
              "The {kind} {connector} is failing.",
              "Repair or create the target that its last error names, or give it the permission that it lacks."));

  private final String text;
  private final Severity severity;
  private final String advice;

  Alert(String text, Severity severity, String advice) {
    this.text = text;
    this.severity = severity;
    this.advice = advice;
  }

  static boolean isLoss(Condition condition) {
    return List.of(NOTIFICATIONS_LOST.text, "TernRecordsDiscarded").contains(condition.getName());
  }

  /** As Prometheus calls it. */
  String text() {
    return text;
  }

  String advice() {
    return advice;
  }

  Condition.Builder about(String about, String sentence) {
    return Condition.newBuilder()
        .setName(text)
        .setSeverity(severity)
        .setAbout(about)
        .setSentence(sentence)
        .setAdvice(advice);
  }
}
