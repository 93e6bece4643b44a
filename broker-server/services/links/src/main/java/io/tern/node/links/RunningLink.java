package io.tern.node.links;

import io.tern.node.config.WallClock;
import io.tern.node.memory.MemoryShare;
import io.tern.node.metrics.ConnectorMeters;
import io.tern.node.metrics.ConnectorMeters.State;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.proto.links.LinkStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** A link on the node that is responsible for it: its worker, its status and its metrics. */
final class RunningLink {
  private static final Logger LOG = LoggerFactory.getLogger(RunningLink.class);

  private final LinkDefinition definition;
  private final RemoteClient remote;
  private final LinkWorker worker;
  private final AtomicBoolean isCounting = new AtomicBoolean();
  private long nextCountNanos;
  private long meteredMessages;
  private LinkStatus.State loggedState = LinkStatus.State.RUNNING;

  /** Starts the link, unless it is paused. */
  static RunningLink start(
      LinkDefinition definition,
      LocalEnd local,
      RemoteClient remote,
      MemoryShare memory,
      Supplier<Optional<String>> refusal,
      WallClock clock) {
    RemoteEnd far = new RemoteEnd(remote, definition.link().getRemoteQueue());
    LinkWorker worker =
        definition.isPull()
            ? new LinkWorker(definition, far, local, remote.lanes(), memory, refusal, clock)
            : new LinkWorker(definition, local, far, remote.lanes(), memory, refusal, clock);
    if (!definition.link().getPaused()) {
      worker.start();
    }
    return new RunningLink(definition, remote, worker);
  }

  private RunningLink(LinkDefinition definition, RemoteClient remote, LinkWorker worker) {
    this.definition = definition;
    this.remote = remote;
    this.worker = worker;
    this.nextCountNanos = worker.clock().monotonicNanos();
  }

  LinkDefinition definition() {
    return definition;
  }

  RemoteClient remote() {
    return remote;
  }

  /** See {@link LinkWorker#stop}. */
  CompletableFuture<Void> stop() {
    return worker.stop();
  }

  LinkStatus status() {
    LinkStatus.Builder status = worker.health().status().setLink(definition.link());
    if (definition.link().getPaused()) {
      status.setState(LinkStatus.State.PAUSED);
      status.setProblem(definition.isPausedByRestore() ? "the cluster was restored" : "");
    } else {
      worker
          .refusal()
          .ifPresent(reason -> status.setState(LinkStatus.State.FAILING).setProblem(reason));
    }
    return status.build();
  }

  /** The status with a backlog that is counted now, or with none if that takes too long. */
  CompletableFuture<LinkStatus> countedStatus() {
    return CompletableFuture.supplyAsync(worker::count, Thread::startVirtualThread)
        .completeOnTimeout(OptionalLong.empty(), LinkLimits.ANSWER_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(count -> {
          LinkStatus.Builder status = status().toBuilder().clearBacklog();
          count.ifPresent(status::setBacklog);
          return status.build();
        });
  }

  /** Logs a change of state, and counts the backlog when that is due. One thread at a time. */
  void check() {
    if (worker.refusal().isPresent()) {
      worker.source().endPolls();
    }
    LinkStatus status = status();
    if (status.getState() != loggedState) {
      loggedState = status.getState();
      LOG.atLevel(status.getProblem().isEmpty() ? Level.INFO : Level.WARN)
          .log(
              "link state changed link={} state={} problem={}",
              definition.name(),
              loggedState,
              status.getProblem());
    }
    long nowNanos = worker.clock().monotonicNanos();
    if (nowNanos - nextCountNanos >= 0 && isCounting.compareAndSet(false, true)) {
      nextCountNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(LinkLimits.COUNT_MILLIS);
      var _ =
          CompletableFuture.supplyAsync(worker::count, Thread::startVirtualThread)
              .whenComplete((_, _) -> isCounting.set(false));
    }
  }

  /** For the thread that reads the metrics. Links in trouble are the first to get series. */
  Reading reading(ConnectorMeters connectors) {
    LinkStatus status = status();
    long moved = status.getMoved() - meteredMessages;
    meteredMessages = status.getMoved();
    connectors.add(definition.connector(), State.DELIVERED, moved);
    if (definition.isPull()) {
      connectors.add(definition.connector(), State.WAITING, status.getBacklog());
    }
    boolean isLooping = status.getState() == LinkStatus.State.LOOP;
    boolean isFailing = !status.getProblem().isEmpty() && !isLooping;
    return new Reading(
        List.of(definition.link().getRemote(), definition.name()),
        status.getProblem().isEmpty() ? status.getBacklog() + moved : Integer.MAX_VALUE,
        List.of(
            LinkMetric.MOVED.count(moved),
            LinkMetric.BACKLOG.sum(status.getBacklog()),
            LinkMetric.FAILING.max(isFailing ? 1 : 0),
            LinkMetric.LOOPING.max(isLooping ? 1 : 0)));
  }
}
