package io.tern.node.raft;

import io.tern.node.raft.ratis.RaftErrors;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Changes which nodes have a partition: makes and ends replicas of this node, and as the leader
 * changes the members. What was done before may be asked for again. Those that say so do disk work
 * on the calling thread.
 */
public final class GroupChanges {
  private final HostedReplicas hosted;
  private final ClientId clientId;
  private final LongSupplier calls;

  private final Function<PartitionId, CompletableFuture<Void>> takeCheckpoint;

  GroupChanges(
      HostedReplicas hosted,
      ClientId clientId,
      LongSupplier calls,
      Function<PartitionId, CompletableFuture<Void>> takeCheckpoint) {
    this.hosted = hosted;
    this.clientId = clientId;
    this.calls = calls;
    this.takeCheckpoint = takeCheckpoint;
  }

  /**
   * Makes an empty replica here, which waits for a leader to add it. Does disk work.
   *
   * @param term the newest of the partition
   */
  public void make(PartitionId partition, long term) throws IOException {
    synchronized (hosted) {
      hosted.make(partition, term);
    }
  }

  /** Makes this node's replica of a new partition with these members. Does disk work. */
  public void found(PartitionId partition, List<Peer> members) throws IOException {
    synchronized (hosted) {
      hosted.found(partition, members.stream().map(RatisNames::peer).toList());
    }
  }

  /** Prepares this node's replica for the end of its membership. Does disk work. */
  public void leave(PartitionId partition) throws IOException {
    synchronized (hosted) {
      hosted.leave(partition);
    }
  }

  /** Ends this node's replica and deletes what it has. Does disk work. */
  public void delete(PartitionId partition) throws IOException {
    synchronized (hosted) {
      hosted.delete(partition);
    }
  }

  /**
   * As the leader, has the partition get exactly these members. Ends when new ones have caught up
   * and the change is committed; fails without a change when a new one makes no progress.
   *
   * @param listeners follow without a vote
   */
  public CompletableFuture<Void> setMembers(
      PartitionId partition, Collection<Peer> voters, Collection<Peer> listeners) {
    RaftServer server = hosted.server();
    RaftServer.Division division = hosted.division(partition);
    if (server == null || division == null || !division.getInfo().isLeaderReady()) {
      return CompletableFuture.failedFuture(RaftFailure.notLeader(null));
    }
    // Ratis has a new member begin with a checkpoint, however short the log is.
    return hosted.require(partition).newestCheckpoint().isNone()
        ? takeCheckpoint
            .apply(partition)
            .thenCompose(_ -> setMembers(server, division, partition, voters, listeners))
        : setMembers(server, division, partition, voters, listeners);
  }

  private CompletableFuture<Void> setMembers(
      RaftServer server,
      RaftServer.Division division,
      PartitionId partition,
      Collection<Peer> voters,
      Collection<Peer> listeners) {
    RaftConfiguration now = division.getRaftConf();
    SetConfigurationRequest.Arguments members =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInCurrentConf(List.copyOf(now.getAllPeers(RaftPeerRole.FOLLOWER)))
            .setListenersInCurrentConf(List.copyOf(now.getAllPeers(RaftPeerRole.LISTENER)))
            .setServersInNewConf(voters.stream().map(RatisNames::peer).toList())
            .setListenersInNewConf(listeners.stream().map(RatisNames::listener).toList())
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .build();
    try {
      return RaftErrors.succeeded(
          server.setConfigurationAsync(
              new SetConfigurationRequest(
                  clientId,
                  server.getId(),
                  RatisNames.group(partition),
                  calls.getAsLong(),
                  members)));
    } catch (IOException failure) {
      return CompletableFuture.failedFuture(RaftErrors.ofCall(failure));
    }
  }

  /** The names of the partition's voters as this node's replica knows them. */
  public List<String> voters(PartitionId partition) {
    return names(partition, RaftPeerRole.FOLLOWER);
  }

  /** The names of those that follow without a vote. */
  public List<String> listeners(PartitionId partition) {
    return names(partition, RaftPeerRole.LISTENER);
  }

  private List<String> names(PartitionId partition, RaftPeerRole role) {
    RaftServer.Division division = hosted.division(partition);
    return division == null
        ? List.of()
        : division.getRaftConf().getAllPeers(role).stream()
            .map(RaftPeer::getId)
            .map(Object::toString)
            .sorted()
            .toList();
  }
}
