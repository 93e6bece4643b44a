package io.tern.node.health;

import io.tern.proto.peer.HealthReport;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.HealthLimits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges reports with the other nodes on each port, and finds the links that are broken although
 * both ends run. Only {@link #receive} is called by other threads than the {@link Watchdog}'s.
 */
final class PeerReports {
  /** Sends a report to one port of a peer, with a deadline, and gets the peer's. */
  @FunctionalInterface
  interface Port {
    CompletableFuture<HealthReport> compare(String peer, HealthReport own);
  }

  private record Heard(HealthReport report, long atMillis) {}

  /** A time in which a peer is known to have run, from its own reports or those of third nodes. */
  private record Uptime(long firstMillis, long lastMillis) {
    Uptime until(Uptime later) {
      return new Uptime(firstMillis, Math.max(lastMillis, later.lastMillis));
    }
  }

  private final List<Port> ports;
  private final Map<String, HealthReport> arrived = new ConcurrentHashMap<>();
  private final Map<String, Heard> heard = new HashMap<>();
  private final Map<String, Uptime> uptimes = new HashMap<>();
  private final Map<String, List<Calls>> watched = new TreeMap<>();

  PeerReports(List<Port> ports) {
    this.ports = ports;
  }

  void receive(HealthReport report) {
    if (!report.getPeer().isEmpty() && arrived.size() < ClusterLimits.NODES) {
      arrived.put(report.getPeer(), report);
    }
  }

  /** Takes what has arrived since the last round. From now on it calls these peers. */
  void collect(Set<String> peers, long nowMillis) {
    watched.keySet().retainAll(peers);
    for (String peer : peers) {
      watched
          .computeIfAbsent(peer, _ -> ports.stream().map(port -> new Calls(peer, port)).toList())
          .forEach(Calls::collect);
    }
    heard.values().removeIf(last -> nowMillis - last.atMillis() > HealthLimits.REPORT_MILLIS);
    Set<String> running = new HashSet<>(heard.keySet());
    recent().forEach(report -> running.addAll(report.getHeardList()));
    uptimes.keySet().retainAll(running);
    arrived.forEach((peer, report) -> {
      arrived.remove(peer, report);
      heard.put(peer, new Heard(report, nowMillis));
      uptimes.merge(peer, new Uptime(nowMillis, nowMillis), Uptime::until);
      // What a third node has heard may be as old as a report can be.
      Uptime indirect = new Uptime(nowMillis, Math.max(0, nowMillis - HealthLimits.REPORT_MILLIS));
      report.getHeardList().forEach(third -> uptimes.merge(third, indirect, Uptime::until));
    });
  }

  /**
   * @param closely whether this node has a new problem, so that reports go out in every round
   */
  void send(HealthReport own, boolean closely, long nowMillis) {
    watched.values().forEach(all -> all.forEach(calls -> calls.send(own, closely, nowMillis)));
  }

  List<HealthReport> recent() {
    return heard.values().stream().map(Heard::report).toList();
  }

  /** For how long calls have failed while the peer is known to have been running. */
  Map<String, Long> unreachableMillis() {
    Map<String, Long> failing = new TreeMap<>();
    uptimes.forEach((peer, last) -> {
      for (Calls calls : watched.getOrDefault(peer, List.of())) {
        long millis = last.lastMillis() - Math.max(last.firstMillis(), calls.unansweredSinceMillis);
        if (millis >= HealthLimits.SLOW_MILLIS) {
          failing.merge(peer, millis, Math::max);
        }
      }
    });
    return failing;
  }

  /** The same for the calls in either direction. */
  Links links(String self, List<Set<String>> groups) {
    Map<String, Long> broken = unreachableMillis();
    boolean isCallable = true;
    for (HealthReport report : recent()) {
      if (report.containsUnreachableMillis(self) && watched.containsKey(report.getPeer())) {
        broken.merge(report.getPeer(), report.getUnreachableMillisOrThrow(self), Math::max);
        isCallable = false;
      }
    }
    // The voters of the catalogue do not probe a node that has no vote in it.
    List<Set<String>> own = groups.stream().filter(voters -> voters.contains(self)).toList();
    return new Links(broken, own.isEmpty() ? groups : own, isCallable);
  }

  /** The peers with which calls fail in either direction, including peers that are down. */
  Set<String> failing(String self, long nowMillis) {
    Stream<String> called =
        watched.values().stream()
            .flatMap(List::stream)
            .filter(calls -> calls.unansweredSinceMillis <= nowMillis - HealthLimits.SLOW_MILLIS)
            .map(calls -> calls.peer);
    Stream<String> callers =
        recent().stream()
            .filter(report -> report.containsUnreachableMillis(self))
            .map(HealthReport::getPeer);
    return Stream.concat(called, callers).collect(Collectors.toSet());
  }

  /** The calls to one port of one peer, one at a time. */
  private final class Calls {
    private final String peer;
    private final Port port;
    private @Nullable CompletableFuture<HealthReport> running;
    private long dueMillis;
    private long unansweredSinceMillis = Long.MAX_VALUE;

    Calls(String peer, Port port) {
      this.peer = peer;
      this.port = port;
    }

    void collect() {
      if (running != null && running.isDone()) {
        if (running.state() == Future.State.SUCCESS) {
          unansweredSinceMillis = Long.MAX_VALUE;
          receive(running.resultNow());
        }
        running = null;
      }
    }

    void send(HealthReport own, boolean closely, long nowMillis) {
      if (running == null && (closely || nowMillis >= dueMillis)) {
        dueMillis = nowMillis + HealthLimits.PROBE_MILLIS;
        unansweredSinceMillis = Math.min(unansweredSinceMillis, nowMillis);
        running =
            CompletableFuture.completedFuture(own)
                .thenCompose(report -> port.compare(peer, report));
      }
    }
  }
}
