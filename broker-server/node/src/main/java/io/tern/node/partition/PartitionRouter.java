package io.tern.node.partition;

import io.tern.disk.PeekedRows;
import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.node.queues.PeekedMessages;
import io.tern.node.queues.QueueCounts;
import io.tern.node.queues.ReceiveRequest;
import io.tern.node.queues.ReceivedMessages;
import io.tern.node.raft.RaftFailure;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a command to whoever leads its partition: this node, or another in one hop. Follows hints,
 * waits out elections, gives up in time. A call that may have been applied is never sent again.
 *
 * <p>Futures complete on the thread that had the answer, often the apply thread: what follows must
 * hop to the caller's own executor.
 */
public final class PartitionRouter implements CommandSender {
  private static final long FIRST_PAUSE_MILLIS = 5;
  private static final long LONGEST_PAUSE_MILLIS = 100;

  /** One call in its two forms. */
  private interface Call<T> {
    CompletableFuture<T> here(LeaderTerm term);

    CompletableFuture<T> there(String node);
  }

  private final String self;
  private final LeaderCache leaders;
  private final PeerClient peers;
  private final ScheduledExecutorService timer;
  private final WallClock clock;
  private final Map<PartitionId, LeaderTerm> terms = new ConcurrentHashMap<>();
  private final OpenWaits waits = new OpenWaits();

  public PartitionRouter(
      String self,
      LeaderCache leaders,
      PeerClient peers,
      ScheduledExecutorService timer,
      WallClock clock) {
    this.self = self;
    this.leaders = leaders;
    this.peers = peers;
    this.timer = timer;
    this.clock = clock;
  }

  /** From now on this node leads the partition. */
  public void lead(PartitionId partition, LeaderTerm term) {
    terms.put(partition, term);
  }

  /** From now on it does not. */
  public void follow(PartitionId partition) {
    terms.remove(partition);
  }

  /**
   * Another node leads the partition. Calls to its former leader that are still without an answer
   * soon count as unknown: a paused node would keep callers until their full time is over.
   */
  public void leaderChanged(PartitionId partition, String leader) {
    Runnable endCalls = peers.callsToOthers(partition, leader);
    var _ = timer.schedule(endCalls, Limits.FORMER_LEADER_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The term of a partition that this node leads. */
  public Optional<LeaderTerm> term(PartitionId partition) {
    return Optional.ofNullable(terms.get(partition));
  }

  /** The terms of all partitions that this node leads. */
  public List<LeaderTerm> leading() {
    return List.copyOf(terms.values());
  }

  /** Who probably leads the partition, for nodes that asked the wrong one. */
  public Optional<String> hint(PartitionId partition) {
    return leaders.ask(partition).filter(node -> !node.equals(self));
  }

  @Override
  public CompletableFuture<Reply> send(PartitionId partition, Command command) {
    return execute(partition, List.of(command)).thenApply(List::getFirst);
  }

  /** Puts the commands into the partition's log, in one entry if they fit. */
  public CompletableFuture<List<Reply>> execute(PartitionId partition, List<Command> commands) {
    return route(
        partition,
        0,
        new Call<>() {
          @Override
          public CompletableFuture<List<Reply>> here(LeaderTerm term) {
            return term.execute(commands);
          }

          @Override
          public CompletableFuture<List<Reply>> there(String node) {
            return peers.execute(node, partition, commands);
          }
        });
  }

  /**
   * Receives at the leader, waiting there, and at the next one for the rest of the time; cancelling
   * the future ends the wait.
   */
  public CompletableFuture<ReceivedMessages> receive(
      PartitionId partition, ReceiveRequest request) {
    long waitMillis = waits.allowed(request.waitMillis());
    long untilNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    CompletableFuture<Void> enough = waits.begin(waitMillis);
    CompletableFuture<ReceivedMessages> answer =
        route(
            partition,
            waitMillis,
            new Call<>() {
              @Override
              public CompletableFuture<ReceivedMessages> here(LeaderTerm term) {
                return term.receive(left(), enough);
              }

              @Override
              public CompletableFuture<ReceivedMessages> there(String node) {
                return peers.receive(node, partition, left(), enough);
              }

              private ReceiveRequest left() {
                long leftNanos = untilNanos - clock.monotonicNanos();
                return request.waiting(Math.max(0, TimeUnit.NANOSECONDS.toMillis(leftNanos)));
              }
            });
    var _ = answer.whenComplete((_, _) -> waits.ended(enough));
    return answer;
  }

  /**
   * Answers the receives that wait, with what there is: this node leaves, and its clients should
   * find another. Those that come all the same wait that long at most.
   */
  public void shortenWaits(long longestMillis) {
    waits.shorten(longestMillis);
  }

  /** Ends with true once the leader has something to receive, with false at the end of the wait. */
  public CompletableFuture<Boolean> look(PartitionId partition, QueueId queue, long waitMillis) {
    return route(
        partition,
        waitMillis,
        new Call<>() {
          @Override
          public CompletableFuture<Boolean> here(LeaderTerm term) {
            return term.look(queue, waitMillis);
          }

          @Override
          public CompletableFuture<Boolean> there(String node) {
            return peers.look(node, partition, queue, waitMillis);
          }
        });
  }

  /** Counts of a queue at its leader; empty when the partition does not hold it. */
  public CompletableFuture<Optional<QueueCounts>> inspect(PartitionId partition, QueueId queue) {
    return route(
        partition,
        0,
        new Call<>() {
          @Override
          public CompletableFuture<Optional<QueueCounts>> here(LeaderTerm term) {
            return term.inspect(queue).thenApply(found -> found.map(QueueCounts::of));
          }

          @Override
          public CompletableFuture<Optional<QueueCounts>> there(String node) {
            return peers.inspect(node, partition, queue);
          }
        });
  }

  /** Shows messages of a queue as they lie at its leader. */
  public CompletableFuture<PeekedMessages> peek(PartitionId partition, PeekedRows.Look look) {
    return route(
        partition,
        0,
        new Call<>() {
          @Override
          public CompletableFuture<PeekedMessages> here(LeaderTerm term) {
            return term.peek(look);
          }

          @Override
          public CompletableFuture<PeekedMessages> there(String node) {
            return peers.peek(node, partition, look);
          }
        });
  }

  /** A receive that waited for long at a leader that fell has time to find the next. */
  private <T> CompletableFuture<T> route(PartitionId partition, long waitMillis, Call<T> call) {
    long patienceMillis = Limits.ROUTE_MILLIS + waitMillis;
    long deadline = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
    Attempts<T> attempts = new Attempts<>(partition, call, deadline);
    attempts.next(null);
    return attempts.answer;
  }

  /** The tries of one call. */
  private final class Attempts<T> {
    private final PartitionId partition;
    private final Call<T> call;
    private final long deadlineNanos;
    private final CompletableFuture<T> answer = new CompletableFuture<>();
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    Attempts(PartitionId partition, Call<T> call, long deadlineNanos) {
      this.partition = partition;
      this.call = call;
      this.deadlineNanos = deadlineNanos;
    }

    void next(@Nullable String told) {
      if (answer.isDone()) {
        return;
      }
      LeaderTerm term = terms.get(partition);
      if (term != null) {
        follow(self, call.here(term));
        return;
      }
      String node = told != null ? told : hint(partition).orElse(null);
      if (node == null || node.equals(self)) {
        pause(RaftFailure.notLeader(null));
      } else {
        follow(node, call.there(node));
      }
    }

    private void follow(String node, CompletableFuture<T> attempt) {
      var _ =
          attempt.whenComplete((value, failure) -> {
            if (failure == null) {
              leaders.answered(partition, node);
              answer.complete(value);
            } else {
              leaders.refused(partition, node);
              failed(failure);
            }
          });
      var _ =
          answer.whenComplete((value, failure) -> {
            if (answer.isCancelled()) {
              attempt.cancel(false);
            }
          });
    }

    private void failed(Throwable failure) {
      Throwable cause = RaftFailure.causeOf(failure);
      if (cause instanceof RaftFailure told && told.kind() == RaftFailure.Kind.NOT_LEADER) {
        pause(told);
      } else {
        answer.completeExceptionally(cause);
      }
    }

    private void pause(RaftFailure told) {
      if (clock.monotonicNanos() - deadlineNanos >= 0) {
        answer.completeExceptionally(told);
        return;
      }
      long millis = pauseMillis;
      pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * millis);
      var _ = timer.schedule(() -> next(told.leader()), millis, TimeUnit.MILLISECONDS);
    }
  }
}
