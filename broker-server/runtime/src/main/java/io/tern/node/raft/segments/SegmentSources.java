package io.tern.node.raft.segments;

import io.tern.disk.Segment;
import io.tern.disk.SegmentCopies;
import io.tern.disk.UnreadableBytes;
import io.tern.node.raft.RaftPorts;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fetches pieces of segments from the first node that has them, at a limited rate. A node that
 * fails is not asked again. Serves one round of a catch-up or of repairs, from any thread.
 */
final class SegmentSources {
  private final PartitionId partition;
  private final List<String> nodes;
  private final RaftPorts ports;
  private final long bytesPerSecond;
  private final CountDownLatch stopped;
  private final Map<String, RuntimeException> failures = new ConcurrentHashMap<>();
  private final AtomicLong dueNanos;
  private final AtomicLong receivedBytes = new AtomicLong();

  /**
   * @param nodes in the order in which they are asked
   * @param stopped once it is open, fetching throws {@link CancellationException}
   */
  SegmentSources(
      PartitionId partition,
      Collection<String> nodes,
      RaftPorts ports,
      long bytesPerSecond,
      CountDownLatch stopped) {
    this.partition = partition;
    this.nodes = List.copyOf(nodes);
    this.ports = ports;
    this.bytesPerSecond = bytesPerSecond;
    this.stopped = stopped;
    this.dueNanos = new AtomicLong(ports.clock().monotonicNanos());
  }

  /** The frames from that offset on, with their checksums verified. Empty if no node has them. */
  Bytes frames(Segment segment, long offset) {
    for (String node : nodes) {
      awaitTurn();
      Bytes frames = failures.containsKey(node) ? Bytes.EMPTY : ask(node, segment, offset);
      if (frames.size() > 0) {
        receivedBytes.addAndGet(frames.size());
        dueNanos.addAndGet(TimeUnit.SECONDS.toNanos(frames.size()) / bytesPerSecond);
        return frames;
      }
    }
    return Bytes.EMPTY;
  }

  private Bytes ask(String node, Segment segment, long offset) {
    try {
      Bytes frames = ports.fetcher().frames(partition, node, segment, offset).join();
      if (SegmentCopies.extend(Segment.empty(segment.path()), frames).length()
          > segment.length() - offset) {
        throw new UnreadableBytes("The frames reach past the end of " + segment.path() + ".");
      }
      return frames;
    } catch (CompletionException | UnreadableBytes failure) {
      failures.put(node, failure);
      return Bytes.EMPTY;
    }
  }

  private void awaitTurn() {
    long nowNanos = ports.clock().monotonicNanos();
    long waitNanos = dueNanos.updateAndGet(due -> due - nowNanos < 0 ? nowNanos : due) - nowNanos;
    try {
      if (stopped.await(waitNanos, TimeUnit.NANOSECONDS)) {
        throw new CancellationException("the replica is closing");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the thread was interrupted");
    }
  }

  /** Throws the failure of that node, if it has failed. */
  void requireAnswersOf(String node) {
    RuntimeException failure = failures.get(node);
    if (failure != null) {
      throw failure;
    }
  }

  long receivedBytes() {
    return receivedBytes.get();
  }
}
