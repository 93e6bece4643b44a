package io.tern.chaos;

import java.util.ArrayList;
import java.util.List;

/** What kind of cluster a suite wants. {@link TernCluster} starts it. */
public record ClusterSpec(
    String name, int nodeCount, List<String> extraFlags, boolean generatesSigningKey) {
  /** A flag of the JVM with which nearly every use of the message index reads or writes rows. */
  public static final String TINY_INDEX_CACHE = "-Dtern.test.indexCacheBytes=4096";

  private static final String PARTITIONS = "--partitions";

  /**
   * The rules of SQS as they are, the 60-second waits included. Several nodes have three
   * partitions, also after more nodes have joined.
   */
  public static ClusterSpec ofNodes(String name, int nodeCount) {
    return new ClusterSpec(
        name, nodeCount, nodeCount == 1 ? List.of() : List.of(PARTITIONS, "3"), false);
  }

  /** With so many data partitions; with 0, their number follows the nodes. */
  public ClusterSpec partitions(int count) {
    List<String> flags = new ArrayList<>(extraFlags);
    int given = flags.indexOf(PARTITIONS);
    if (given >= 0) {
      flags.subList(given, given + 2).clear();
    }
    return new ClusterSpec(name, nodeCount, flags, generatesSigningKey)
        .with(PARTITIONS, Integer.toString(count));
  }

  /** The cluster generates its key for SNS, and does not get that of {@link SigningFiles}. */
  public ClusterSpec generatingSigningKey() {
    return new ClusterSpec(name, nodeCount, extraFlags, true);
  }

  /** Without the 60-second waits after a purge and a deletion. */
  public ClusterSpec relaxed() {
    return with("--relaxed");
  }

  /** Snapshots after so many bytes of log, so that a test need not write gigabytes. */
  public ClusterSpec snapshotLogBytes(long bytes) {
    return with("--snapshot-log-bytes", Long.toString(bytes));
  }

  /** Web servers on loopback may subscribe to topics. */
  public ClusterSpec deliversToLoopback() {
    return with("--delivery-allow", "127.0.0.1");
  }

  /** Nodes with so much heap, as {@code -Xmx} has it. */
  public ClusterSpec heap(String size) {
    return with(ServerCommand.HEAP + size);
  }

  /** Nodes with two outgoing calls of each kind at a time, and 4 MiB for waiting deliveries. */
  public ClusterSpec tinyLimits() {
    return limitsDividedBy(512);
  }

  /** The same with a divisor of the test's choice. */
  public ClusterSpec limitsDividedBy(int divisor) {
    return with("-Dtern.test.limitDivisor=" + divisor);
  }

  /** Nodes that are stopped do not wait for load balancers to see it. */
  public ClusterSpec leavesAtOnce() {
    return with("--stop-notice-seconds", "0");
  }

  /** With these flags too. */
  public ClusterSpec withFlags(String... flags) {
    return with(flags);
  }

  private ClusterSpec with(String... flags) {
    List<String> all = new ArrayList<>(extraFlags);
    all.addAll(List.of(flags));
    return new ClusterSpec(name, nodeCount, List.copyOf(all), generatesSigningKey);
  }
}
