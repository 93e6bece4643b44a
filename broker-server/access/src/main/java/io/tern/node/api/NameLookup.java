package io.tern.node.api;

import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the name of a queue or topic means, asked of a mirror that may be a moment behind. Made by
 * the directories for one request.
 *
 * @param known the definition in the mirror
 * @param upToDate ends when the mirror has everything acknowledged before now on any node
 * @param missing the error where the name means nothing
 */
public record NameLookup<D>(
    Supplier<Optional<D>> known,
    Supplier<CompletableFuture<Void>> upToDate,
    Supplier<TernException> missing) {

  /** The definition; only a miss waits for the mirror. */
  public CompletableFuture<D> find() {
    Optional<D> found = known.get();
    return found.isPresent() ? CompletableFuture.completedFuture(found.get()) : fresh();
  }

  /** The newest definition. */
  public CompletableFuture<D> fresh() {
    return upToDate.get().thenApply(_ -> known.get().orElseThrow(missing));
  }

  /**
   * Runs an operation. A name that was deleted and made again elsewhere may still mean the old
   * thing here; when its partition says that it is gone, the operation runs once more if the name
   * means another by then.
   *
   * @param id tells two things of one name apart
   * @param gone how the partition says so
   */
  public <T> CompletableFuture<T> use(
      Function<D, ?> id, ErrorCode gone, Function<D, CompletableFuture<T>> operation) {
    Optional<D> found = known.get();
    if (found.isEmpty()) {
      return fresh().thenCompose(now -> use(now, id, gone, operation));
    }
    try {
      return use(found.get(), id, gone, operation);
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(
          failure instanceof CompletionException ? failure : new CompletionException(failure));
    }
  }

  private <T> CompletableFuture<T> use(
      D old, Function<D, ?> id, ErrorCode gone, Function<D, CompletableFuture<T>> operation) {
    return operation
        .apply(old)
        .exceptionallyCompose(failure -> {
          Throwable cause = RaftFailure.causeOf(failure);
          CompletableFuture<T> failed = CompletableFuture.failedFuture(cause);
          if (!(cause instanceof TernException told) || told.code() != gone) {
            return failed;
          }
          return fresh()
              .thenCompose(
                  now -> id.apply(now).equals(id.apply(old)) ? failed : operation.apply(now));
        });
  }
}
