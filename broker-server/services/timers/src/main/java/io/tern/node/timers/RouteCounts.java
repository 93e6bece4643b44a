package io.tern.node.timers;

import io.tern.disk.ServiceRows;
import io.tern.node.config.RandomIds;
import io.tern.node.service.Routes;
import io.tern.node.targets.TargetRequests;
import io.tern.node.timerstore.TimerKeys;
import io.tern.node.timerstore.TimerLimits;
import io.tern.node.timerstore.TimerMachine;
import io.tern.proto.console.ResourceRoute;
import io.tern.proto.timers.Route;
import io.tern.proto.timers.RoutesAnswer;
import io.tern.proto.timers.RoutesQuestion;
import io.tern.proto.timers.Timer;
import io.tern.state.Bytes;
import io.tern.state.limits.StatsLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Counts the schedules of a partition by their routes. It reads all rows once, in steps, when
 * somebody first asks, and then follows the commits. The thread of the {@link TimerTask} does the
 * work.
 */
final class RouteCounts {
  /** Stands for the routes beyond the limits. */
  private static final ResourceRoute OTHERS = ResourceRoute.getDefaultInstance();

  private static final Bytes END = TimerKeys.after(TimerKeys.FIRST_TIMER);

  private final Timers timers;
  private final TimerTask task;
  private final Map<Long, Map<ResourceRoute, Long>> counts = new HashMap<>();
  private int routes;
  private long deletedOwner;

  /** The rows before this key have been counted, as they were at the revision. */
  private Bytes cursor = TimerKeys.FIRST_TIMER;

  private long revision = -1;
  private long version = RandomIds.next().getLeastSignificantBits();
  private volatile boolean isWanted;
  private volatile CompletableFuture<Void> counted = new CompletableFuture<>();

  RouteCounts(Timers timers, TimerTask task) {
    this.timers = timers;
    this.task = task;
  }

  /** On any thread. It waits a moment for the first count. */
  CompletableFuture<RoutesAnswer> answer(RoutesQuestion question) {
    isWanted = true;
    if (isDue()) {
      task.wake();
    }
    return counted
        .copy()
        .completeOnTimeout(null, StatsLimits.COUNTS_MILLIS, TimeUnit.MILLISECONDS)
        .thenApply(_ -> unless(question.getVersion()));
  }

  private synchronized RoutesAnswer unless(long knownVersion) {
    RoutesAnswer.Builder answer =
        RoutesAnswer.newBuilder().setVersion(counted.isDone() ? version : 0);
    if (counted.isDone() && version != knownVersion) {
      counts.forEach((owner, own) ->
          own.forEach((route, count) ->
              answer
                  .addEntriesBuilder()
                  .setOwner(owner)
                  .setRoute(route.toBuilder().setSchedules(count))));
    }
    return answer.build();
  }

  boolean isDue() {
    return isWanted && !counted.isDone();
  }

  void step() {
    if (!isWanted) {
      return;
    }
    expect(task.read(TimerMachine::revision));
    if (isDue()) {
      List<ServiceRows.Row> rows =
          task.rows().scan(cursor, END, TimerLimits.COMMIT_ROWS, TimerLimits.COMMIT_BYTES);
      for (ServiceRows.Row row : rows) {
        count(timers.targets().cipher().timer(row.key(), row.value()), 1);
        cursor = TimerKeys.next(row.key());
      }
      if (rows.isEmpty()) {
        cursor = END;
        counted.complete(null);
      }
    }
  }

  /** Starts again if a commit was applied whose answer was lost. */
  private synchronized void expect(long actualRevision) {
    if (revision != actualRevision) {
      revision = actualRevision;
      cursor = TimerKeys.FIRST_TIMER;
      counts.clear();
      routes = 0;
      version++;
      counted = counted.isDone() ? new CompletableFuture<>() : counted;
    }
  }

  /** Follows a commit, and never fails it. */
  void committed(TimerBatch batch) {
    if (!isWanted) {
      return;
    }
    try {
      expect(batch.revision() - 1);
      batch.forEachRedefined((timer, added) -> {
        if (!TimerKeys.min(cursor, TimerKeys.timer(timer.getOwner(), timer.getName()))
            .equals(cursor)) {
          count(timer, added);
        }
      });
      revision = batch.revision();
      batch.forgotten().forEach(this::forget);
    } catch (RuntimeException failure) {
      // The revision has not advanced, so the next step starts again.
      TimerTask.logFailure(failure);
    }
  }

  private void count(Timer timer, int added) {
    long id = timer.getOwner();
    // Asking for a deleted owner costs a barrier, and it may have a million rows.
    if (!timer.getRecord() && id != deletedOwner) {
      timers
          .requireOwner(id)
          .ifPresentOrElse(
              owner ->
                  owner
                      .routeOf(timer)
                      .ifPresent(route -> add(id, summary(route, owner.isPaused(timer)), added)),
              () -> deletedOwner = id);
    }
  }

  private static ResourceRoute summary(Route route, boolean isPaused) {
    String target =
        TargetRequests.isDirectPublish(route) ? "Phones and devices" : route.getTarget().getArn();
    return Routes.between(TimerRoutes.SOURCE, target)
        .setDeadLetterQueue(route.getDeadLetters().getArn())
        .setPaused(isPaused)
        .build();
  }

  private synchronized void add(long owner, ResourceRoute route, long added) {
    Map<ResourceRoute, Long> own = counts.computeIfAbsent(owner, _ -> new HashMap<>());
    boolean fits =
        own.containsKey(route)
            || (added > 0 && own.size() < TimerLimits.GROUP_ROUTES && routes < TimerLimits.ROUTES);
    routes -= own.size();
    own.merge(fits ? route : OTHERS, added, (one, other) -> one + other == 0 ? null : one + other);
    routes += own.size();
    version++;
  }

  private synchronized void forget(long owner) {
    routes -= counts.getOrDefault(owner, Map.of()).size();
    counts.remove(owner);
    version++;
  }
}
