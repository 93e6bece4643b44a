package io.tern.chaos;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Works on all items at the same time, with a thread for each. A parallel stream has only as many
 * threads as the machine has cores, which is too few for work that mostly waits.
 */
public final class Concurrently {
  private Concurrently() {}

  /** Returns when all have ended; throws the failure of the first item that failed. */
  public static <T, R> List<R> map(List<T> items, Function<T, R> work) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<CompletableFuture<R>> results =
          items.stream()
              .map(item -> CompletableFuture.supplyAsync(() -> work.apply(item), threads))
              .toList();
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException wrapped) {
      throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
    }
  }

  /** The same for work without a result. */
  public static <T> void forEach(List<T> items, Consumer<T> work) {
    var _ =
        map(
            items,
            item -> {
              work.accept(item);
              return item;
            });
  }
}
