package io.tern.node.joining;

import io.tern.node.config.HeapBudget;
import io.tern.node.config.Member;
import io.tern.node.config.NodeFolder;
import io.tern.node.config.NodeFolder.Enrolment;
import io.tern.node.config.TernConfig;
import io.tern.node.config.WallClock;
import io.tern.node.identity.PeerVerdict;
import io.tern.node.peers.PeerClient;
import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.GreetAnswer;
import io.tern.state.Bytes;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which peer of which cluster this node is, by asking the others when its disk is empty.
 * The node does it first of all, since a disk that was lost must not vote under its old name. Why
 * so: docs/design/cluster.md.
 */
public final class Joining {
  private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

  /** Tries the node's master key on what the cluster has, so that it does not join in vain. */
  @FunctionalInterface
  public interface Keys {
    void adopt(List<Bytes> keyrings, NodeFolder folder) throws IOException;
  }

  private final Keys keys;
  private final TernConfig config;
  private final NodeFolder folder;
  private final WallClock clock;
  private final FirstData data;

  private Joining(TernConfig config, NodeFolder folder, Keys keys, WallClock clock) {
    this.keys = keys;
    this.config = config;
    this.folder = folder;
    this.clock = clock;
    this.data = new FirstData(config, folder, keys);
  }

  /**
   * Returns at once for a disk that was used before, and for a node that has no others. Otherwise
   * it waits until one of a cluster answers, or all others that are new as well.
   */
  public static Enrolment of(
      TernConfig config, NodeFolder folder, Keys keys, Consumer<String> waiting, WallClock clock)
      throws IOException {
    Enrolment known = folder.enrolment().orElse(null);
    if (known != null) {
      return known;
    }
    Enrolment found = new Joining(config, folder, keys, clock).find(waiting);
    folder.belong(found);
    return found;
  }

  private Enrolment find(Consumer<String> waiting) throws IOException {
    data.requireMembersOfRestore();
    if (config.members().size() == 1) {
      data.prepare(waiting);
      return founder(Map.of(config.nodeId(), folder.disk()));
    }
    GreetingService answers = new GreetingService(config, folder, List::of, data::origin);
    try (Greetings greetings =
        new Greetings(config, folder, answers, PeerClient.of(config, clock), waiting, clock)) {
      return ask(greetings, waiting);
    }
  }

  private Enrolment ask(Greetings greetings, Consumer<String> waiting) throws IOException {
    Set<String> others = new TreeSet<>(config.members().stream().map(Member::id).toList());
    others.remove(config.nodeId());
    while (true) {
      Map<String, GreetAnswer> answers = greetings.exchange(others);
      Optional<String> otherAccount = otherAccount(answers);
      if (otherAccount.isPresent()) {
        greetings.pause(otherAccount.get());
        continue;
      }
      // The nodes of another cluster must not replace the keyring of a restore that is kept.
      if (!data.isDivided()) {
        keys.adopt(
            answers.values().stream()
                .map(each -> Bytes.of(each.getKeyring().toByteArray()))
                .toList(),
            folder);
      }
      boolean isNew = answers.values().stream().noneMatch(GreetAnswer::getBelongs);
      switch (JoiningVerdict.of(config.nodeId(), folder.disk(), others, answers)) {
        case JoiningVerdict.Founder _ when isNew && differInKeys(answers.values()) ->
            greetings.pause("only some of the nodes of this new cluster have a master key");
        case JoiningVerdict.Founder _ when isNew && !data.isPrepared() -> data.prepare(waiting);
        case JoiningVerdict.Founder _ when isNew && data.difference(answers).isPresent() ->
            greetings.pause(data.difference(answers).orElseThrow());
        case JoiningVerdict.Founder founder -> {
          LOG.info("this node is creating a new cluster with {}", others);
          return founder(founder.disks());
        }
        case JoiningVerdict.Newcomer _ when data.isDivided() ->
            greetings.pause(withoutThisRestore(answers));
        case JoiningVerdict.Newcomer _ when data.hasRestored() ->
            throw new IOException(
                "a cluster started without this node while it was restoring; start it again to join");
        case JoiningVerdict.Newcomer _ -> {
          Optional<ClusterIdentity> cluster = clusterToJoin(greetings, answers.values());
          if (cluster.isPresent()) {
            return newcomer(cluster.get());
          }
        }
        case JoiningVerdict.Unknown unknown -> greetings.pause(unknown.reason());
      }
    }
  }

  /** The restored data is given up only for a cluster that a majority of the members has formed. */
  private String withoutThisRestore(Map<String, GreetAnswer> answers) {
    List<String> others =
        answers.entrySet().stream()
            .filter(each -> each.getValue().getBelongs())
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return "these members belong to a cluster that began without this restore: %s; %s"
        .formatted(
            String.join(", ", others),
            2 * others.size() > config.members().size()
                ? "restore them with --cluster, or empty this data directory to join them"
                : "restore them again with --cluster, and keep this node's data");
  }

  /** Empty, after a pause, if the node has to ask again. */
  private Optional<ClusterIdentity> clusterToJoin(
      Greetings greetings, Collection<GreetAnswer> answers) throws IOException {
    List<GreetAnswer> members = answers.stream().filter(GreetAnswer::getBelongs).toList();
    Optional<ClusterIdentity> cluster = NewcomerVerdict.cluster(members);
    if (cluster.isEmpty()) {
      greetings.pause("the other nodes belong to different clusters; stop those of the wrong one");
      return cluster;
    }
    List<GreetAnswer> fitting =
        members.stream()
            .filter(each -> !PeerVerdict.differ(cluster.get(), each.getCluster()))
            .toList();
    Map<String, String> addresses = NewcomerVerdict.addresses(fitting);
    return switch (NewcomerVerdict.of(
        config.self(),
        addresses,
        greetings.replicas(addresses),
        NewcomerVerdict.answering(fitting))) {
      case NewcomerVerdict.Free _ -> cluster;
      case NewcomerVerdict.Taken taken -> throw new IOException(taken.reason());
      case NewcomerVerdict.Waiting waiting -> {
        greetings.pause(waiting.reason());
        yield Optional.empty();
      }
    };
  }

  private Enrolment newcomer(ClusterIdentity cluster) throws IOException {
    data.discard();
    folder.adoptCluster(cluster.getOrigin(), cluster.getId());
    String peer = config.nodeId() + "-" + folder.disk();
    LOG.info("the cluster exists: this node joins it as peer={}", peer);
    return new Enrolment(peer, Map.of(), 0);
  }

  /** Where a cluster exists, only its members count. */
  private Optional<String> otherAccount(Map<String, GreetAnswer> answers) {
    boolean exists = answers.values().stream().anyMatch(GreetAnswer::getBelongs);
    String own = config.identity().account();
    return answers.entrySet().stream()
        .filter(each -> each.getValue().getBelongs() == exists)
        .filter(each -> !List.of("", own).contains(each.getValue().getAccount()))
        .map(each ->
            "%s has the account %s, and this node has %s; all nodes need the same --account"
                .formatted(each.getKey(), each.getValue().getAccount(), own))
        .findFirst();
  }

  /** A founder without a master key could lead first, and would store the cluster's key plain. */
  private boolean differInKeys(Collection<GreetAnswer> answers) {
    boolean own = config.security().masterKey().isGiven();
    return answers.stream().anyMatch(each -> each.getWithMasterKey() != own);
  }

  private Enrolment founder(Map<String, String> disks) throws IOException {
    // Without a backup, each founder begins with all partitions.
    int most = HeapBudget.ofThisNode().replicas();
    if (config.dataPartitions() > most) {
      throw new IOException(
          "a new cluster can have "
              + most
              + " partitions at most, not "
              + config.dataPartitions()
              + "; more need a larger heap, or can be added when there are more nodes");
    }
    return new Enrolment(config.nodeId(), disks, data.dataPartitions());
  }
}
