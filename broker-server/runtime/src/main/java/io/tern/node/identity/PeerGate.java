package io.tern.node.identity;

import com.google.protobuf.InvalidProtocolBufferException;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.memory.BoundedMaps;
import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.PeerIdentity;
import io.tern.state.FeatureLevel;
import io.tern.state.limits.ClusterLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds what this node states about itself, and applies {@link PeerVerdict} to every call and
 * answer on the Raft port and the peer port. It runs on event loops, and never touches the disk.
 */
public final class PeerGate {
  /** The gRPC header with a {@link PeerIdentity}. As a trailer, it marks a refusal. */
  public static final String HEADER = "tern-peer-bin";

  /** Raft addresses by peer, from the member list. */
  private final Map<String, String> listed;

  /**
   * As stated by whoever answered this node last. Member lists may spell one address differently.
   */
  private final Map<String, String> answering = BoundedMaps.of(ClusterLimits.NODES);

  private final OlderPeers older = new OlderPeers();
  private final Refusals refusals;
  private final WallClock clock;
  private final boolean isAlone;
  private volatile PeerIdentity self;

  public PeerGate(PeerIdentity self, Map<String, String> listed, WallClock clock) {
    this(self, listed, false, clock);
  }

  private PeerGate(
      PeerIdentity self, Map<String, String> listed, boolean isAlone, WallClock clock) {
    this.isAlone = isAlone;
    this.self = self.toBuilder().setKnownLevel(FeatureLevel.newest()).build();
    this.listed = Map.copyOf(listed);
    this.refusals = new Refusals(clock);
    this.clock = clock;
  }

  /** For a node that belongs to no cluster yet, and refuses nobody. */
  public static PeerGate open() {
    return new PeerGate(PeerIdentity.getDefaultInstance(), Map.of(), WallClock.system());
  }

  /** For a node that belongs to a cluster. */
  public static PeerGate of(TernConfig config, NodeFolder folder, WallClock clock) {
    Map<String, String> listed = new HashMap<>();
    config.members().forEach(each -> listed.put(each.id(), each.host() + ":" + each.raftPort()));
    PeerIdentity.Builder self =
        PeerIdentity.newBuilder()
            .setPeer(folder.enrolment().orElseThrow().peer())
            .setDisk(folder.disk())
            .setRaftAddress(Objects.requireNonNull(listed.remove(config.nodeId())))
            .setCluster(clusterOf(folder));
    folder.knownDisks().entrySet().stream()
        .limit(ClusterLimits.STATED_DISKS)
        .forEach(each -> self.putKnownDisks(each.getKey(), each.getValue()));
    return new PeerGate(self.build(), listed, config.listen().exposure().isAlone(), clock);
  }

  public static ClusterIdentity clusterOf(NodeFolder folder) {
    return ClusterIdentity.newBuilder()
        .setOrigin(folder.origin())
        .setId(folder.clusterId())
        .build();
  }

  public PeerIdentity identity() {
    return self;
  }

  /** States this ID from now on, unless the node has one already. */
  public synchronized void learnClusterId(String id) {
    if (self.getCluster().getId().isEmpty()) {
      self = self.toBuilder().setCluster(self.getCluster().toBuilder().setId(id)).build();
    }
  }

  /** Why a call with this header must be refused. */
  public Optional<String> checkCall(byte @Nullable [] header) {
    PeerIdentity caller = parse(header);
    Optional<String> refusal =
        isAlone
            ? Optional.of(
                self.getPeer() + " runs as a single node. To add nodes, restart it with --cluster")
            : verdictOn(caller);
    if (refusal.isEmpty() && caller != null) {
      refusal =
          PeerVerdict.ofCallee(caller, caller.getCallee(), self)
              .or(() -> PeerVerdict.ofAddress(self, caller, addressesOf(caller.getPeer())));
      if (refusal.isEmpty()) {
        learnDisk(caller);
      }
    }
    refusal.ifPresent(refusals::add);
    return refusal;
  }

  /** Why an answer with this header must be ignored. */
  Optional<String> checkAnswer(String callee, byte @Nullable [] header) {
    PeerIdentity other = parse(header);
    Optional<String> refusal = verdictOn(other);
    if (refusal.isEmpty() && other != null) {
      refusal = PeerVerdict.ofCallee(self, callee, other);
      if (refusal.isEmpty()) {
        answeredBy(other);
      }
    }
    refusal.ifPresent(refusals::add);
    return refusal;
  }

  private Optional<String> verdictOn(@Nullable PeerIdentity other) {
    if (self.getPeer().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> refusal = older.check(other);
    return other == null ? refusal : refusal.or(() -> PeerVerdict.ofCluster(self, other));
  }

  public OlderPeers older() {
    return older;
  }

  /** The node that was meant has refused a call of this one. */
  void refused(String reason) {
    refusals.add(reason);
  }

  /** What the channels to that peer pass their calls and answers through. */
  public Callee callee(String peer) {
    return new Callee(this, peer, clock);
  }

  /** The newest refusal in either direction, if it was a short time ago. */
  public Optional<String> recentRefusal() {
    return refusals.recent();
  }

  /**
   * Where to call a peer. Raft's own record may be older: a single node that has grown into a
   * cluster began with an address that no other machine can reach.
   */
  public Optional<String> raftAddressOf(String peer) {
    return addressesOf(peer).stream().findFirst();
  }

  private List<String> addressesOf(String peer) {
    return Stream.of(listed.get(peer), answering.get(peer)).filter(Objects::nonNull).toList();
  }

  private void answeredBy(PeerIdentity other) {
    if (self.getPeer().isEmpty() || other.getPeer().isEmpty()) {
      return;
    }
    answering.put(other.getPeer(), other.getRaftAddress());
    learnDisk(other);
  }

  /**
   * Only founders are listed under their peer names. The name of any other peer contains its disk.
   */
  private synchronized void learnDisk(PeerIdentity other) {
    if (listed.containsKey(other.getPeer())
        && !self.containsKnownDisks(other.getPeer())
        && self.getKnownDisksCount() < ClusterLimits.STATED_DISKS) {
      self = self.toBuilder().putKnownDisks(other.getPeer(), other.getDisk()).build();
    }
  }

  private static @Nullable PeerIdentity parse(byte @Nullable [] header) {
    try {
      return header == null ? null : PeerIdentity.parseFrom(header);
    } catch (InvalidProtocolBufferException unreadable) {
      return null;
    }
  }
}
