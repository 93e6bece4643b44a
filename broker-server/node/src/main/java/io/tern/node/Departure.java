package io.tern.node;

import io.tern.node.cluster.DepartingNode;
import io.tern.node.cluster.DepartingNode.HandedOver;
import io.tern.node.cluster.Departures;
import io.tern.node.cluster.LeaderTransfer;
import io.tern.node.cluster.PeerDepartures;
import io.tern.node.config.WallClock;
import io.tern.node.partition.PartitionRouter;
import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.RaftNode;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.recovery.Standing;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.limits.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first half of a node's end, while it still serves: others get what it leads, and clients see
 * that it leaves. {@link TernNode} runs it before it closes anything; other nodes ask it whether
 * this one stays.
 */
final class Departure implements DepartingNode {
  private static final Logger LOG = LoggerFactory.getLogger(Departure.class);

  /** How long a receive may wait here now; without any wait its clients would ask all the time. */
  private static final long LONGEST_WAIT_MILLIS = 1_000;

  /** A node that answers nothing for so long, neither us nor replication, is away. */
  private static final long AWAY_MILLIS = 3_000;

  private static final long ROUND_MILLIS = 250;
  private static final long TRANSFER_MILLIS = 6_000;

  /** The part of the time to leave in which a partition without a successor is waited for. */
  private static final int HAND_OVER_SHARE = 2;

  /** What a departure needs of its node. */
  record Ports(PartitionRouter router, RaftNode raft, PeerDepartures others, WallClock clock) {}

  private final Supplier<Set<String>> others;
  private final StopTimes times;
  private final Ports ports;
  private final LeaderTransfer transfer;
  private final BooleanSupplier ready;
  private final Runnable stop;
  private final Set<PartitionId> moved = new HashSet<>();
  private final CompletableFuture<HandedOver> handedOver = new CompletableFuture<>();
  private volatile boolean leaving;

  /** It asks whether it may leave: of two nodes that ask at once, neither then leaves. */
  private volatile boolean asking;

  /**
   * @param others the peers of the other nodes
   * @param ready whether this node serves
   * @param stop ends the node; begins with {@link #run}
   */
  Departure(
      Supplier<Set<String>> others,
      StopTimes times,
      Ports ports,
      BooleanSupplier ready,
      Runnable stop) {
    this.others = others;
    this.times = times;
    this.ports = ports;
    this.transfer = new LeaderTransfer(ports.router(), ports.raft());
    this.ready = ready;
    this.stop = stop;
  }

  @Override
  public Standing standing() {
    if (leaving || asking) {
      return Standing.LEAVES;
    }
    return ready.getAsBoolean() ? Standing.READY : Standing.NOT_READY;
  }

  @Override
  public CompletableFuture<HandedOver> leave(boolean force) {
    if (leaving) {
      return handedOver;
    }
    if (force) {
      return begin();
    }
    asking = true;
    return askOthers()
        .thenCompose(standings -> {
          Optional<String> missing =
              standings.entrySet().stream()
                  .filter(node -> node.getValue() != Standing.READY)
                  .map(Map.Entry::getKey)
                  .findFirst();
          return missing.isEmpty()
              ? begin()
              : CompletableFuture.failedFuture(refusal(missing.get()));
        })
        .whenComplete((_, _) -> asking = false);
  }

  private static TernException refusal(String missing) {
    return new TernException(ErrorCode.SERVICE_UNAVAILABLE, Departures.refusal(missing));
  }

  private CompletableFuture<HandedOver> begin() {
    leaving = true;
    Thread.ofPlatform().name("leave").start(stop);
    return handedOver;
  }

  /** Returns when others lead and clients had time to see that this node leaves. */
  void run() throws InterruptedException {
    long began = ports.clock().monotonicNanos();
    leaving = true;
    ports.router().shortenWaits(LONGEST_WAIT_MILLIS);
    try {
      while (othersStay(millisSince(began)) && !isOver(millisSince(began))) {
        TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
      }
    } finally {
      tellHandedOver();
      int kept = led().size();
      LOG.info("handed over partitions={} kept={}", moved.size(), kept);
    }
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(ports.clock().monotonicNanos() - nanos);
  }

  private boolean isOver(long millis) {
    boolean noticed = millis >= times.noticeMillis();
    return noticed && (led().isEmpty() || millis >= times.withinMillis() / HAND_OVER_SHARE);
  }

  private void tellHandedOver() {
    handedOver.complete(new HandedOver(moved.size(), led().size()));
  }

  /** One round: hands over what there is to be led; false when nobody is left to lead it. */
  private boolean othersStay(long millis) throws InterruptedException {
    Map<String, Standing> standings = askOthers().join();
    Set<String> leave = nodes(standings, Standing.LEAVES);
    boolean someStay = leave.size() + nodes(standings, Standing.AWAY).size() < standings.size();
    // One after another: each pause is as short as can be, and they do not add up for a caller.
    List<PartitionId> led = led();
    int all = moved.size() + led.size();
    boolean isPaced = standings.values().stream().allMatch(each -> each == Standing.READY);
    for (PartitionId partition : led) {
      if (isPaced && millis < times.nextHandoverMillis(moved.size(), all)) {
        break;
      }
      // Whether a follower answers is known best from replication.
      Optional<String> successor = ports.raft().handovers().successor(partition, leave);
      if (successor.isPresent() && handOver(partition, successor.get())) {
        moved.add(partition);
        someStay = true;
      }
    }
    if (led().isEmpty()) {
      tellHandedOver();
    }
    return leave.size() < standings.size() && (someStay || millis < AWAY_MILLIS);
  }

  private static Set<String> nodes(Map<String, Standing> standings, Standing wanted) {
    Set<String> nodes = new HashSet<>();
    standings.forEach((node, standing) -> {
      if (standing == wanted) {
        nodes.add(node);
      }
    });
    return nodes;
  }

  private boolean handOver(PartitionId partition, String successor) throws InterruptedException {
    long began = ports.clock().monotonicNanos();
    try {
      transfer.to(partition, successor).get(TRANSFER_MILLIS, TimeUnit.MILLISECONDS);
      LOG.info(
          "handed over partition={} to={} millis={}",
          partition.number(),
          successor,
          millisSince(began));
      return true;
    } catch (ExecutionException | TimeoutException failure) {
      LOG.warn(
          "partition={} was not taken over by {}: {}",
          partition.number(),
          successor,
          RaftFailure.causeOf(failure).toString());
      return false;
    }
  }

  private List<PartitionId> led() {
    return ports.raft().statuses().stream()
        .filter(replica -> replica.role() == ReplicaStatus.Role.LEADER)
        .map(ReplicaStatus::partition)
        .toList();
  }

  private CompletableFuture<Map<String, Standing>> askOthers() {
    Map<String, CompletableFuture<Standing>> asked = new TreeMap<>();
    others.get().forEach(node -> asked.put(node, ports.others().standing(node)));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> {
          Map<String, Standing> standings = new TreeMap<>();
          asked.forEach((node, standing) -> standings.put(node, standing.join()));
          return standings;
        });
  }
}
