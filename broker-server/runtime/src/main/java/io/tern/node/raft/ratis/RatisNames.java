package io.tern.node.raft.ratis;

import io.tern.node.raft.Peer;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/** Our names for what Ratis has names for: partitions and groups, peers, roles. */
public final class RatisNames {
  /** The first half of every group's id; the second is the partition's number. */
  private static final long GROUP_FAMILY = 0x7465_726e_0000_0001L;

  /** A follower that lacks no more than these has them in a moment. */
  private static final long UP_TO_DATE_ENTRIES = 256;

  private RatisNames() {}

  public static RaftGroupId group(PartitionId partition) {
    return RaftGroupId.valueOf(new UUID(GROUP_FAMILY, partition.number()));
  }

  public static PartitionId partition(RaftGroupId group) {
    return new PartitionId((int) group.getUuid().getLeastSignificantBits());
  }

  public static RaftPeer peer(Peer peer) {
    return RaftPeer.newBuilder()
        .setId(peer.id())
        .setAddress(peer.host() + ":" + peer.raftPort())
        .build();
  }

  /** Peers as a mark keeps them, each on a line. */
  public static String text(List<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> peer.getId() + " " + peer.getAddress() + "\n")
        .collect(Collectors.joining());
  }

  /** What {@link #text} wrote. */
  public static List<RaftPeer> peers(String text) {
    return text.lines()
        .map(line -> line.split(" ", 2))
        .map(parts -> RaftPeer.newBuilder().setId(parts[0]).setAddress(parts[1]).build())
        .toList();
  }

  /** A member without a vote. */
  public static RaftPeer listener(Peer peer) {
    return RaftPeer.newBuilder(peer(peer)).setStartupRole(RaftPeerRole.LISTENER).build();
  }

  /** The header of a request about that replica's partition. */
  public static RaftRpcRequestProto.Builder head(
      RaftServer.Division replica, RaftPeerId from, RaftPeerId to) {
    return RaftRpcRequestProto.newBuilder()
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(replica.getMemberId().getGroupId()))
        .setRequestorId(from.toByteString())
        .setReplyId(to.toByteString());
  }

  /** Who has a vote; nobody while that changes. */
  public static List<RaftPeerId> steadyVoters(RaftConfiguration members) {
    return members.getPreviousPeers().isEmpty()
        ? members.getCurrentPeers().stream().map(RaftPeer::getId).toList()
        : List.of();
  }

  /** Null while Ratis does not have the group. */
  public static RaftServer.@Nullable Division division(RaftServer server, PartitionId partition) {
    try {
      return server.getDivision(group(partition));
    } catch (IOException notAdded) {
      return null;
    }
  }

  /** Null until Ratis has opened the group's log; from then on it has it. */
  public static RaftServer.@Nullable Division withLog(
      @Nullable RaftServer server, RaftGroupId group) {
    try {
      RaftServer.Division division = server == null ? null : server.getDivision(group);
      return division == null || division.getRaftLog() == null ? null : division;
    } catch (IOException | IllegalStateException notYet) {
      return null;
    }
  }

  /** Before that, Ratis has no log to speak of. */
  public static boolean isOpen(DivisionInfo info) {
    LifeCycle.State state = info.getLifeCycleState();
    return info.isAlive() && state != LifeCycle.State.NEW && state != LifeCycle.State.STARTING;
  }

  /**
   * The voter that answers and has most of the log, or null when none answers.
   *
   * @param excluded none of these
   */
  public static @Nullable String bestSuccessor(
      RaftServer.Division division, Predicate<String> excluded) {
    return bestSuccessor(division, excluded, -1);
  }

  /**
   * The same, or null when it is far behind: a transfer would take no entries until it has them
   * all.
   */
  public static @Nullable String upToDateSuccessor(
      RaftServer.Division division, Predicate<String> excluded) {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    return last == null
        ? null
        : bestSuccessor(division, excluded, last.getIndex() - UP_TO_DATE_ENTRIES);
  }

  private static @Nullable String bestSuccessor(
      RaftServer.Division division, Predicate<String> excluded, long leastMatch) {
    List<ServerRpcProto> followers =
        division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    long[] matches = division.getInfo().getFollowerMatchIndices();
    if (matches == null || matches.length != followers.size()) {
      return null;
    }
    String best = null;
    long bestMatch = leastMatch;
    for (int i = 0; i < matches.length; i++) {
      String follower = followers.get(i).getId().getId().toStringUtf8();
      boolean answers =
          followers.get(i).getLastRpcElapsedTimeMs() < division.properties().maxRpcTimeoutMs();
      boolean votes = division.getRaftConf().getPeer(RaftPeerId.valueOf(follower)) != null;
      if (answers && votes && matches[i] > bestMatch && !excluded.test(follower)) {
        best = follower;
        bestMatch = matches[i];
      }
    }
    return best;
  }
}
