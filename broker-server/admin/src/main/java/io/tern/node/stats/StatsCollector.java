package io.tern.node.stats;

import io.grpc.stub.StreamObserver;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.readings.NodeReport;
import io.tern.proto.readings.Reading;
import io.tern.proto.readings.ReadingsGrpc;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.proto.readings.ReportQuestion;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes, once for all who look, and goes on without those that are late. One thread uses
 * it.
 */
final class StatsCollector {
  private final StatsPorts ports;
  private final Executor thread;
  private final Map<PeerId, Asked> nodes = new TreeMap<>();
  private @Nullable CompletableFuture<StatsSnapshot> last;
  private final Set<PeerId> late = new TreeSet<>();
  private long askedNanos;

  /** Replicas are asked for by a call of their own, which every version answers. */
  private record Asked(LastAnswer<List<ReplicaStatus>> replicas, LastAnswer<NodeReport> report) {}

  StatsCollector(StatsPorts ports, Executor thread) {
    this.ports = ports;
    this.thread = thread;
  }

  /** Ends when all have ended, however that was, or have taken too long. */
  static CompletableFuture<Void> briefly(CompletableFuture<?>... all) {
    return within(StatsLimits.PATIENCE_MILLIS, all);
  }

  static CompletableFuture<Void> within(long millis, CompletableFuture<?>... all) {
    return CompletableFuture.allOf(all)
        .exceptionally(_ -> null)
        .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
  }

  CompletableFuture<StatsSnapshot> recent() {
    long now = ports.clock().monotonicNanos();
    if (last == null
        || (last.isDone()
            && TimeUnit.NANOSECONDS.toMillis(now - askedNanos) >= StatsLimits.SHARED_MILLIS)) {
      askedNanos = now;
      last = askAll().thenApplyAsync(_ -> gathered(), thread);
    }
    return last;
  }

  private CompletableFuture<Void> askAll() {
    Set<PeerId> peers = new TreeSet<>(ports.cluster().peers());
    peers.add(ports.self());
    nodes.keySet().retainAll(peers);
    int mostParts = ports.room().parts() / Math.max(1, peers.size() - 1);
    List<CompletableFuture<Void>> answers = new ArrayList<>();
    for (PeerId peer : peers) {
      Asked node =
          nodes.computeIfAbsent(
              peer,
              _ -> new Asked(new LastAnswer<>(ports.clock()), new LastAnswer<>(ports.clock())));
      answers.add(node.replicas().ask(() -> ports.cluster().standing(peer)));
      answers.add(node.report().ask(() -> report(peer, node, mostParts)));
    }
    return briefly(answers.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<NodeReport> report(PeerId peer, Asked node, int mostParts) {
    if (peer.equals(ports.self())) {
      return CompletableFuture.completedFuture(ports.here().ownReport());
    }
    Reading known =
        node.report().orElse(Optional::empty).orElse(NodeReport.getDefaultInstance()).getReading();
    ReportQuestion question =
        ReportQuestion.newBuilder().setKnownReading(known.getId()).setMostParts(mostParts).build();
    long askedMillis = ports.clock().wallMillis();
    return this.<NodeReport>call(peer, (stub, answer) -> stub.report(question, answer))
        .thenApply(told -> withClockDifference(told, askedMillis))
        .thenApply(told -> told.hasReading() ? told : told.toBuilder().setReading(known).build());
  }

  /** A right clock shows a time between question and answer, however long they took. */
  private NodeReport withClockDifference(NodeReport report, long askedMillis) {
    long told = report.getWallMillis();
    long millis = Math.max(askedMillis - told, told - ports.clock().wallMillis());
    return told == 0 || millis <= 0
        ? report
        : report.toBuilder()
            .setNode(report.getNode().toBuilder().setClockDifferenceMillis(millis))
            .build();
  }

  private StatsSnapshot gathered() {
    StatsSnapshot survey =
        new StatsSnapshot(
            new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), ports.clock().wallMillis());
    late.clear();
    nodes.forEach((peer, node) -> {
      if (node.report().isOwed()) {
        late.add(peer);
      }
      Optional<List<ReplicaStatus>> replicas =
          node.replicas().orElse(() -> ports.reach().replicas(peer));
      if (replicas.isPresent()) {
        survey.replicas().put(peer, replicas.get());
        node.report().orElse(Optional::empty).ifPresent(told -> survey.reports().put(peer, told));
      } else {
        survey.awaySinceMillis().put(peer, survey.wallMillis() - ports.reach().unheardMillis(peer));
      }
    });
    return survey;
  }

  /** What the nodes of a survey recall in time. One that was late is not waited for twice. */
  CompletableFuture<List<Recollection>> recall(StatsSnapshot survey, RecallQuestion question) {
    List<CompletableFuture<Recollection>> asked = new ArrayList<>();
    for (PeerId peer : survey.reports().keySet()) {
      if (late.contains(peer)) {
        continue;
      }
      asked.add(
          peer.equals(ports.self())
              ? CompletableFuture.completedFuture(ports.here().ownPast(question))
              : call(peer, (stub, answer) -> stub.recall(question, answer)));
    }
    return briefly(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ ->
            asked.stream()
                .filter(answer -> answer.state() == Future.State.SUCCESS)
                .map(CompletableFuture::resultNow)
                .toList());
  }

  private <T> CompletableFuture<T> call(
      PeerId peer, BiConsumer<ReadingsGrpc.ReadingsStub, StreamObserver<T>> call) {
    return ports
        .peers()
        .unary(
            peer.text(),
            (channel, answer) ->
                call.accept(
                    ReadingsGrpc.newStub(channel)
                        .withDeadlineAfter(
                            ClusterLimits.NODE_SILENCE_MILLIS, TimeUnit.MILLISECONDS),
                    answer));
  }
}
