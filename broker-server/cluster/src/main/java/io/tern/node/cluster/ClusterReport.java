package io.tern.node.cluster;

import io.tern.node.catalogue.KnownCluster;
import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.node.raft.ReplicaStatus;
import io.tern.proto.cluster.BackupStatus;
import io.tern.proto.cluster.DescribeClusterResult;
import io.tern.proto.cluster.LogReader;
import io.tern.proto.messaging.LocateResult;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.NodeDefinition;
import io.tern.state.catalogue.NodeState;
import io.tern.state.catalogue.PackedPartitions;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import io.tern.support.Version;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The cluster as the catalogue and its nodes say, for operators and for clients that look for
 * leaders.
 */
public final class ClusterReport {
  /**
   * Where the view comes from.
   *
   * @param standing where the replicas of a node stand; fails when it does not answer
   * @param leader who probably leads a partition
   * @param queues how many queues live in a partition
   */
  public record Sources(
      Supplier<KnownCluster> cluster,
      Function<PeerId, CompletableFuture<List<ReplicaStatus>>> standing,
      Function<PartitionId, Optional<String>> leader,
      ToLongFunction<PartitionId> queues,
      Supplier<PackedPartitions> packed,
      Supplier<BackupStatus> backups,
      Supplier<List<LogReader>> logReaders,
      Predicate<PeerId> isStalled) {}

  private final TernConfig config;
  private final PeerId self;
  private final Sources sources;

  /**
   * @param self the peer that this node is
   */
  public ClusterReport(TernConfig config, String self, Sources sources) {
    this.config = config;
    this.self = new PeerId(self);
    this.sources = sources;
  }

  /**
   * The whole cluster. Every node is asked where it stands; the answer comes at the latest when
   * they had time for it.
   *
   * @param host how the caller calls this node
   */
  public CompletableFuture<DescribeClusterResult> describe(String host) {
    KnownCluster cluster = sources.cluster().get();
    Map<PeerId, List<ReplicaStatus>> answers = new ConcurrentHashMap<>();
    CompletableFuture<?>[] asked =
        shown(cluster).keySet().stream()
            .map(peer ->
                sources
                    .standing()
                    .apply(peer)
                    .orTimeout(ClusterLimits.NODE_SILENCE_MILLIS, TimeUnit.MILLISECONDS)
                    .thenAccept(replicas -> answers.put(peer, replicas))
                    .exceptionally(_ -> null))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(asked).thenApply(_ -> described(cluster, answers, host));
  }

  /** The peer that this node is. */
  public PeerId self() {
    return self;
  }

  /** The nodes that a description names. */
  public Set<PeerId> peers() {
    return shown(sources.cluster().get()).keySet();
  }

  /** Asks one of them where its replicas stand. */
  public CompletableFuture<List<ReplicaStatus>> standing(PeerId peer) {
    return sources.standing().apply(peer);
  }

  /** The whole cluster by answers that are there already. */
  public DescribeClusterResult asHeard(Map<PeerId, List<ReplicaStatus>> answers) {
    return described(sources.cluster().get(), answers, config.self().host());
  }

  /** What a description calls the peer. */
  public String name(PeerId peer) {
    return new PartitionReport(sources.cluster().get(), Map.of(), sources.queues()).name(peer);
  }

  /** Nodes that belong to the cluster or still have something of it, and those never heard of. */
  private Map<PeerId, Optional<NodeDefinition>> shown(KnownCluster cluster) {
    Map<PeerId, Optional<NodeDefinition>> shown = new TreeMap<>();
    boolean begins = cluster.membership().placements().isEmpty();
    for (Member member : begins ? config.members() : List.<Member>of()) {
      if (cluster.named(member.id()).isEmpty()) {
        shown.put(new PeerId(member.id()), Optional.empty());
      }
    }
    for (NodeDefinition node : cluster.membership().nodes()) {
      if (!cluster.hasLeft(node.peer())) {
        shown.put(node.peer(), Optional.of(node));
      }
    }
    return shown;
  }

  private DescribeClusterResult described(
      KnownCluster cluster, Map<PeerId, List<ReplicaStatus>> answers, String host) {
    PartitionReport partitions = new PartitionReport(cluster, answers, sources.queues());
    DescribeClusterResult.Builder result =
        DescribeClusterResult.newBuilder()
            .setNodeId(config.nodeId())
            .setVersion(Version.NUMBER)
            .setLogic(cluster.logic())
            .setTiered(config.streams().tier() != null)
            .setSettings(ClusterOperations.settings(cluster.membership().settings()))
            .setBackups(sources.backups().get())
            .addAllLogReaders(sources.logReaders().get())
            .addAllMajorityZones(cluster.majorityZones())
            .addAllPartitionsLackingReplicas(
                cluster.lackingReplicas().stream().map(PartitionId::number).toList())
            .addAllPartitions(partitions.all());
    if (cluster.packsQueues()) {
      result.addAllPackedPartitions(
          sources.packed().get().usable().stream().map(PartitionId::number).sorted().toList());
    }
    int supported = cluster.supportedLogic(Set.of());
    if (config.lifecycle().manualFinalize() && supported > cluster.logic()) {
      result.setPendingLogic(supported);
      Stream.of(FeatureLevel.values())
          .filter(gate -> gate.in(supported) && !gate.in(cluster.logic()))
          .forEach(gate ->
              result.addPendingFeatures(gate.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
    }
    shown(cluster)
        .forEach((peer, node) ->
            result.addNodes(
                node.map(known -> node(known, host))
                    .orElseGet(() -> unheard(config.member(peer.text()), host))
                    .setId(partitions.name(peer))
                    .setReachable(answers.containsKey(peer))
                    .setStalled(sources.isStalled().test(peer))
                    .setPartitionsLed(partitions.led(peer))
                    .setReplicas(partitions.held(peer))));
    return result.build();
  }

  private io.tern.proto.cluster.Node.Builder node(NodeDefinition node, String host) {
    return io.tern.proto.cluster.Node.newBuilder()
        .setZone(node.zone())
        .setApiAddress(address(node.peer(), node.addresses().grpc(), host))
        .setPeerAddress(node.addresses().peer())
        .setState(state(node.state()))
        .setKnownLogic(node.knownLogic());
  }

  private io.tern.proto.cluster.Node.Builder unheard(Member member, String host) {
    return io.tern.proto.cluster.Node.newBuilder()
        .setZone(member.zone())
        .setApiAddress(address(new PeerId(member.id()), member.grpcAddress(), host))
        .setPeerAddress(member.host() + ":" + member.peerPort())
        .setState(io.tern.proto.cluster.NodeState.UNHEARD);
  }

  private static io.tern.proto.cluster.NodeState state(NodeState state) {
    return switch (state) {
      case ACTIVE -> io.tern.proto.cluster.NodeState.ACTIVE;
      case DRAINING -> io.tern.proto.cluster.NodeState.DRAINING;
      case REMOVED -> io.tern.proto.cluster.NodeState.REMOVED;
      case LOST -> io.tern.proto.cluster.NodeState.LOST;
    };
  }

  /** Who leads the partition, and where he serves this API. */
  public LocateResult locate(PartitionId partition, String host) {
    LocateResult.Builder result = LocateResult.newBuilder().setPartition(partition.number());
    PeerId leader = new PeerId(sources.leader().apply(partition).orElse(""));
    NodeDefinition node = sources.cluster().get().membership().node(leader);
    if (node != null) {
      return result
          .setNodeId(node.name())
          .setAddress(address(leader, node.addresses().grpc(), host))
          .build();
    }
    result.setNodeId(leader.text());
    // In its first moments a cluster knows its nodes from their configuration only.
    config.members().stream()
        .filter(member -> member.id().equals(leader.text()))
        .findFirst()
        .ifPresent(member -> result.setAddress(address(leader, member.grpcAddress(), host)));
    return result.build();
  }

  /** A node that listens on every interface is reached as whoever asks has reached it. */
  private String address(PeerId peer, String address, String host) {
    int colon = address.lastIndexOf(':');
    return peer.equals(self) && Member.isWildcard(address.substring(0, Math.max(colon, 0)))
        ? host + address.substring(colon)
        : address;
  }
}
