package io.tern.node.config;

import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;

/**
 * How a node's heap is divided. One figure, the heap, follows the memory of a machine or container,
 * and all that a node keeps in it follows the heap.
 *
 * @param heapBytes the most that the JVM takes
 */
public record HeapBudget(long heapBytes) {
  private static final long MEBIBYTE = 1 << 20;

  /** What a node holds that serves nobody: its own objects, connections, caches of names. */
  private static final long NODE_BYTES = 32 * MEBIBYTE;

  /** Few replicas leave a part of the bytes for logs to others that may come. */
  private static final int SHARERS = 8;

  private static final long LEAST_LOG_OF_EACH = 14 * MEBIBYTE;
  private static final long LEAST_LOG_BYTES = 64 * MEBIBYTE;
  private static final long MOST_LOG_BYTES = 256 * MEBIBYTE;

  /** Of this JVM. */
  public static HeapBudget ofThisNode() {
    return new HeapBudget(Runtime.getRuntime().maxMemory());
  }

  /** The replicas of data partitions that the node takes. */
  public int replicas() {
    return Math.clamp(
        heapBytes / ClusterLimits.REPLICA_HEAP_BYTES,
        ClusterLimits.NODE_REPLICAS,
        ClusterLimits.MOST_NODE_REPLICAS);
  }

  /** Buffers of the log, and entries of it kept in memory, of all partitions. */
  private long logBytes() {
    return Math.clamp(heapBytes / 4, LEAST_LOG_BYTES, MOST_LOG_BYTES);
  }

  /** The newest messages of one led partition, kept for quick receives. */
  public long recentMessageBytes() {
    return Math.clamp(heapBytes / 64, MEBIBYTE, Limits.RECENT_MESSAGE_BYTES);
  }

  /** The cached index rows of all replicas. */
  public long indexCacheBytes() {
    return heapBytes / 16;
  }

  /** The text of the cached policies. Parsed, a character takes several bytes. */
  public int policyCharacters() {
    return (int) Math.min(heapBytes / 256, AccessLimits.READY_POLICY_CHARACTERS);
  }

  /** Figures of queues, for people who look. */
  public long figureBytes() {
    return heapBytes / 16;
  }

  /** The batches that mappings, links and delivery streams are delivering. */
  public long connectorBytes() {
    return heapBytes / 6;
  }

  /** The copies of events on their way into the log. */
  public long fanOutBytes() {
    return heapBytes / 8;
  }

  /** The notifications that are on their way to endpoints. */
  public long notificationBytes() {
    return heapBytes / 8;
  }

  /** The parsed patterns and targets of all rules. */
  public long ruleBytes() {
    return heapBytes / 8;
  }

  /** Parsed requests for lease tables, and their answers. */
  public long tableRequestBytes() {
    return heapBytes / 10;
  }

  /**
   * The items of lease tables with the indexes that are built, unless their size limit is higher.
   */
  public long tableItemBytes() {
    return heapBytes / 4;
  }

  /** While lease tables are no larger, the contents of their items stay in memory. */
  public long tableCacheBytes() {
    return heapBytes / 16;
  }

  /** Bodies of requests under way. */
  public long requestBytes() {
    return Math.clamp(heapBytes / 8, 2L * Limits.REQUEST_BYTES, Limits.REQUEST_BYTES_HELD);
  }

  /** Events of streaming answers that the clients of one port have not read yet. */
  public long unreadEventBytes() {
    return ConnectionLimits.SMALL_REQUEST_BYTES_HELD + Math.max(heapBytes / 16, 16 * MEBIBYTE);
  }

  /** Large answers of one kind that clients have not read yet. */
  public long unreadAnswerBytes() {
    return ConnectionLimits.SMALL_REQUEST_BYTES_HELD + Math.max(heapBytes / 8, 32 * MEBIBYTE);
  }

  /**
   * The indexes of all replicas: what clients make grow.
   *
   * @param replicas how many there are; each has a log and newest messages besides
   */
  public long indexBytes(int replicas) {
    long logs =
        Math.max(logBytes() * Math.min(replicas, SHARERS) / SHARERS, replicas * LEAST_LOG_OF_EACH);
    long besides = NODE_BYTES + logs + replicas * recentMessageBytes();
    return Math.max(heapBytes / 6, heapBytes * 11 / 20 - besides);
  }
}
