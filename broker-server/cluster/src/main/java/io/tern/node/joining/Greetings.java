package io.tern.node.joining;

import io.grpc.Server;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.node.peers.PeerServers;
import io.tern.proto.peer.GreetAnswer;
import io.tern.proto.peer.ReplicasDescribed;
import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Greets other nodes, and answers theirs, while this one does not serve yet. Used by {@link
 * Discovery} and {@link Joining}, which ask until they know enough.
 */
final class Greetings implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Greetings.class);
  private static final long PAUSE_MILLIS = 100;
  private static final long TELL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String node;
  private final NodeFolder folder;
  private final PeerClient peers;

  /** Calls peers at the addresses that the cluster has, which the member list may lack. */
  private final PeerClient members;

  private final WallClock clock;
  private final Consumer<String> waiting;
  private final Server server;
  private long toldNanos;

  /**
   * Answers from now on.
   *
   * @param peers whom it can greet; closed with this
   * @param waiting told what the log is told
   */
  Greetings(
      TernConfig config,
      NodeFolder folder,
      GreetingService answers,
      PeerClient peers,
      Consumer<String> waiting,
      WallClock clock)
      throws IOException {
    this.node = config.nodeId();
    this.folder = folder;
    this.peers = peers;
    this.members = new PeerClient(config.security().tls(), clock);
    this.clock = clock;
    this.waiting = waiting;
    this.toldNanos = clock.monotonicNanos();
    this.server = PeerServers.of(config, peers.gate(), answers).start();
  }

  /** The answers of those that answer soon, by the names under which they are known. */
  Map<String, GreetAnswer> exchange(Set<String> others) throws InterruptedIOException {
    return collect(others, other -> peers.greet(other, node, folder.disk()));
  }

  /** The replicas of the peers that answer soon at these addresses. */
  Map<String, ReplicasDescribed> replicas(Map<String, String> addresses)
      throws InterruptedIOException {
    addresses.forEach(members::know);
    return collect(addresses.keySet(), members::replicas);
  }

  private static <T> Map<String, T> collect(
      Set<String> others, Function<String, CompletableFuture<T>> call)
      throws InterruptedIOException {
    Map<String, T> answers = new ConcurrentHashMap<>();
    CountDownLatch asked = new CountDownLatch(others.size());
    for (String other : others) {
      var _ =
          call.apply(other)
              .whenComplete((answer, failure) -> {
                if (failure == null) {
                  answers.put(other, answer);
                }
                asked.countDown();
              });
    }
    try {
      var _ = asked.await(2L * ClusterLimits.GREET_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      throw interrupted();
    }
    return Map.copyOf(answers);
  }

  /** Before it asks again; now and then it says why. */
  void pause(String reason) throws InterruptedIOException {
    peers.endOverdue();
    members.endOverdue();
    if (clock.monotonicNanos() - toldNanos > TELL_NANOS) {
      toldNanos = clock.monotonicNanos();
      LOG.warn("waiting: {}", reason);
      waiting.accept(reason);
    }
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException stopped) {
      throw interrupted();
    }
  }

  /** Returns when the port is free again: it is needed in a moment. */
  @Override
  public void close() {
    peers.close();
    members.close();
    server.shutdownNow();
    try {
      var _ = server.awaitTermination(5, TimeUnit.SECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("stopped before the other nodes were found");
  }
}
