package io.tern.node.raft;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.TernConfig;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.state.PartitionId;
import io.tern.state.limits.Limits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/**
 * What may be set about replication, checked at start. The configuration makes it, {@link RaftNode}
 * takes it.
 *
 * @param data the node's data folder; below it lie {@code raft/} and {@code partitions/<n>/}
 * @param electionMinMillis a follower that heard nothing for so long at least stands for election
 * @param electionMaxMillis and for so long at most
 * @param firstElectionMinMillis the same before the first election after a start
 * @param firstElectionMaxMillis the same before the first election after a start
 * @param snapshotLogBytes a checkpoint is taken when the log grew by this much
 * @param snapshotIntervalMillis and when it grew at all in this time
 * @param host the address to listen on; the others may know this node by another one
 * @param electionTimeoutMillis what {@code ElectionTimeouts} begins with; where it is longer than
 *     {@code electionMinMillis}, heartbeats still follow the latter
 */
public record RaftSettings(
    Path data,
    int electionMinMillis,
    int electionMaxMillis,
    int firstElectionMinMillis,
    int firstElectionMaxMillis,
    long snapshotLogBytes,
    long snapshotIntervalMillis,
    String host,
    int electionTimeoutMillis) {

  private static final String LOOPBACK = "127.0.0.1";
  private static final long MEBIBYTE = 1024 * 1024;

  /** Closed segments whose entries stay in memory; the open one always does. */
  public static final int CACHED_SEGMENTS = 1;

  /** Small, because Ratis keeps whole segments in the heap, where each collection copies them. */
  private static final long SEGMENT_BYTES = 4 * MEBIBYTE;

  /**
   * Ratis refuses a larger entry and deposes the leader. An entry of ours is at most {@link
   * Limits#ENTRY_BYTES}, and Ratis adds less than the difference.
   */
  public static final int APPEND_BYTES = (int) (3 * MEBIBYTE);

  /** The deadline of a call to another node. */
  public static final long REQUEST_MILLIS = 3_000;

  /** What Ratis adds to an entry: term, index, client and call. */
  static final int ENTRY_OVERHEAD_BYTES = 1_024;

  /** Around a write buffer: what Ratis itself asks for. */
  public static final int WRITE_BUFFER_EXTRA_BYTES = 8;

  public RaftSettings {
    check(electionMinMillis > 0 && electionMinMillis < electionMaxMillis, "election timeouts");
    check(electionTimeoutMillis >= electionMinMillis, "an election timeout below the minimum");
    check(
        firstElectionMinMillis > 0 && firstElectionMinMillis < firstElectionMaxMillis,
        "timeouts of the first election");
    check(snapshotLogBytes >= 4_096, "log bytes between checkpoints, at least 4 KiB");
    check(snapshotIntervalMillis >= 1_000, "time between checkpoints, at least 1 s");
  }

  /** For peers on this machine. */
  public RaftSettings(
      Path data,
      int electionMinMillis,
      int electionMaxMillis,
      int firstElectionMinMillis,
      int firstElectionMaxMillis,
      long snapshotLogBytes,
      long snapshotIntervalMillis) {
    this(
        data,
        electionMinMillis,
        electionMaxMillis,
        firstElectionMinMillis,
        firstElectionMaxMillis,
        snapshotLogBytes,
        snapshotIntervalMillis,
        LOOPBACK,
        electionMinMillis);
  }

  /** As the node is configured. */
  public static RaftSettings of(TernConfig config) {
    RaftSettings settings =
        config.members().size() == 1
            ? single(config.dataDirectory())
            : clustered(config.dataDirectory());
    return settings
        .withSnapshotLogBytes(config.snapshotLogBytes())
        .with(config.peerHost(), config.electionTimeoutMillis());
  }

  /** A node alone: its first election need not wait for anybody. */
  public static RaftSettings single(Path data) {
    return new RaftSettings(data, 500, 1_000, 10, 20, 64 * MEBIBYTE, 600_000);
  }

  /** One of several nodes. */
  public static RaftSettings clustered(Path data) {
    return new RaftSettings(data, 500, 1_000, 500, 1_000, 64 * MEBIBYTE, 600_000);
  }

  /** The same with another amount of log between checkpoints. */
  public RaftSettings withSnapshotLogBytes(long bytes) {
    return new RaftSettings(
        data,
        electionMinMillis,
        electionMaxMillis,
        firstElectionMinMillis,
        firstElectionMaxMillis,
        bytes,
        snapshotIntervalMillis,
        host,
        electionTimeoutMillis);
  }

  /** The same with another address and another election timeout. */
  private RaftSettings with(String address, int timeoutMillis) {
    return new RaftSettings(
        data,
        electionMinMillis,
        electionMaxMillis,
        firstElectionMinMillis,
        firstElectionMaxMillis,
        snapshotLogBytes,
        snapshotIntervalMillis,
        address,
        timeoutMillis);
  }

  /** Refuses limits that contradict Ratis. */
  static void check() {
    check(
        Limits.ENTRY_BYTES + ENTRY_OVERHEAD_BYTES <= APPEND_BYTES,
        "Limits.ENTRY_BYTES, which Ratis must be able to append");
  }

  /** Refuses a replica beyond those that the heap allows, which an outdated plan could order. */
  static void requireRoom(Set<PartitionId> held, PartitionId added) throws IOException {
    int most = HeapBudget.ofThisNode().replicas();
    if (!added.isCatalogue() && held.stream().filter(each -> !each.isCatalogue()).count() >= most) {
      throw new IOException("The heap of this node allows no more than " + most + " replicas");
    }
  }

  /** Only whole files are purged, so checkpoints less than 1 MiB apart get files of that size. */
  public long logFileBytes() {
    return snapshotLogBytes < MEBIBYTE ? snapshotLogBytes : SEGMENT_BYTES;
  }

  public Path raftFolder() {
    return data.resolve("raft");
  }

  /** The folder of a partition's segments and of its vote. */
  public Path logFolder(PartitionId partition) {
    return raftFolder()
        .resolve(RatisNames.group(partition).getUuid().toString())
        .resolve("current");
  }

  Path partitionsFolder() {
    return data.resolve("partitions");
  }

  public Path partitionFolder(int number) {
    return partitionsFolder().resolve(Integer.toString(number));
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("Invalid Raft settings: " + what);
    }
  }
}
