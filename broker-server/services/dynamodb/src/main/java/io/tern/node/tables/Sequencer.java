package io.tern.node.tables;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.tern.disk.ServiceRows;
import io.tern.disk.StoreClosed;
import io.tern.node.api.Failures;
import io.tern.node.api.Replies;
import io.tern.node.config.HeapBudget;
import io.tern.node.expressions.DynamoError;
import io.tern.node.items.ItemCodec;
import io.tern.node.items.ItemMachine;
import io.tern.node.partition.LeaderTask;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.raft.RaftFailure;
import io.tern.node.service.NodeContext;
import io.tern.proto.tables.TableAnswer;
import io.tern.protocols.TernException;
import io.tern.state.ReplicatedMachine;
import io.tern.state.Reply;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves all requests for items during one term, on a thread of its own. It runs the waiting
 * requests one after another on its copy of the items, and answers none of them until the log has
 * confirmed that the copy was current. That makes every request linearizable.
 */
final class Sequencer implements LeaderTask {
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);

  /** What the metrics show of a table. */
  record Usage(int items, long heldBytes) {}

  private record Waiting(TableCall call, CompletableFuture<ByteString> answer) {}

  /** A request that has run, and whose answer waits for the confirmation. */
  private record Tentative(Waiting request, ByteString answer, boolean writes, boolean addsItems) {}

  private final NodeContext node;
  private final ExpiryClock expiryClock = new ExpiryClock();
  private final TableDirectory directory;
  private final LeaderTerm term;
  private final AtomicLong expiredItems;
  private final BlockingDeque<Waiting> waiting = new LinkedBlockingDeque<>();
  private volatile Map<Long, Usage> usage = Map.of();
  private volatile boolean closed;

  /** Null until it is needed, and after it turned out to be outdated. */
  private @Nullable ItemStore copy;

  Sequencer(NodeContext node, TableDirectory directory, LeaderTerm term, AtomicLong expiredItems) {
    this.node = node;
    this.directory = directory;
    this.term = term;
    this.expiredItems = expiredItems;
  }

  @Override
  public void begin(ReplicatedMachine machine) {
    Thread.ofPlatform()
        .daemon()
        .name("tables")
        .uncaughtExceptionHandler((_, fault) -> term.ports().fatal().accept(fault))
        .start(this::run);
  }

  CompletableFuture<ByteString> submit(TableCall call) {
    if (waiting.size() >= TableLimits.WAITING_REQUESTS) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("Too many requests wait for the tables"));
    }
    Waiting request = new Waiting(call, new CompletableFuture<>());
    waiting.add(request);
    redirectIfClosed();
    return request.answer();
  }

  /** By the id of the table, as of a second ago. */
  Map<Long, Usage> usage() {
    return usage;
  }

  @Override
  public void clockAdvanced() {
    boolean mayHaveMore = true;
    while (mayHaveMore) {
      mayHaveMore = keepUp();
    }
  }

  /** For a reset in test mode: forgets the tokens of transactions, and deleted tables' items. */
  synchronized void reset() {
    if (store().tables().containsKey(Transaction.TOKENS.id())) {
      store().drop(Transaction.TOKENS.id());
    }
    clockAdvanced();
  }

  @Override
  public void close() {
    closed = true;
    redirectIfClosed();
  }

  private void redirectIfClosed() {
    if (closed) {
      for (Waiting left = waiting.poll(); left != null; left = waiting.poll()) {
        left.answer().completeExceptionally(RaftFailure.notLeader(null));
      }
    }
  }

  private void run() {
    long pauseNanos = TimeUnit.MILLISECONDS.toNanos(TableLimits.UPKEEP_MILLIS);
    long upkeepNanos = node.clock().monotonicNanos();
    try {
      while (!closed) {
        Waiting first = waiting.poll(pauseNanos, TimeUnit.NANOSECONDS);
        if (first != null) {
          serve(first);
        }
        if (!closed && node.clock().monotonicNanos() - upkeepNanos >= pauseNanos) {
          upkeepNanos = node.clock().monotonicNanos();
          keepUp();
        }
      }
    } catch (InterruptedException _) {
      close();
    }
    redirectIfClosed();
  }

  private ItemStore store() {
    if (copy == null || copy.hasMissedRow()) {
      copy = new ItemStore(rows(), node.mirror().keyring(), HeapBudget.ofThisNode());
    }
    return copy;
  }

  private ServiceRows rows() {
    return ItemMachine.STORAGE.rows(term.rows());
  }

  private synchronized void serve(Waiting first) {
    List<Waiting> taken = new ArrayList<>(List.of(first));
    try {
      ItemStore store = store();
      List<Tentative> batch = new ArrayList<>();
      long answerBytes = 0;
      while (batch.size() < taken.size()) {
        batch.add(evaluate(taken.getLast(), store));
        answerBytes += batch.getLast().answer().size();
        if (batch.size() < TableLimits.BATCH_REQUESTS
            && answerBytes + store.pendingBytes() < TableLimits.BATCH_BYTES) {
          waiting.drainTo(taken, 1);
        }
      }
      finish(batch, store);
    } catch (RuntimeException failure) {
      rollBack();
      Throwable cause = RaftFailure.causeOf(failure);
      taken.forEach(request ->
          fail(request, cause instanceof StoreClosed ? RaftFailure.notLeader(null) : cause));
    }
  }

  private static void fail(Waiting request, Throwable cause) {
    if (cause instanceof RaftFailure) {
      request.answer().completeExceptionally(cause);
    } else {
      request.answer().complete(TableCall.answer(Failures.told(cause)).toByteString());
    }
  }

  private Tentative evaluate(Waiting request, ItemStore store) {
    int before = store.pendingWrites();
    TableAnswer answer =
        request.call().tables().stream()
                .allMatch(table -> store.tables().containsKey(table.id()) || exists(table))
            ? request.call().run(store, node.clock().wallMillis())
            : TableCall.answer(new TernException(DynamoError.NOT_FOUND));
    return new Tentative(
        request, answer.toByteString(), store.pendingWrites() > before, store.addsItems(before));
  }

  /** A table without items may have been deleted while the request was on its way. */
  private boolean exists(Table table) {
    directory.upToDate(Runnable::run).join();
    return directory.known(table.name()).filter(known -> known.id() == table.id()).isPresent();
  }

  private void finish(List<Tentative> batch, ItemStore store) {
    boolean addsItems = store.addsItems(0);
    List<Tentative> again = batch;
    try {
      if (store.pendingWrites() == 0 ? isCurrent(store) : commit(store)) {
        batch.forEach(each -> each.request().answer().complete(each.answer()));
        return;
      }
      copy = null;
    } catch (TernException refusal) {
      // The others may have seen the refused writes, so they run again.
      rollBack();
      Map<Boolean, List<Tentative>> byBlame =
          batch.stream()
              .collect(
                  Collectors.partitioningBy(each -> addsItems ? each.addsItems() : each.writes()));
      byBlame.getOrDefault(true, List.of()).forEach(each -> fail(each.request(), refusal));
      again = byBlame.getOrDefault(false, List.of());
    }
    again.reversed().forEach(each -> waiting.addFirst(each.request()));
  }

  /** Whether the copy has everything that was committed before now. It costs no log entry. */
  private boolean isCurrent(ItemStore store) {
    try {
      await(node.partitionBarrier().apply(term.partition()));
    } catch (CompletionException _) {
      // Nothing was written, so the requests may go to whoever leads.
      throw RaftFailure.notLeader(null);
    }
    return !store.hasMissedRow() && ItemCodec.readRevision(rows()) == store.revision();
  }

  /**
   * False if the copy was outdated. Should a commit in doubt be applied, the next check shows it.
   */
  private boolean commit(ItemStore store) {
    if (store.hasMissedRow()) {
      return false;
    }
    Reply reply = await(term.submit(ItemMachine.STORAGE.command(store.toCommit())));
    boolean applied = ItemMachine.STORAGE.reply(reply, Replies::unexpected).getApplied();
    if (applied) {
      store.committed();
    }
    return applied;
  }

  private static <T> T await(CompletableFuture<T> future) {
    return future.copy().orTimeout(Limits.CALL_MILLIS, TimeUnit.MILLISECONDS).join();
  }

  private void rollBack() {
    if (copy != null) {
      copy.rollBack(0);
    }
  }

  /** Returns whether it deleted something. The test mode calls it from another thread. */
  @CanIgnoreReturnValue
  private synchronized boolean keepUp() {
    try {
      ItemStore store = store();
      int earlier = store.pendingWrites();
      int expired = deleteWhatIsDue(store);
      if (store.pendingWrites() > earlier) {
        // Nothing is deleted on the word of a mirror that may be behind.
        store.rollBack(earlier);
        directory.upToDate(Runnable::run).join();
        expired = deleteWhatIsDue(store);
      }
      boolean deletes = store.pendingWrites() > 0;
      if (deletes && !commit(store)) {
        copy = null;
        return false;
      }
      expiredItems.addAndGet(expired);
      Map<Long, Usage> measured = new HashMap<>();
      store
          .tables()
          .forEach(
              (id, items) -> measured.put(id, new Usage(items.byKey().size(), items.heldBytes())));
      usage = measured;
      return deletes;
    } catch (CompletionException | TernException | StoreClosed passing) {
      rollBack();
      LOG.debug("the upkeep of tables failed and will be repeated", passing);
    } catch (RuntimeException fault) {
      rollBack();
      LOG.warn("the upkeep of tables failed and will be repeated", fault);
    }
    return false;
  }

  private int deleteWhatIsDue(ItemStore store) {
    long nowMillis = expiryClock.millis(node.clock().wallMillis(), node.clock().monotonicNanos());
    return store.tables().isEmpty() ? 0 : TableUpkeep.run(store, directory.all(), nowMillis);
  }
}
