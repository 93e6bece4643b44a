package io.tern.node.raft.segments;

import io.tern.disk.Segment;
import io.tern.disk.SegmentDamaged;
import io.tern.disk.SegmentStore;
import io.tern.disk.StorageFailure;
import io.tern.disk.StoreClosed;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.RaftPorts;
import io.tern.node.raft.RoundWorker;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.limits.CatchUpLimits;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the damaged segments of this node's replicas from the other members, while the replicas
 * go on leading or following. {@code RaftMaintenance} calls {@link #beginRound} once a second.
 */
public final class SegmentRepairs {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentRepairs.class);

  /** A segment that could not be repaired, and when to try again. */
  private record Retry(int failures, long dueNanos) {}

  private final RaftNode node;
  private final RaftPorts ports;
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Never interrupted: that would fail a sync of the store, and with it the next checkpoint. */
  private final Executor worker = RoundWorker.named("segment-repair");

  /** By partition and path. Used by the worker alone. */
  private final Map<PartitionId, Map<String, Retry>> retries = new HashMap<>();

  private int turns;

  public SegmentRepairs(RaftNode node, RaftPorts ports) {
    this.node = node;
    this.ports = ports;
  }

  /** Returns at once; does nothing while the previous round runs. */
  public void beginRound() {
    worker.execute(this::round);
  }

  public void stop() {
    stopped.countDown();
  }

  private void round() {
    Set<PartitionId> partitions = node.partitions();
    retries.keySet().retainAll(partitions);
    for (PartitionId partition : partitions) {
      try {
        if (!node.isHealing(partition)
            && node.isOpen(partition)
            && !node.replica(partition).shelf().isFetching()) {
          repairAll(partition, node.replica(partition).reader().segments());
        }
      } catch (StoreClosed | CancellationException | IllegalArgumentException closing) {
        LOG.debug("The replica of partition {} closed", partition.number(), closing);
      } catch (RuntimeException failure) {
        LOG.warn("segments not repaired partition={}", partition.number(), failure);
      }
    }
  }

  private void repairAll(PartitionId partition, SegmentStore store) {
    List<String> damaged = store.damaged();
    Map<String, Retry> waiting = retries.computeIfAbsent(partition, _ -> new HashMap<>());
    waiting.keySet().retainAll(Set.copyOf(damaged));
    if (damaged.isEmpty()) {
      return;
    }
    List<String> others = othersOf(partition);
    SegmentSources sources =
        new SegmentSources(
            partition, others, ports, CatchUpLimits.SEGMENT_BYTES_PER_SECOND, stopped);
    for (String path : damaged) {
      Retry last = waiting.get(path);
      if (last != null && ports.clock().monotonicNanos() - last.dueNanos() < 0) {
        continue;
      }
      long bytesBefore = sources.receivedBytes();
      Optional<String> problem = tryRepair(store, path, sources, others.isEmpty());
      if (problem.isEmpty()) {
        waiting.remove(path);
        LOG.info(
            "segment repaired partition={} segment={} bytes={}",
            partition.number(),
            path,
            sources.receivedBytes() - bytesBefore);
      } else {
        waiting.put(path, retry(last == null ? 1 : last.failures() + 1));
        if (last == null) {
          LOG.error(
              "segment cannot be repaired, and reads of its damaged part fail partition={} file={}"
                  + " reason={}",
              partition.number(),
              store.file(path),
              problem.get());
        }
      }
    }
  }

  private Retry retry(int failures) {
    long pauseSeconds = Math.min(failures, CatchUpLimits.REPAIR_PAUSE_SECONDS);
    return new Retry(
        failures, ports.clock().monotonicNanos() + TimeUnit.SECONDS.toNanos(pauseSeconds));
  }

  /** In another order each time, in case one of them has other frames than the log had. */
  private List<String> othersOf(PartitionId partition) {
    List<String> others = new ArrayList<>(node.changes().voters(partition));
    node.division(partition).ifPresent(own -> others.remove(own.getId().toString()));
    Collections.rotate(others, turns++);
    return others;
  }

  /** Returns why the segment is still damaged. */
  private Optional<String> tryRepair(
      SegmentStore store, String path, SegmentSources sources, boolean alone) {
    String reason = alone ? "there is no other replica" : "no other replica could supply the bytes";
    try {
      return repair(store, path, sources).map(damage -> reason + " at offset " + damage.offset());
    } catch (UncheckedIOException | StorageFailure failure) {
      return Optional.of(failure + ": " + failure.getCause());
    }
  }

  /**
   * Goes on while the first damage moves toward the end: other replicas may be damaged in other
   * places.
   */
  private Optional<SegmentDamaged> repair(SegmentStore store, String path, SegmentSources sources) {
    Optional<SegmentDamaged> damage = store.verify(path, _ -> requireRunning());
    long triedFrom = -1;
    while (damage.isPresent() && damage.get().offset() > triedFrom) {
      triedFrom = damage.get().offset();
      if (overwrite(store, path, triedFrom, sources)) {
        damage = store.verify(path, _ -> requireRunning());
      }
    }
    return damage;
  }

  /** Returns whether anything was written. */
  private static boolean overwrite(
      SegmentStore store, String path, long from, SegmentSources sources) {
    Segment segment = store.find(path).orElse(Segment.empty(path));
    long offset = from;
    while (offset < segment.length()) {
      Bytes frames = sources.frames(segment, offset);
      if (frames.size() == 0) {
        break;
      }
      store.repair(path, offset, ByteBuffer.wrap(frames.array()));
      offset += frames.size();
    }
    return offset > from;
  }

  private void requireRunning() {
    if (stopped.getCount() == 0) {
      throw new CancellationException("the node is stopping");
    }
  }
}
