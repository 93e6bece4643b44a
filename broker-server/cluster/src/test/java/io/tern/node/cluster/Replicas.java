package io.tern.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.RaftFailure;
import io.tern.node.raft.ReplicaStatus;
import io.tern.node.raft.ReplicaStatus.Role;
import io.tern.state.PartitionId;
import io.tern.state.catalogue.PeerId;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a {@link World} and their replicas: does what the controller asks, as Raft would,
 * and fails the test when a change would leave a partition without a majority.
 */
final class Replicas implements ReplicaWork {
  private static final int ENTRIES_PER_TICK = 10;

  private final World world;
  private final TreeMap<PeerId, Host> hosts = new TreeMap<>();
  private final TreeMap<PartitionId, Group> groups = new TreeMap<>();

  /** A node: what lies on its disk, by how much of it is applied. */
  private static final class Host {
    private final String zone;
    private boolean up = true;
    private long changedMillis;
    private long openMillis;
    private final TreeMap<PartitionId, Long> held = new TreeMap<>();

    Host(String zone) {
      this.zone = zone;
    }
  }

  private static final class Group {
    private final TreeSet<PeerId> members = new TreeSet<>();
    private @Nullable PeerId leader;
    private long term;
    private long commit = 100;
  }

  Replicas(World world) {
    this.world = world;
  }

  void start(PeerId peer, String zone) {
    hosts.put(peer, new Host(zone));
  }

  void found(PartitionId partition, Collection<PeerId> members) {
    Group group = new Group();
    group.members.addAll(members);
    groups.put(partition, group);
    members.forEach(peer -> host(peer).held.put(partition, group.commit));
  }

  List<PeerId> peers() {
    return List.copyOf(hosts.keySet());
  }

  void set(PeerId peer, boolean up) {
    host(peer).up = up;
    host(peer).changedMillis = world.wallMillis();
  }

  /** The node answers throughout, but its replicas are closed for so long. */
  void restart(PeerId peer, long closedMillis) {
    host(peer).openMillis = world.wallMillis() + closedMillis;
  }

  /** Others get what the node leads, as when it is told to stop. */
  void handOver(PeerId peer, PeerId successor) {
    for (Group group : groups.values()) {
      if (peer.equals(group.leader)) {
        group.leader = successor;
        group.term++;
      }
    }
  }

  boolean isUp(PeerId peer) {
    return host(peer).up;
  }

  String zone(PeerId peer) {
    return host(peer).zone;
  }

  /** The disk is gone, and with it the peer. */
  void wipe(PeerId peer) {
    set(peer, false);
    host(peer).held.clear();
  }

  /** Whether every partition can do without that node. */
  boolean canMiss(PeerId peer) {
    return groups.values().stream()
        .allMatch(group ->
            2 * group.members.stream().filter(each -> isUp(each) && !each.equals(peer)).count()
                > group.members.size());
  }

  SortedSet<PeerId> members(PartitionId partition) {
    return group(partition).members;
  }

  SortedSet<PartitionId> held(PeerId peer) {
    return new TreeSet<>(host(peer).held.keySet());
  }

  @Nullable PeerId leader(PartitionId partition) {
    Group group = groups.get(partition);
    return group == null ? null : group.leader;
  }

  /** A moment of Raft: leaders are elected where they can be, followers catch up, entries come. */
  void elect() {
    groups.forEach((partition, group) -> {
      List<PeerId> up = group.members.stream().filter(this::isUp).toList();
      PeerId leader = group.leader;
      if (2 * up.size() <= group.members.size()) {
        group.leader = null;
        return;
      }
      if (leader == null || !up.contains(leader)) {
        group.leader =
            up.stream()
                .filter(peer -> applied(peer, partition) >= group.commit)
                .findFirst()
                .orElse(null);
        group.term++;
      }
      if (group.leader != null) {
        group.commit += ENTRIES_PER_TICK;
        for (PeerId peer : up) {
          long next = applied(peer, partition) + 5 * ENTRIES_PER_TICK;
          host(peer).held.put(partition, Math.min(group.commit, next));
        }
      }
    });
  }

  private long applied(PeerId peer, PartitionId partition) {
    return host(peer).held.getOrDefault(partition, -1L);
  }

  @Override
  public CompletableFuture<Void> create(PartitionId partition, List<PeerId> members) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    world.later(
        answer,
        () -> {
          List<PeerId> up = members.stream().filter(this::isUp).toList();
          if (!groups.containsKey(partition) && 2 * up.size() > members.size()) {
            found(partition, up);
            members(partition).addAll(members);
          }
          members.forEach(this::reach);
          return null;
        });
    return answer;
  }

  @Override
  public CompletableFuture<Void> add(PartitionId partition, PeerId added, List<PeerId> voters) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    world.work(
        answer,
        () -> {
          if (answer.isDone()) {
            throw RaftFailure.unavailable("nobody waits for it any more");
          }
          reach(added);
          lead(partition);
          change(partition, voters);
          return applied(added, partition) + 3 * ENTRIES_PER_TICK > group(partition).commit;
        },
        () -> null);
    return answer;
  }

  @Override
  public CompletableFuture<Void> remove(
      PartitionId partition, PeerId removed, List<PeerId> voters) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    world.later(
        answer,
        () -> {
          lead(partition);
          // As RemoteReplicas does. Of older failures the plan must know, or the test fails.
          if (2 * voters.stream().filter(this::isUp).count() <= voters.size()
              && voters.stream().anyMatch(this::hasJustFailed)) {
            throw RaftFailure.unavailable("no majority of those that stay");
          }
          change(partition, voters);
          return null;
        });
    return answer;
  }

  private boolean hasJustFailed(PeerId peer) {
    return !isUp(peer)
        && world.wallMillis() - host(peer).changedMillis <= 2 * ClusterLimits.NODE_SILENCE_MILLIS;
  }

  /** As Raft does it: a leader that goes hands over first. */
  private void change(PartitionId partition, List<PeerId> voters) {
    Group group = group(partition);
    TreeSet<PeerId> next = new TreeSet<>(voters);
    if (group.members.equals(next)) {
      return;
    }
    // Raft compares before it sets: a request from another time changes nothing.
    if (Math.abs(next.size() - group.members.size()) != 1
        || !(next.containsAll(group.members) || group.members.containsAll(next))) {
      throw RaftFailure.unavailable("the members are others: " + group.members);
    }
    assertThat(2 * voters.stream().filter(this::isUp).count())
        .as("%s gets %s", partition, voters)
        .isGreaterThan(voters.size());
    group.members.clear();
    group.members.addAll(voters);
    voters.forEach(peer -> host(peer).held.putIfAbsent(partition, -1L));
    if (!voters.contains(group.leader)) {
      group.leader = null;
    }
  }

  @Override
  public CompletableFuture<Void> clean(PartitionId partition, PeerId former) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    world.later(
        answer,
        () -> {
          reach(former);
          if (!members(partition).contains(former)) {
            host(former).held.remove(partition);
          }
          return null;
        });
    return answer;
  }

  @Override
  public CompletableFuture<Void> transfer(PartitionId partition, PeerId leader, PeerId successor) {
    CompletableFuture<Void> answer = new CompletableFuture<>();
    world.later(
        answer,
        () -> {
          Group group = group(partition);
          reach(leader);
          reach(successor);
          if (!leader.equals(group.leader) || !group.members.contains(successor)) {
            throw RaftFailure.notLeader(null);
          }
          group.leader = successor;
          group.term++;
          return null;
        });
    return answer;
  }

  @Override
  public CompletableFuture<NodeStatus> status(PeerId node) {
    CompletableFuture<NodeStatus> answer = new CompletableFuture<>();
    if (!isUp(node) && world.random.nextBoolean()) {
      // Some nodes that are away refuse, others are just silent.
      return answer;
    }
    world.later(
        answer,
        () -> {
          reach(node);
          List<ReplicaStatus> standing = new ArrayList<>();
          host(node)
              .held
              .forEach((partition, applied) -> standing.add(status(partition, node, applied)));
          return new NodeStatus(standing, null);
        });
    return answer;
  }

  private ReplicaStatus status(PartitionId partition, PeerId node, long applied) {
    Group group = group(partition);
    boolean leads = node.equals(group.leader);
    Role following = world.wallMillis() < host(node).openMillis ? Role.STOPPED : Role.FOLLOWER;
    return new ReplicaStatus(
        partition,
        leads ? Role.LEADER : following,
        leads,
        group.term,
        group.leader == null ? null : group.leader.text(),
        group.commit,
        leads ? group.commit : applied,
        applied,
        0,
        -1,
        group.members.stream().map(PeerId::text).toList(),
        false,
        false);
  }

  private void reach(PeerId node) {
    if (!isUp(node)) {
      throw RaftFailure.unavailable(node.text() + " is away");
    }
  }

  private void lead(PartitionId partition) {
    if (group(partition).leader == null) {
      throw RaftFailure.unavailable("no leader");
    }
  }

  private Group group(PartitionId partition) {
    return requireNonNull(groups.get(partition));
  }

  private Host host(PeerId peer) {
    return requireNonNull(hosts.get(peer));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    groups.forEach((partition, group) ->
        text.append(partition).append(group.members).append(" led by ").append(group.leader));
    hosts.forEach((peer, host) ->
        text.append('\n').append(peer).append(host.up ? " up " : " down ").append(host.held));
    return text.toString();
  }
}
