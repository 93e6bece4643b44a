package io.tern.node.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tern.disk.CommandCodec;
import io.tern.node.config.WallClock;
import io.tern.node.raft.EncodedEntry;
import io.tern.node.raft.RaftFailure;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.Command;
import io.tern.state.Entry;
import io.tern.state.QueueId;
import io.tern.state.Reply;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What shares an entry, what waits, and what happens to it when the term ends. */
class CommandBatcherTest {
  private static final QueueId QUEUE = new QueueId(1);

  private final Log log = new Log();
  private final Clock clock = new Clock();
  private final LinkedBlockingQueue<Thread> witnesses = new LinkedBlockingQueue<>();
  private final CommandBatcher batcher =
      new CommandBatcher(
          "batcher",
          log,
          clock,
          5_000,
          2,
          _ -> {},
          (_, _) -> witnesses.add(Thread.currentThread()),
          Throwable::printStackTrace);

  /** A log whose entries the test applies by hand, in order. */
  private static final class Log implements CommandBatcher.EntryLog {
    private record Submitted(EncodedEntry entry, CompletableFuture<AppliedEntry> outcome) {}

    private final LinkedBlockingQueue<Submitted> submitted = new LinkedBlockingQueue<>();
    private long number;

    @Override
    public CompletableFuture<AppliedEntry> submit(EncodedEntry entry) {
      CompletableFuture<AppliedEntry> outcome = new CompletableFuture<>();
      submitted.add(new Submitted(entry, outcome));
      return outcome;
    }

    Submitted take() throws InterruptedException {
      Submitted next = submitted.poll(10, TimeUnit.SECONDS);
      assertThat(next).isNotNull();
      return next;
    }

    /** What the batcher does about the outcome then runs on this thread. */
    void applyWhenAwaited(Submitted taken) {
      await().until(() -> taken.outcome().getNumberOfDependents() > 0);
      apply(taken);
    }

    void apply(Submitted taken) {
      List<Reply> replies = new ArrayList<>();
      for (int i = 0; i < taken.entry().entry().commands().size(); i++) {
        replies.add(new Reply.MessageAccepted(++number));
      }
      taken.outcome().complete(new AppliedEntry(replies, List.of(), List.of()));
    }
  }

  private static final class Clock implements WallClock {
    private final AtomicLong nanos = new AtomicLong(77);
    private final AtomicLong wallMillis = new AtomicLong(1_700_000_000_000L);

    @Override
    public long wallMillis() {
      return wallMillis.get();
    }

    @Override
    public long monotonicNanos() {
      return nanos.get();
    }
  }

  @AfterEach
  void close() {
    batcher.close();
  }

  @Test
  void one_command_goes_at_once_and_later_ones_gather() throws Exception {
    CompletableFuture<Reply> first = batcher.submit(send(10));
    Log.Submitted one = log.take();
    List<CompletableFuture<Reply>> gathering = new ArrayList<>();
    for (int i = 0; i < Limits.PIPELINED_COMMANDS - 1; i++) {
      gathering.add(batcher.submit(send(10)));
    }
    assertThat(log.submitted).isEmpty();
    log.apply(one);
    Log.Submitted two = log.take();
    assertThat(two.entry().entry().commands()).hasSize(Limits.PIPELINED_COMMANDS - 1);
    log.apply(two);
    assertThat(first.get()).isEqualTo(new Reply.MessageAccepted(1));
    for (int i = 0; i < gathering.size(); i++) {
      assertThat(gathering.get(i).get()).isEqualTo(new Reply.MessageAccepted(2 + i));
    }
    assertThat(batcher.waitingCommands()).isZero();
  }

  @Test
  void enough_commands_go_while_an_entry_is_on_its_way() throws Exception {
    var _ = batcher.submit(send(10));
    log.take();
    var _ = batcher.submitAll(many());
    assertThat(log.take().entry().entry().commands()).hasSize(Limits.PIPELINED_COMMANDS);
  }

  @Test
  void a_small_entry_is_counted_where_it_was_applied_and_a_large_one_elsewhere() throws Exception {
    var _ = batcher.submit(send(10));
    log.applyWhenAwaited(log.take());
    assertThat(witnesses.poll()).isSameAs(Thread.currentThread());

    var _ = batcher.submitAll(Collections.nCopies(Limits.ENTRY_COMMANDS, send(10)));
    log.applyWhenAwaited(log.take());
    assertThat(witnesses.poll(10, TimeUnit.SECONDS))
        .isNotNull()
        .isNotSameAs(Thread.currentThread());
  }

  @Test
  void a_caller_that_comes_back_without_the_others_goes_when_their_time_is_over() throws Exception {
    expectBack(3);
    var _ = batcher.submit(send(10));
    assertThat(log.submitted).isEmpty();
    clock.nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(log.take().entry().entry().commands()).hasSize(1);
  }

  @Test
  void enough_commands_for_an_entry_wait_for_the_last_few_callers() throws Exception {
    expectBack(8);
    callWithTen(7);
    await().during(Duration.ofMillis(100)).until(log.submitted::isEmpty);
    callWithTen(1);
    assertThat(log.take().entry().entry().commands()).hasSize(80);
  }

  @Test
  void enough_commands_for_an_entry_do_not_wait_for_many_callers() throws Exception {
    expectBack(16);
    callWithTen(7);
    assertThat(log.take().entry().entry().commands()).hasSize(70);
  }

  @Test
  void a_deferrable_command_goes_at_once_without_steady_traffic() throws Exception {
    var _ = batcher.submitWithNext(send(1));
    assertThat(log.take().entry().entry().commands()).containsExactly(send(1));
  }

  @Test
  void under_steady_traffic_it_shares_the_next_entry_and_is_answered_after_it() throws Exception {
    CompletableFuture<Reply> deferred = deferUnderSteadyTraffic();
    var _ = batcher.submit(send(2));
    Log.Submitted shared = log.take();
    assertThat(shared.entry().entry().commands()).containsExactly(send(2), send(1));
    assertThat(deferred).isNotDone();
    log.apply(shared);
    assertThat(deferred.get()).isEqualTo(new Reply.MessageAccepted(4));
  }

  @Test
  void when_the_traffic_stops_it_gets_an_entry_of_its_own() throws Exception {
    var _ = deferUnderSteadyTraffic();
    clock.nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(ClusterLimits.STEADY_ENTRY_MILLIS));
    assertThat(log.take().entry().entry().commands()).containsExactly(send(1));
  }

  @Test
  void when_the_term_ends_it_may_be_sent_to_the_next_leader() throws Exception {
    CompletableFuture<Reply> deferred = deferUnderSteadyTraffic();
    batcher.close();
    assertThat(deferred.exceptionNow())
        .isInstanceOfSatisfying(
            RaftFailure.class,
            failure -> assertThat(failure.kind()).isEqualTo(RaftFailure.Kind.NOT_LEADER));
  }

  private CompletableFuture<Reply> deferUnderSteadyTraffic() throws InterruptedException {
    for (int i = 0; i < 2; i++) {
      var _ = batcher.submit(send(10));
      log.applyWhenAwaited(log.take());
    }
    return batcher.submitWithNext(send(1));
  }

  @Test
  void the_bytes_are_the_entry() throws Exception {
    var _ = batcher.submit(send(10));
    EncodedEntry entry = log.take().entry();
    Entry decoded = CommandCodec.decodeEntry(entry.bytes().array());
    assertThat(decoded).isEqualTo(entry.entry());
  }

  @Test
  void queue_time_counts_from_the_log_and_ignores_the_wall() throws Exception {
    clock.nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(250));
    clock.wallMillis.addAndGet(-3_600_000);
    var _ = batcher.submit(send(10));
    assertThat(log.take().entry().entry().time().queueMillis()).isEqualTo(5_250);
    assertThat(batcher.queueMillis()).isEqualTo(5_250);
  }

  @Test
  void an_entry_has_limits() throws Exception {
    holdBoth();
    int count = 2 * Limits.ENTRY_COMMANDS + 1;
    for (int i = 0; i < count; i++) {
      var _ = batcher.submit(send(10));
    }
    assertThat(next().entry().entry().commands()).hasSize(Limits.ENTRY_COMMANDS);
    assertThat(next().entry().entry().commands()).hasSize(Limits.ENTRY_COMMANDS);
    assertThat(nextWhenIdle().entry().entry().commands()).hasSize(1);

    var _ = batcher.submitAll(many());
    held.add(log.take());
    for (int i = 0; i < 3; i++) {
      var _ = batcher.submit(send(Limits.ENTRY_BYTES / 2 - 100));
    }
    Log.Submitted two = next();
    assertThat(two.entry().entry().commands()).hasSize(2);
    assertThat(two.entry().bytes().size()).isLessThanOrEqualTo(Limits.ENTRY_BYTES);
    assertThatThrownBy(() -> batcher.submit(send(Limits.ENTRY_BYTES)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void several_commands_stay_together_in_order() throws Exception {
    holdBoth();
    for (int i = 0; i < Limits.ENTRY_COMMANDS - 1; i++) {
      var _ = batcher.submit(send(10));
    }
    CompletableFuture<List<Reply>> several = batcher.submitAll(List.of(send(1), send(2)));
    assertThat(next().entry().entry().commands()).hasSize(Limits.ENTRY_COMMANDS - 1);
    Log.Submitted together = nextWhenIdle();
    assertThat(together.entry().entry().commands()).containsExactly(send(1), send(2));
    log.apply(together);
    assertThat(several.get()).hasSize(2);
  }

  @Test
  void a_full_queue_refuses_and_recovers() throws Exception {
    holdBoth();
    for (int i = 0; i < Limits.WAITING_COMMANDS; i++) {
      var _ = batcher.submit(new Command.Tick());
    }
    assertThat(kindOf(batcher.submit(new Command.Tick()))).isEqualTo(RaftFailure.Kind.UNAVAILABLE);
    log.apply(next());
    await().until(() -> batcher.waitingCommands() < Limits.WAITING_COMMANDS);
    assertThat(batcher.submit(new Command.Tick())).isNotCompletedExceptionally();
  }

  @Test
  void large_messages_that_are_refused_leave_room_for_small_ones() throws Exception {
    holdBoth();
    for (int bytes : new int[] {1_000_000, Limits.SMALL_REQUEST_BYTES}) {
      CompletableFuture<Reply> last;
      do {
        last = batcher.submit(send(bytes));
      } while (!last.isDone());
      assertThat(kindOf(last)).isEqualTo(RaftFailure.Kind.UNAVAILABLE);
    }
    for (int i = 0; i < 1_000; i++) {
      assertThat(batcher.submit(send(1_000))).isNotDone();
    }
  }

  @Test
  void the_end_of_the_term_refuses_what_waits_and_leaves_the_rest_to_the_log() throws Exception {
    CompletableFuture<Reply> inFlight = batcher.submit(send(10));
    Log.Submitted one = log.take();
    CompletableFuture<Reply> waiting = batcher.submit(send(10));
    batcher.close();
    assertThat(kindOf(waiting)).isEqualTo(RaftFailure.Kind.NOT_LEADER);
    assertThat(kindOf(batcher.submit(send(10)))).isEqualTo(RaftFailure.Kind.NOT_LEADER);
    assertThat(inFlight).isNotDone();
    one.outcome().completeExceptionally(RaftFailure.unknown("the leader fell"));
    assertThat(kindOf(inFlight)).isEqualTo(RaftFailure.Kind.UNKNOWN);
  }

  @Test
  void held_it_is_quiet_once_nothing_is_on_its_way_and_what_waits_goes_later() throws Exception {
    CompletableFuture<Reply> inFlight = batcher.submit(send(10));
    Log.Submitted one = log.take();
    CompletableFuture<Void> quiet = batcher.hold();
    CompletableFuture<Reply> waiting = batcher.submit(send(10));
    assertThat(quiet).isNotDone();
    log.apply(one);
    quiet.get(10, TimeUnit.SECONDS);
    assertThat(inFlight.get()).isEqualTo(new Reply.MessageAccepted(1));
    assertThat(log.submitted).isEmpty();

    batcher.release();
    log.apply(log.take());
    assertThat(waiting.get()).isEqualTo(new Reply.MessageAccepted(2));
  }

  @Test
  void what_waits_for_the_next_leader_is_certainly_not_in_the_log() throws Exception {
    batcher.hold().get(10, TimeUnit.SECONDS);
    CompletableFuture<Reply> waiting = batcher.submit(send(10));
    batcher.close();
    assertThat(kindOf(waiting)).isEqualTo(RaftFailure.Kind.NOT_LEADER);
    assertThat(log.submitted).isEmpty();
    assertThat(batcher.hold()).succeedsWithin(Duration.ofSeconds(10));
  }

  /** One entry answers so many callers; the next waits for them until the clock is moved. */
  private void expectBack(int callers) throws Exception {
    batcher.hold().get(10, TimeUnit.SECONDS);
    for (int i = 0; i < callers; i++) {
      var _ = batcher.submit(send(10));
    }
    batcher.release();
    Log.Submitted all = log.take();
    clock.nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    log.applyWhenAwaited(all);
  }

  private void callWithTen(int callers) {
    for (int i = 0; i < callers; i++) {
      var _ = batcher.submitAll(Collections.nCopies(10, send(10)));
    }
  }

  /** Two entries in flight: whatever comes now gathers until {@link #next} lets one go. */
  private void holdBoth() throws InterruptedException {
    var _ = batcher.submit(send(10));
    held.add(log.take());
    var _ = batcher.submitAll(many());
    held.add(log.take());
  }

  /** As many commands as are worth a further entry. */
  private static List<Command> many() {
    return Collections.nCopies(Limits.PIPELINED_COMMANDS, send(10));
  }

  private final List<Log.Submitted> held = new ArrayList<>();

  /** Applies the oldest entry in flight, so that the next may come. */
  private Log.Submitted next() throws InterruptedException {
    log.apply(held.removeFirst());
    Log.Submitted next = log.take();
    held.add(next);
    return next;
  }

  /** Applies all entries in flight, so that even a single command may go. */
  private Log.Submitted nextWhenIdle() throws InterruptedException {
    held.forEach(log::apply);
    held.clear();
    Log.Submitted next = log.take();
    held.add(next);
    return next;
  }

  private static Command send(int bytes) {
    return new Command.SendMessage(
        QUEUE, Command.QUEUE_DEFAULT, "", null, Bytes.of(new byte[bytes]));
  }

  private static RaftFailure.@Nullable Kind kindOf(CompletableFuture<?> future) {
    try {
      future.get(10, TimeUnit.SECONDS);
      throw new AssertionError("it succeeded");
    } catch (ExecutionException e) {
      return e.getCause() instanceof RaftFailure failure ? failure.kind() : null;
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError(e);
    }
  }
}
