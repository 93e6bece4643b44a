package io.tern.node.raft;

import io.tern.node.raft.ratis.RaftErrors;
import io.tern.node.raft.ratis.RatisNames;
import io.tern.node.raft.workarounds.StuckFollowers;
import io.tern.state.PartitionId;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends this node's terms, and chooses who leads next. {@link RaftNode} has one. */
public final class Handovers {
  private static final Logger LOG = LoggerFactory.getLogger(Handovers.class);
  private static final long TRANSFER_MILLIS = 3_000;

  private final HostedReplicas hosted;
  private final ClientId clientId;
  private final LongSupplier calls;
  private volatile Set<String> unfit = Set.of();

  Handovers(HostedReplicas hosted, ClientId clientId, LongSupplier calls) {
    this.hosted = hosted;
    this.clientId = clientId;
    this.calls = calls;
  }

  /**
   * Gives the leadership to another node, or to whichever stands best when no target is named.
   * Refused by this node when it does not lead.
   */
  public CompletableFuture<Void> transfer(PartitionId partition, @Nullable String target) {
    RaftServer.Division division = hosted.division(partition);
    if (division == null) {
      return CompletableFuture.failedFuture(RaftFailure.unavailable("not started"));
    }
    String successor =
        target == null ? RatisNames.bestSuccessor(division, unfit::contains) : target;
    return successor == null
        ? CompletableFuture.failedFuture(
            RaftFailure.unavailable("No other node is up to date with this partition"))
        : endTerm(partition, successor);
  }

  /** Who could take over at once from this node, which leads; none of the excluded. */
  public Optional<String> successor(PartitionId partition, Set<String> excluded) {
    return Optional.ofNullable(hosted.division(partition))
        .filter(division -> division.getInfo().isLeaderReady())
        .flatMap(division ->
            preferringFit(
                excluded::contains, which -> RatisNames.upToDateSuccessor(division, which)));
  }

  /** Of these followers, the one that answers and has most of the log. It takes no lock. */
  public Optional<String> bestOf(PartitionId partition, Set<String> candidates) {
    return Optional.ofNullable(hosted.division(partition))
        .flatMap(division ->
            preferringFit(
                Predicate.not(candidates::contains),
                which -> RatisNames.bestSuccessor(division, which)));
  }

  private Optional<String> preferringFit(
      Predicate<String> excluded, Function<Predicate<String>, @Nullable String> choice) {
    return Optional.ofNullable(choice.apply(excluded.or(unfit::contains)))
        .or(() -> Optional.ofNullable(choice.apply(excluded)));
  }

  /** The peers that should be given no leadership, according to the watchdog. */
  public Set<String> unfit() {
    return unfit;
  }

  public void avoid(Set<String> unfit) {
    this.unfit = unfit;
  }

  /**
   * Has a follower begin an election now, and waits until it has. Unlike {@link #transfer}, it
   * needs neither this node's disk nor a lock of its replica. Uncommitted entries end as unknown.
   */
  public void force(PartitionId partition, String successor) {
    RaftServer.Division division = hosted.division(partition);
    long term = division == null ? 0 : division.getInfo().getCurrentTerm();
    if (division == null || !division.getInfo().isLeader()) {
      throw RaftFailure.notLeader(null);
    }
    StartLeaderElectionRequestProto request =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(
                RatisNames.head(division, division.getId(), RaftPeerId.valueOf(successor)))
            .setLeaderLastEntry(TermIndex.valueOf(term, 0).toProto())
            .build();
    try {
      if (!division
          .getRaftServer()
          .getServerRpc()
          .startLeaderElection(request)
          .getServerReply()
          .getSuccess()) {
        throw RaftFailure.unavailable(successor + " did not begin an election");
      }
    } catch (IOException failure) {
      throw RaftErrors.ofCall(failure);
    }
  }

  /** Without a successor this node steps down where it leads, and may be elected again. */
  CompletableFuture<Void> endTerm(PartitionId partition, @Nullable String successor) {
    RaftServer running = hosted.server();
    if (running == null) {
      return CompletableFuture.failedFuture(RaftFailure.unavailable("not started"));
    }
    try {
      CompletableFuture<Void> ending =
          RaftErrors.succeeded(
              running.transferLeadershipAsync(
                  new TransferLeadershipRequest(
                      clientId,
                      running.getId(),
                      RatisNames.group(partition),
                      calls.getAsLong(),
                      successor == null ? null : RaftPeerId.valueOf(successor),
                      TRANSFER_MILLIS)));
      if (successor != null) {
        var _ = ending.whenComplete((_, failure) -> goOn(partition, failure));
      }
      return ending;
    } catch (IOException e) {
      return CompletableFuture.failedFuture(RaftErrors.ofCall(e));
    }
  }

  /**
   * When a successor was not to be reached at all, Ratis 3.3.0 takes this leader for one that is
   * stepping down, and refuses all entries until somebody is elected.
   */
  private void goOn(PartitionId partition, @Nullable Throwable failure) {
    RaftServer.Division division = hosted.division(partition);
    if (failure != null
        && division != null
        && division.getInfo().isLeader()
        && RaftErrors.isStillSteppingDown(failure)) {
      var _ = endTerm(partition, null);
    }
  }

  /** For the caretaker: makes a new leader when only that helps one of the followers. */
  void helpStuckFollower(PartitionId partition, StuckFollowers followers) {
    RaftServer.Division division = hosted.division(partition);
    if (division == null) {
      return;
    }
    followers
        .look(division)
        .ifPresent(stuck -> {
          String successor =
              RatisNames.bestSuccessor(
                  division, peer -> peer.equals(stuck) || unfit.contains(peer));
          LOG.warn(
              "Follower {} is not catching up with partition {}; moving leadership to {}",
              stuck,
              partition.number(),
              successor == null ? "whoever is elected" : successor);
          followers.forget();
          var _ = endTerm(partition, successor);
        });
  }
}
