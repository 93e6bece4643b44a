package io.tern.node.raft;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.ScaledLimits;
import io.tern.node.memory.MemoryShare;
import io.tern.state.MemoryPressure;
import io.tern.state.ReplicatedMachine;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.DefinitionKind;
import io.tern.state.limits.BacklogLimits;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget of a node. Each replica says after every entry what its index holds, and
 * leaders ask before they take something new. Connectors and tables reserve from shares of their
 * own.
 */
public final class NodeMemory {
  private final HeapBudget shares;
  private final MemoryShare connectors;
  private final MemoryShare tables;
  private final MemoryShare events;
  private final AtomicLong held = new AtomicLong();
  private final AtomicInteger replicas = new AtomicInteger();
  private volatile Map<DefinitionKind, Long> definitions = Map.of();
  private volatile long catalogueBytes;
  private volatile boolean heapIsFull;

  /** Nothing is held yet. */
  public NodeMemory(HeapBudget shares) {
    this.shares = shares;
    this.events = new MemoryShare(shares.fanOutBytes());
    this.connectors = new MemoryShare(shares.connectorBytes());
    this.tables = new MemoryShare(shares.tableRequestBytes());
  }

  /** Where mappings, links and delivery streams reserve their batches. */
  public MemoryShare connectors() {
    return connectors;
  }

  /** Where events reserve the copies for their targets. */
  public MemoryShare events() {
    return events;
  }

  /** Where requests for lease tables reserve their parsed form and their answers. */
  public MemoryShare tables() {
    return tables;
  }

  /** One open replica's part. */
  public final class Part {
    private long bytes;
    private boolean open = true;

    private Part() {
      replicas.incrementAndGet();
    }

    /** From now on the replica holds what its machine does. */
    public void holds(ReplicatedMachine machine) {
      if (machine instanceof CatalogueMachine catalogue) {
        definitions = catalogue.definitionBytes();
        catalogueBytes = catalogue.heldBytes();
      }
      holds(machine.heldBytes());
    }

    /** From now on the replica holds so much. */
    public synchronized void holds(long nowBytes) {
      if (open) {
        held.addAndGet(nowBytes - bytes);
        bytes = nowBytes;
      }
    }

    public synchronized long heldBytes() {
      return bytes;
    }

    /** Whether the node takes nothing new. */
    public boolean isLow() {
      return pressure() != MemoryPressure.NORMAL;
    }

    /** The replica is closed, once or more. */
    public synchronized void end() {
      if (open) {
        holds(0);
        open = false;
        replicas.decrementAndGet();
      }
    }
  }

  public Part open() {
    return new Part();
  }

  /** Told of the heap itself, for what no replica counts. */
  public void heapIsFull(boolean full) {
    heapIsFull = full;
  }

  public boolean isHeapFull() {
    return heapIsFull;
  }

  /** What is left of the limit, if it is so little that the largest backlogs are throttled. */
  public OptionalLong shortHeadroomBytes() {
    long freeBytes = Math.max(0, limitBytes() - heldBytes());
    return 100 * freeBytes < BacklogLimits.SHORT_MEMORY_PERCENT * limitBytes()
        ? OptionalLong.of(freeBytes)
        : OptionalLong.empty();
  }

  public MemoryPressure pressure() {
    MemoryPressure pressure = MemoryPressure.of(held.get(), limitBytes());
    return heapIsFull && pressure == MemoryPressure.NORMAL ? MemoryPressure.HIGH : pressure;
  }

  /** What a leader keeps of the newest messages of a partition, sent and published together. */
  public long recentMessageBytes() {
    return shares.recentMessageBytes();
  }

  /**
   * The capacity of one replica's cache of index rows. Half of the node's is shared evenly, and the
   * rest by what the data partitions hold, because one of them may have all queues.
   */
  public long indexCacheBytes(long heldByReplica) {
    double ofData = Math.max(1, Math.max(heldByReplica, held.get() - catalogueBytes));
    double share = (1.0 / Math.max(1, replicas.get()) + heldByReplica / ofData) / 2;
    return ScaledLimits.ofIndexCache((long) (shares.indexCacheBytes() * share));
  }

  /** What all replicas hold. */
  public long heldBytes() {
    return held.get();
  }

  /** What the catalogue's definitions of that kind take of it. */
  public long definitionBytes(DefinitionKind kind) {
    return definitions.getOrDefault(kind, 0L);
  }

  /** What they may hold before nothing new is taken. */
  public long limitBytes() {
    return shares.indexBytes(replicas.get());
  }
}
