package io.tern.node.users;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.Authorizer;
import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.WallClock;
import io.tern.node.partition.CommandSender;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the IAM API's transactions. They are serializable across the cluster: a node runs one change
 * at a time, and repeats it if another node's change came first.
 */
public final class AccessEditor {
  private final CatalogueMirror mirror;
  private final Supplier<CompletableFuture<Void>> barrier;
  private final CommandSender sender;
  private final LockoutGuard lockout;
  private final Executor pool;
  private final WallClock clock;
  private final Semaphore places = new Semaphore(AccessLimits.WAITING_TRANSACTIONS);
  private final AtomicReference<CompletableFuture<?>> lastInLine =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  /**
   * @param barrier completes when the mirror has everything acknowledged before
   * @param pool runs the transactions, which may read all objects of an account
   */
  public AccessEditor(
      CatalogueMirror mirror,
      Supplier<CompletableFuture<Void>> barrier,
      CommandSender sender,
      AccessDirectory directory,
      Authorizer authorizer,
      String ownAccount,
      Executor pool,
      WallClock clock) {
    this.mirror = mirror;
    this.barrier = barrier;
    this.sender = sender;
    this.lockout = new LockoutGuard(directory, authorizer, mirror, ownAccount);
    this.pool = pool;
    this.clock = clock;
  }

  /** Reads what this node knows now, on the calling thread. */
  public <T> T peek(Function<AccessTransaction, T> read) {
    return read.apply(new AccessTransaction(mirror.resources()));
  }

  /** Reads a state that includes every change acknowledged before. */
  public <T> CompletableFuture<T> read(Caller caller, Function<AccessTransaction, T> read) {
    return caller.bringHome(barrier.get().thenApplyAsync(_ -> peek(read), pool));
  }

  /**
   * Stores what the function changes, and completes when that is in effect on this node.
   *
   * @param change may run several times; it changes nothing if it throws
   */
  public <T> CompletableFuture<T> change(Caller caller, Function<AccessTransaction, T> change) {
    if (!places.tryAcquire()) {
      return CompletableFuture.failedFuture(new TernException(ErrorCode.THROTTLING));
    }
    long deadlineNanos =
        clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(AccessLimits.TRANSACTION_MILLIS);
    CompletableFuture<Void> turnOver = new CompletableFuture<>();
    return caller.bringHome(
        lastInLine
            .getAndSet(turnOver)
            .thenCompose(_ -> attempt(caller, change, deadlineNanos))
            .whenComplete((_, _) -> {
              places.release();
              turnOver.complete(null);
            }));
  }

  private <T> CompletableFuture<T> attempt(
      Caller caller, Function<AccessTransaction, T> change, long deadlineNanos) {
    if (clock.monotonicNanos() - deadlineNanos > 0) {
      throw new TernException(ErrorCode.THROTTLING);
    }
    return barrier
        .get()
        .thenComposeAsync(
            _ -> {
              AccessTransaction transaction = new AccessTransaction(mirror.resources());
              T result = change.apply(transaction);
              return commit(caller, transaction)
                  .thenCompose(isStored ->
                      isStored
                          ? CompletableFuture.completedFuture(result)
                          : attempt(caller, change, deadlineNanos));
            },
            pool);
  }

  /** Completes with false if another change came first. */
  private CompletableFuture<Boolean> commit(Caller caller, AccessTransaction transaction) {
    List<ResourceDefinition> written = transaction.written();
    if (written.isEmpty() && transaction.removed().isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    checkLimits(written, transaction.removed().isEmpty());
    lockout.keepAdministratorKey(caller, written, transaction.removed());
    return sender
        .send(PartitionId.CATALOGUE, transaction.command())
        .thenCompose(reply ->
            switch (reply) {
              // The change is stored, so the caller must learn of it even if the barrier fails.
              case Reply.Done _ -> barrier.get().handle((_, _) -> true);
              case Reply.Outdated _ -> CompletableFuture.completedFuture(false);
              default -> throw Replies.unexpected(reply);
            });
  }

  private void checkLimits(List<ResourceDefinition> written, boolean onlyWrites) {
    if (onlyWrites
        && written.stream().anyMatch(object -> object.revision() == 0)
        && mirror.resources().accessObjects() >= AccessLimits.ACCESS_OBJECTS) {
      throw new TernException(
          ErrorCode.OVER_LIMIT,
          "The cluster has reached the maximum number of users, keys and policies.");
    }
    long characters =
        written.stream()
            .flatMap(object -> object.attributes().entrySet().stream())
            .mapToLong(attribute -> attribute.getKey().length() + attribute.getValue().length())
            .sum();
    if (characters > AccessLimits.TRANSACTION_CHARACTERS) {
      throw new TernException(
          ErrorCode.OVER_LIMIT,
          "The entities that one request changes may have at most "
              + AccessLimits.TRANSACTION_CHARACTERS
              + " characters, including the white space in their policies.");
    }
  }
}
