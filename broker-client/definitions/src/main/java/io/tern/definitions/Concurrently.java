package io.tern.definitions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Makes the calls for many resources, some at a time, and shows how many are done. */
final class Concurrently {
  private final int atOnce;
  private final Progress progress;
  private final String verb;
  private long total;
  private long done;

  Concurrently(int atOnce, Progress progress, String verb) {
    this.atOnce = atOnce;
    this.progress = progress;
    this.verb = verb;
  }

  /** Adds to the number of resources that the progress counts toward. */
  synchronized void expect(int more) {
    total += more;
  }

  /** Returns the finished work in the subjects' order. After a failure, no more is begun. */
  <S, R> List<Future<R>> run(List<S> subjects, Function<S, R> work) {
    Semaphore room = new Semaphore(atOnce);
    AtomicBoolean failed = new AtomicBoolean();
    List<Future<R>> begun = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (S subject : subjects) {
        room.acquireUninterruptibly();
        if (failed.get()) {
          break;
        }
        begun.add(
            threads.submit(() -> {
              try {
                R result = work.apply(subject);
                advance();
                return result;
              } catch (RuntimeException failure) {
                failed.set(true);
                throw failure;
              } finally {
                room.release();
              }
            }));
      }
    }
    return begun;
  }

  /** The same, but it throws the first failure. */
  <S, R> List<R> results(List<S> subjects, Function<S, R> work) {
    List<R> results = new ArrayList<>();
    for (Future<R> each : run(subjects, work)) {
      if (each.state() == Future.State.FAILED) {
        throw each.exceptionNow() instanceof RuntimeException failure
            ? failure
            : new IllegalStateException(each.exceptionNow());
      }
      results.add(each.resultNow());
    }
    return results;
  }

  private synchronized void advance() {
    progress.show(verb, ++done, total);
  }
}
