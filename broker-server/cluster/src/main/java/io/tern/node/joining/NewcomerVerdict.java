package io.tern.node.joining;

import io.tern.node.config.Member;
import io.tern.node.identity.PeerVerdict;
import io.tern.proto.peer.ClusterIdentity;
import io.tern.proto.peer.GreetAnswer;
import io.tern.proto.peer.KnownPeer;
import io.tern.proto.peer.PeerReplica;
import io.tern.proto.peer.ReplicasDescribed;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whether a node with an empty disk may join under its name. The cluster gives up the node that had
 * the name before, so a mistyped one must be noticed first. Used by {@link Joining}.
 */
sealed interface NewcomerVerdict {
  /** The name is new, or its node can be given up. */
  record Free() implements NewcomerVerdict {}

  /** A running node has the name. */
  record Taken(String reason) implements NewcomerVerdict {}

  /** Nobody can tell yet. */
  record Waiting(String reason) implements NewcomerVerdict {}

  /** The cluster to which most of these members belong, with its ID if one of them knows it. */
  static Optional<ClusterIdentity> cluster(Collection<GreetAnswer> members) {
    List<ClusterIdentity> stated = members.stream().map(GreetAnswer::getCluster).toList();
    return stated.stream()
        .filter(one ->
            2 * stated.stream().filter(other -> PeerVerdict.differ(one, other)).count()
                < stated.size())
        .max(
            Comparator.comparingLong(
                one -> one.getId().isEmpty() ? 0 : stated.stream().filter(one::equals).count()));
  }

  /**
   * The peer ports that these members know, by peer. Without a leader they may know only founders.
   */
  static Map<String, String> addresses(Collection<GreetAnswer> members) {
    Map<String, String> addresses = new TreeMap<>();
    members.stream()
        .flatMap(each -> each.getFirstMembersList().stream())
        .map(Member::parse)
        .forEach(founder -> addresses.put(founder.id(), address(founder)));
    members.stream()
        .flatMap(each -> each.getPeersList().stream())
        .forEach(known -> addresses.put(known.getPeer(), known.getPeerAddress()));
    return addresses;
  }

  /** The peers that answer any of these members. */
  static Set<String> answering(Collection<GreetAnswer> members) {
    return members.stream()
        .flatMap(each -> each.getPeersList().stream())
        .filter(KnownPeer::getAnswers)
        .map(KnownPeer::getPeer)
        .collect(Collectors.toSet());
  }

  /**
   * Decides.
   *
   * @param running the replicas of the peers that answer at those addresses
   * @param answeringOthers the peers that answer the members, which this node may be unable to
   *     reach
   */
  static NewcomerVerdict of(
      Member self,
      Map<String, String> addresses,
      Map<String, ReplicasDescribed> running,
      Set<String> answeringOthers) {
    List<String> namesakes =
        addresses.keySet().stream().filter(peer -> isNamed(peer, self)).toList();
    for (String peer : namesakes) {
      if (running.containsKey(peer)) {
        return new Taken(
            "another node is called %s, and runs at %s: ".formatted(self.id(), addresses.get(peer))
                + "stop it, or give this node its own --node-id and an empty data directory");
      }
    }
    // A node that has taken over the address as well has not mistyped the name.
    if (namesakes.stream().map(addresses::get).anyMatch(address(self)::equals)) {
      return new Free();
    }
    return namesakes.stream().anyMatch(answeringOthers::contains)
        ? new Waiting(
            "another node is called %s, and answers the other members: ".formatted(self.id())
                + "stop it, or give this node its own --node-id and an empty data directory")
        : ofMajorities(self, running);
  }

  private static NewcomerVerdict ofMajorities(Member self, Map<String, ReplicasDescribed> running) {
    Map<Integer, PeerReplica> newest = new TreeMap<>();
    running.values().stream()
        .flatMap(node -> node.getReplicasList().stream())
        .filter(replica -> replica.getVotersCount() > 0)
        .sorted(Comparator.comparingLong(PeerReplica::getLastLogIndex))
        .forEachOrdered(replica -> newest.put(replica.getPartition(), replica));
    if (!newest.containsKey(0)) {
      return new Waiting("no node of the cluster has opened its catalogue yet");
    }
    for (PeerReplica replica : newest.values()) {
      List<String> voters = replica.getVotersList();
      if (voters.stream().anyMatch(peer -> isNamed(peer, self))
          && 2 * voters.stream().filter(running::containsKey).count() <= voters.size()) {
        return new Waiting(
            "this node would replace %s, without which partition %d has no majority. "
                    .formatted(self.id(), replica.getPartition())
                + "Start the other nodes, or give this one a new --node-id");
      }
    }
    return new Free();
  }

  /** A peer is called as its node, or as its node and its disk. */
  private static boolean isNamed(String peer, Member node) {
    return peer.matches(Pattern.quote(node.id()) + "(-[0-9a-f]{8})?");
  }

  private static String address(Member member) {
    return member.host() + ":" + member.peerPort();
  }
}
