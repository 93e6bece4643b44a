package io.tern.chaos.workload;

import io.tern.chaos.Concurrently;
import io.tern.chaos.history.Call;
import io.tern.client.TernClient;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.Link;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/**
 * Pushes and pulls of standard and FIFO queues. The cluster is its own remote, so faults hit both
 * ends.
 */
final class LinksWorkload implements LoadedWorkload {
  private final WorkloadContext context;
  private final Load load;
  private final ConnectorLoad connectors;
  private final Map<LoadQueue, LoadQueue> targets = new LinkedHashMap<>();

  /** For each target, the bodies by message ID, in the order of their arrival. */
  private final Map<LoadQueue, Map<String, String>> received = new ConcurrentHashMap<>();

  LinksWorkload(WorkloadContext context) {
    this.context = context;
    this.load = new Load("links", context);
    this.connectors = new ConnectorLoad(load, context);
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    AwsBasicCredentials key = context.clients().key();
    Remote.Builder remote =
        Remote.newBuilder()
            .setName("self")
            .setRegion("us-east-1")
            .setAccessKeyId(key.accessKeyId());
    context.addresses().forEach(address -> remote.addUrls(address.toString()));
    try (TernClient tern = context.clients().tern(context.grpcTargets().values())) {
      tern.call(
          LinksGrpc.getPutRemoteMethod(),
          PutRemoteRequest.newBuilder()
              .setRemote(remote)
              .setSecret(RemoteSecret.newBuilder().setSecretAccessKey(key.secretAccessKey()))
              .build());
      for (Link.Kind kind : List.of(Link.Kind.PUSH, Link.Kind.PULL)) {
        link(tern, kind, load::standardQueue);
        link(tern, kind, load::fifoQueue);
      }
    }
    load.limitBacklog(targets.values(), (_, target) -> collect(target));
  }

  private boolean collect(LoadQueue target) {
    return load.collect(
        target, message -> received(target).put(message.messageId(), message.body()));
  }

  private Map<String, String> received(LoadQueue target) {
    return received.computeIfAbsent(target, _ -> new LinkedHashMap<>());
  }

  private void link(TernClient tern, Link.Kind kind, Function<String, QueuePlan> plan) {
    LoadQueue source = load.queue(plan.apply(kind + "-source"));
    LoadQueue target = load.queue(plan.apply(kind + "-target").visibility(60));
    boolean isPush = kind == Link.Kind.PUSH;
    Link.Builder link =
        Link.newBuilder()
            .setName("link-" + targets.size())
            .setKind(kind)
            .setRemote("self")
            .setQueue((isPush ? source : target).name())
            .setRemoteQueue((isPush ? target : source).name());
    tern.call(
        LinksGrpc.getCreateLinkMethod(), CreateLinkRequest.newBuilder().setLink(link).build());
    targets.put(source, target);
    connectors.submitTo(source);
  }

  @Override
  public void drain() {
    try {
      Concurrently.forEach(List.copyOf(targets.keySet()), this::drain);
    } finally {
      load.close();
    }
  }

  /**
   * A link keeps no durable counts, so what is delivered and what waits are counted in its queues.
   */
  private void drain(LoadQueue source) {
    LoadQueue target = Objects.requireNonNull(targets.get(source));
    connectors.repeat(() -> load.count(source) == 0, () -> -load.count(source));
    connectors.repeat(() -> collect(target), () -> Set.copyOf(received(target).values()).size());
    long stored = received(target).size();
    Set<String> arrived = new LinkedHashSet<>(received(target).values());
    connectors.record(new Call.Invoke(source.name(), List.copyOf(arrived), List.copyOf(arrived)));
    // Only a standard queue may get a message twice.
    connectors.record(
        new Call.Counted(
            source.name(), "delivered", source.fifo() ? stored : arrived.size(), arrived.size()));
    connectors.record(new Call.Counted(source.name(), "waiting", load.count(source), -1));
    // This tells a drain that has stalled from a loss.
    connectors.record(new Call.Counted(source.name(), "not collected", load.count(target), 0));
  }
}
