package io.tern.node.links;

import io.tern.node.config.PeriodicTask;
import io.tern.node.metrics.Connector;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.service.NodeContext;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.links.DescribeLinkRequest;
import io.tern.proto.links.DescribeLinkResult;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinkStatus;
import io.tern.proto.links.ListLinksRequest;
import io.tern.proto.links.ListLinksResult;
import io.tern.proto.links.UpdateLinkRequest;
import io.tern.proto.links.UpdateLinkResult;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the links whose local queue this node leads, and answers other nodes' questions about them.
 * It follows the mirror and the leadership by looking at both again and again.
 */
final class LinkRunner implements LeaderComponent {
  private static final Logger LOG = LoggerFactory.getLogger(LinkRunner.class);

  private final NodeContext node;
  private final LinkDirectory directory;
  private final RemoteClients remotes;
  private final ResourceMeters meters;
  private final Map<String, RunningLink> running = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Void>> stopping = new ConcurrentHashMap<>();
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private @Nullable LinkedQueues queues;

  /** The links of the node that leads the partition. */
  private final LeaderCall<ListLinksRequest, ListLinksResult> list =
      LeaderCall.of(
          "links.list",
          Codec.of(ListLinksRequest.parser()),
          Codec.of(ListLinksResult.parser()),
          (_, _, _) -> CompletableFuture.completedFuture(statuses()));

  /** One link with a fresh count; no status if the node does not run it. */
  final LeaderCall<DescribeLinkRequest, DescribeLinkResult> describe =
      LeaderCall.of(
          "links.describe",
          Codec.of(DescribeLinkRequest.parser()),
          Codec.of(DescribeLinkResult.parser()),
          (_, request, _) -> followCatalogue().thenCompose(_ -> describe(request.getName())));

  /** Answered when the node follows the link's newest definition, and no earlier one is at work. */
  final LeaderCall<UpdateLinkRequest, UpdateLinkResult> settle =
      LeaderCall.of(
          "links.settle",
          Codec.of(UpdateLinkRequest.parser()),
          Codec.of(UpdateLinkResult.parser()),
          (_, request, _) ->
              followCatalogue()
                  .thenCompose(_ ->
                      stopping.getOrDefault(
                          request.getName(), CompletableFuture.completedFuture(null)))
                  .thenApply(_ -> UpdateLinkResult.getDefaultInstance()));

  LinkRunner(NodeContext node, LinkDirectory directory, RemoteClients remotes) {
    this.node = node;
    this.directory = directory;
    this.remotes = remotes;
    this.meters = node.metrics().resources(List.of("remote", "link"), LinkLimits.METERED_LINKS);
    node.metrics().connectors().addQueueSources(this::queueSources);
  }

  synchronized void start(LinkedQueues local) {
    queues = local;
    PeriodicTask.start(node.timer(), "checking links", LinkLimits.CHECK_MILLIS, this::checkSoon);
  }

  /** Stops all links for good. The future completes when they have settled what they hold. */
  synchronized CompletableFuture<Void> stop() {
    queues = null;
    List.copyOf(running.keySet()).forEach(this::stop);
    return CompletableFuture.allOf(stopping.values().toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(list, describe, settle);
  }

  @Override
  public void read() {
    meters.show(
        running.values().stream().map(link -> link.reading(node.metrics().connectors())).toList());
  }

  private Map<Connector, QueueName> queueSources() {
    return directory.links().stream()
        .filter(link -> !link.isPull())
        .collect(Collectors.toMap(LinkDefinition::connector, LinkDefinition::queue));
  }

  /** A cluster without remotes costs one look at the mirror. */
  private void checkSoon() {
    boolean isUsed = !running.isEmpty() || remotes.isUsed() || directory.hasRemotes();
    if (isUsed && isChecking.compareAndSet(false, true)) {
      var _ =
          CompletableFuture.supplyAsync(this::check, Thread::startVirtualThread)
              .thenCompose(isIncomplete ->
                  isIncomplete ? followCatalogue() : CompletableFuture.completedFuture(null))
              .whenComplete((_, _) -> isChecking.set(false));
    }
  }

  /** Stops what should not run here, and returns whether something should be started. */
  synchronized boolean check() {
    Map<String, LinkDefinition> wanted = new HashMap<>();
    led().forEach(link -> wanted.put(link.name(), link));
    running.forEach((name, link) -> {
      if (link.definition().equals(wanted.get(name)) && remotes.isCurrent(link.remote())) {
        link.check();
      } else {
        stop(name);
      }
    });
    remotes.closeUnused();
    return queues != null && !running.keySet().containsAll(wanted.keySet());
  }

  /** Links start only after a barrier: a mirror that is behind may have one that was deleted. */
  private CompletableFuture<Void> followCatalogue() {
    return directory.upToDate().thenRunAsync(this::startMissing, Thread::startVirtualThread);
  }

  private synchronized void startMissing() {
    LinkedQueues local = queues;
    if (!check() || local == null) {
      return;
    }
    for (LinkDefinition link : led()) {
      if (!running.containsKey(link.name())) {
        try {
          RemoteClient remote = remotes.of(link.link().getRemote());
          LocalEnd end =
              new LocalEnd(
                  local,
                  node.mirror(),
                  link.queue(),
                  new PulledDeadLetters(node.mirror(), directory, link));
          Supplier<Optional<String>> refusal =
              () -> node.connectors().refusal(() -> link.needs(node.directory().region()));
          running.put(
              link.name(),
              RunningLink.start(
                  link, end, remote, node.memory().connectors(), refusal, node.clock().real()));
        } catch (LinkFailure failure) {
          LOG.debug("a link cannot start link={} problem={}", link.name(), failure.reason());
        }
      }
    }
  }

  private List<LinkDefinition> led() {
    return directory.links().stream()
        .filter(link -> node.router().term(directory.home(link)).isPresent())
        .filter(link -> directory.remote(link.link().getRemote()).isPresent())
        .toList();
  }

  private void stop(String name) {
    RunningLink link = running.remove(name);
    if (link != null) {
      CompletableFuture<Void> settled = stopping.merge(name, link.stop(), CompletableFuture::allOf);
      var _ = settled.whenComplete((_, _) -> stopping.remove(name, settled));
    }
  }

  /** The statuses of these links, from the leaders that answer in time. */
  CompletableFuture<Map<Link, LinkStatus>> survey(List<LinkDefinition> links) {
    Stream<PartitionId> homes = links.stream().map(directory::home);
    return node.askLeaders(
            homes, list, ListLinksRequest.getDefaultInstance(), LinkLimits.ANSWER_MILLIS)
        .thenApply(answers ->
            answers.values().stream()
                .flatMap(answer -> answer.getLinksList().stream())
                .collect(Collectors.toMap(LinkStatus::getLink, each -> each, (one, _) -> one)));
  }

  private ListLinksResult statuses() {
    ListLinksResult.Builder result = ListLinksResult.newBuilder();
    running.values().forEach(link -> result.addLinks(here(link.status())));
    return result.build();
  }

  private CompletableFuture<DescribeLinkResult> describe(String name) {
    RunningLink link = running.get(name);
    return link == null
        ? CompletableFuture.completedFuture(DescribeLinkResult.getDefaultInstance())
        : link.countedStatus()
            .thenApply(status -> DescribeLinkResult.newBuilder().setStatus(here(status)).build());
  }

  private LinkStatus here(LinkStatus status) {
    return status.toBuilder().setNode(node.config().nodeId()).build();
  }
}
