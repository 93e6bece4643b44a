package io.tern.chaos.container;

import io.tern.chaos.Security;
import java.util.ArrayList;
import java.util.List;

/**
 * What kind of cluster of containers a run wants.
 *
 * @param name for its folder under target/chaos
 * @param nodes how many it starts with; they take turns in three zones
 * @param nodeFlags what every node is told besides who it is
 * @param jvmFlags what every JVM is told besides its size; a mutation comes this way
 * @param diskBytes size of each node's disk
 * @param security the security features that are switched on
 */
public record ClusterOptions(
    String name,
    int nodes,
    List<String> nodeFlags,
    List<String> jvmFlags,
    long diskBytes,
    Security security) {
  private static final long DISK_BYTES = 1L << 30;
  private static final String PARTITIONS = "--partitions=";
  private static final String LOG_BYTES = "--snapshot-log-bytes";

  /**
   * Three zones, no 60-second waits, and checkpoints often enough to matter in a short run. The
   * number of partitions is fixed, so that queues and topics are scattered over all of them.
   */
  public static ClusterOptions of(String name) {
    return new ClusterOptions(
        name,
        3,
        List.of("--relaxed", PARTITIONS + 6, LOG_BYTES, Integer.toString(1 << 20)),
        List.of(),
        DISK_BYTES,
        Security.NONE);
  }

  public ClusterOptions withNodes(int count) {
    return new ClusterOptions(name, count, nodeFlags, jvmFlags, diskBytes, security);
  }

  /** With so much log between two checkpoints. Below 1 MiB, the log's files are that small too. */
  public ClusterOptions withLogBytes(int bytes) {
    List<String> flags = new ArrayList<>(nodeFlags);
    flags.set(flags.indexOf(LOG_BYTES) + 1, Integer.toString(bytes));
    return new ClusterOptions(name, nodes, List.copyOf(flags), jvmFlags, diskBytes, security);
  }

  /** With so many data partitions; with 0, the cluster chooses them and packs its queues. */
  public ClusterOptions withPartitions(int partitions) {
    List<String> flags = new ArrayList<>(nodeFlags);
    flags.removeIf(flag -> flag.startsWith(PARTITIONS));
    flags.add(PARTITIONS + partitions);
    return new ClusterOptions(name, nodes, List.copyOf(flags), jvmFlags, diskBytes, security);
  }

  public ClusterOptions withNodeFlags(List<String> more) {
    List<String> flags = new ArrayList<>(nodeFlags);
    if (more.stream().anyMatch(flag -> flag.startsWith(PARTITIONS))) {
      flags.removeIf(flag -> flag.startsWith(PARTITIONS));
    }
    flags.addAll(more);
    return new ClusterOptions(name, nodes, List.copyOf(flags), jvmFlags, diskBytes, security);
  }

  public ClusterOptions withDiskBytes(long bytes) {
    return new ClusterOptions(name, nodes, nodeFlags, jvmFlags, bytes, security);
  }

  public ClusterOptions withSecurity(Security features) {
    return new ClusterOptions(name, nodes, nodeFlags, jvmFlags, diskBytes, features);
  }

  public ClusterOptions withJvmFlag(String flag) {
    List<String> flags = new ArrayList<>(jvmFlags);
    flags.add(flag);
    return new ClusterOptions(name, nodes, nodeFlags, List.copyOf(flags), diskBytes, security);
  }
}
