package io.tern.node.partition;

import io.tern.node.config.WallClock;
import io.tern.node.peers.PeerClient;
import io.tern.node.peers.PeerCodec;
import io.tern.node.raft.RaftFailure;
import io.tern.proto.peer.PeerAnswer;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a command or a question to whoever leads its partition: this node, or another in one hop.
 * Follows hints, waits out elections, gives up in time. A call that may have been applied is never
 * sent again.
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

    /** The caller has gone, and will not get the answer of this attempt. */
    default void abandon(CompletableFuture<T> attempt) {
      attempt.cancel(false);
    }
  }

  private final String self;
  private final LeaderCache leaders;
  private final PeerClient peers;
  private final ScheduledExecutorService timer;
  private final WallClock clock;
  private final Map<PartitionId, LeaderTerm> terms = new ConcurrentHashMap<>();
  private final OpenWaits waits = new OpenWaits();
  private volatile boolean isOutdated;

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
   * soon count as unknown, unless it is healthy: a paused node would keep callers until their full
   * time is over.
   */
  public void leaderChanged(PartitionId partition, String leader) {
    peers.endCallsToOthers(
        partition,
        leader,
        (end, millis) -> {
          var _ = timer.schedule(end, millis, TimeUnit.MILLISECONDS);
        });
  }

  /** Whether to route nothing, because requests were checked against outdated keys and policies. */
  public void refuseAll(boolean isOutdated) {
    this.isOutdated = isOutdated;
  }

  /** The clock of this node. */
  public WallClock clock() {
    return clock;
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
  Optional<String> hint(PartitionId partition) {
    return leaders.ask(partition).filter(node -> !node.equals(self));
  }

  @Override
  public CompletableFuture<Reply> send(PartitionId partition, Command command) {
    return route(
        partition,
        0,
        new Call<>() {
          @Override
          public CompletableFuture<Reply> here(LeaderTerm term) {
            return term.submit(command);
          }

          @Override
          public CompletableFuture<Reply> there(String node) {
            return forward(node, partition, List.of(command))
                .thenApply(told -> PeerCodec.reply(told.getExecuted()));
          }
        });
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
            return forward(node, partition, commands)
                .thenApply(told -> PeerCodec.replies(told.getExecuted()));
          }
        });
  }

  private CompletableFuture<PeerAnswer> forward(
      String node, PartitionId partition, List<Command> commands) {
    return peers.call(node, partition, call -> call.setExecute(PeerCodec.execute(commands)));
  }

  /** Asks the partition's leader; cancelling the future takes the question back. */
  public <Q, A> CompletableFuture<A> ask(PartitionId partition, LeaderCall<Q, A> call, Q question) {
    return route(
        partition,
        waitMillis(question),
        asking(partition, call, () -> question, new CompletableFuture<>(), it -> it.cancel(false)));
  }

  /**
   * The same for a client that waits: a later leader holds the question for the rest of the time
   * only, and the wait ends early when this node leaves.
   *
   * <p>Cancelling the future ends the wait but keeps the call open, because the answer may already
   * be on its way.
   *
   * @param unclaimed gets the answer to a cancelled poll
   */
  public <Q extends LeaderCall.Waiting<Q>, A> CompletableFuture<A> poll(
      PartitionId partition, LeaderCall<Q, A> call, Q question, Consumer<A> unclaimed) {
    long waitMillis = waits.allowed(question.waitMillis());
    long untilNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    Supplier<Q> left =
        () ->
            question.waiting(
                Math.max(0, TimeUnit.NANOSECONDS.toMillis(untilNanos - clock.monotonicNanos())));
    CompletableFuture<Void> enough = waits.begin(waitMillis, question);
    Consumer<CompletableFuture<A>> abandon =
        attempt -> {
          enough.complete(null);
          var _ = attempt.thenAccept(unclaimed);
        };
    CompletableFuture<A> answer =
        route(partition, waitMillis, asking(partition, call, left, enough, abandon));
    if (waitMillis > 0) {
      var _ = answer.whenComplete((_, _) -> waits.ended(enough));
    }
    return answer;
  }

  /**
   * Answers the polls that wait, with what there is: this node leaves, and its clients should find
   * another. Those that come all the same wait that long at most.
   */
  public void shortenWaits(long longestMillis) {
    waits.shorten(longestMillis);
  }

  /** Answers the polls that wait, with what there is. Later ones wait as usual. */
  public void endWaits() {
    waits.end(_ -> true);
  }

  /** The same for the polls with these questions. */
  public void endWaits(Predicate<Object> questions) {
    waits.end(questions);
  }

  private <Q, A> Call<A> asking(
      PartitionId partition,
      LeaderCall<Q, A> call,
      Supplier<Q> questions,
      CompletableFuture<Void> enough,
      Consumer<CompletableFuture<A>> abandon) {
    return new Call<>() {
      @Override
      public CompletableFuture<A> here(LeaderTerm term) {
        try {
          return call.handler().answer(term, questions.get(), enough);
        } catch (RuntimeException fault) {
          return CompletableFuture.failedFuture(fault);
        }
      }

      @Override
      public CompletableFuture<A> there(String node) {
        Q question = questions.get();
        CallForm<Q, A> form = call.form();
        CompletableFuture<PeerAnswer> told =
            peers.call(
                node,
                partition,
                asked -> form.writeQuestion().accept(asked, question),
                waitMillis(question),
                enough);
        CompletableFuture<A> answer = told.thenApply(it -> form.readAnswer().apply(question, it));
        onCancel(answer, () -> told.cancel(false));
        return answer;
      }

      @Override
      public void abandon(CompletableFuture<A> attempt) {
        abandon.accept(attempt);
      }
    };
  }

  private static long waitMillis(Object question) {
    return question instanceof LeaderCall.Waiting<?> waiting ? waiting.waitMillis() : 0;
  }

  private static void onCancel(CompletableFuture<?> answer, Runnable action) {
    var _ =
        answer.whenComplete((_, _) -> {
          if (answer.isCancelled()) {
            action.run();
          }
        });
  }

  /** A question that waited for long at a leader that fell has time to find the next. */
  private <T> CompletableFuture<T> route(PartitionId partition, long waitMillis, Call<T> call) {
    if (isOutdated) {
      return CompletableFuture.failedFuture(RaftFailure.outdated());
    }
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
      onCancel(answer, () -> call.abandon(attempt));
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
      // Slowly: with pauses that double, callers would wait up to twice as long as a hand-over
      // takes.
      pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, millis + millis / 4);
      var _ = timer.schedule(() -> next(told.leader()), millis, TimeUnit.MILLISECONDS);
    }
  }
}
