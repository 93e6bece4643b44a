package io.tern.node.stats;

import io.tern.node.metrics.QueueFlow;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.state.limits.Limits;
import io.tern.state.limits.StatsLimits;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The last hour of accounts, of the heaviest queues, and of those that somebody looks at. A node
 * keeps its own share, also of a queue that it leads no more: the sum of all nodes is the whole.
 */
final class Histories {
  private static final float MINUTE_MILLIS = 60_000;

  /**
   * What a reading found of a part.
   *
   * @param emptyMillis for how long before it is known to have been empty
   * @param isKnown false while its partition has no leader
   */
  record Point(PartReading part, QueueFlow flow, long emptyMillis, boolean isKnown) {}

  private record Candidate(long queue, long weight) {}

  private final int most;
  private final DayHistories days;
  private final Map<Long, History> queues = new HashMap<>();
  private final Map<String, History> accounts = new HashMap<>();
  private final LinkedHashMap<Long, Long> watchedMillis = new LinkedHashMap<>();
  private boolean begun;
  private long lastMillis;

  Histories(int most, DayHistories days) {
    this.days = days;
    this.most = most;
  }

  /** Adds a reading of all parts that had anything within the hour; forgets the others. */
  synchronized void add(List<Point> points, long nowMillis, long wallMillis) {
    long before = begun ? lastMillis : nowMillis - Limits.METERS_MILLIS;
    begun = true;
    lastMillis = nowMillis;
    // Readings come a little later each time, so now and then one fills two steps.
    int steps = Math.clamp(step(nowMillis) - step(before), 1, StatsLimits.HISTORY_READINGS);
    float toMinute = MINUTE_MILLIS / (float) Math.max(Limits.METERS_MILLIS, nowMillis - before);
    watchedMillis.values().removeIf(at -> nowMillis - at > StatsLimits.FORGET_MILLIS);
    Set<Long> chosen = choose(points);
    queues.keySet().retainAll(chosen);
    Map<History, float[]> sums = new HashMap<>();
    for (Point point : points) {
      long queue = point.part().getQueue();
      String account = point.part().getAccount();
      if (chosen.contains(queue)) {
        count(sums, queues.computeIfAbsent(queue, _ -> begin(point)), point, toMinute);
      }
      if (accounts.size() < most || accounts.containsKey(account)) {
        count(sums, accounts.computeIfAbsent(account, _ -> begin(point)), point, toMinute);
      }
    }
    accounts.values().retainAll(sums.keySet());
    sums.forEach((history, values) -> history.add(values, steps));
    Map<String, float[]> byKey = new HashMap<>();
    queues.forEach((queue, history) -> byKey.put(DayHistories.ofQueue(queue), sums.get(history)));
    accounts.forEach(
        (account, history) -> byKey.put(DayHistories.ofAccount(account), sums.get(history)));
    byKey.values().removeIf(values -> Float.isNaN(values[History.VISIBLE]));
    days.add(byKey, nowMillis - before, wallMillis);
  }

  private static long step(long millis) {
    return Math.floorDiv(millis, Limits.METERS_MILLIS);
  }

  private static History begin(Point point) {
    return new History(Math.ceilDiv(point.emptyMillis(), Limits.METERS_MILLIS));
  }

  private static void count(Map<History, float[]> sums, History of, Point point, float toMinute) {
    float[] sum = sums.computeIfAbsent(of, _ -> new float[History.COLUMNS]);
    sum[History.VISIBLE] += point.isKnown() ? (float) point.part().getVisible() : Float.NaN;
    sum[History.IN_FLIGHT] += (float) point.part().getInFlight();
    sum[History.OLDEST] = Math.max(sum[History.OLDEST], (float) point.part().getOldestSeconds());
    sum[History.SENT] += (float) point.flow().sent() * toMinute;
    sum[History.RECEIVED] += (float) point.flow().received() * toMinute;
    sum[History.DELETED] += (float) point.flow().deleted() * toMinute;
  }

  /** A queue that has a history counts double: two of about the same weight do not take turns. */
  private Set<Long> choose(List<Point> points) {
    PriorityQueue<Candidate> heaviest =
        new PriorityQueue<>(Comparator.comparingLong(Candidate::weight));
    for (int at = 0; at < points.size(); ) {
      long queue = points.get(at).part().getQueue();
      long weight = 0;
      for (; at < points.size() && points.get(at).part().getQueue() == queue; at++) {
        PartReading part = points.get(at).part();
        weight += PartStats.messages(part) + PartStats.traffic(part);
      }
      if (watchedMillis.containsKey(queue)) {
        weight = Long.MAX_VALUE;
      } else if (queues.containsKey(queue)) {
        weight = 2 * weight + 1;
      }
      if (heaviest.size() == most && heaviest.element().weight() < weight) {
        heaviest.remove();
      }
      if (heaviest.size() < most) {
        heaviest.add(new Candidate(queue, weight));
      }
    }
    return heaviest.stream().map(Candidate::queue).collect(Collectors.toSet());
  }

  /** What there is; of the queues that are asked for, the last get half of the room. */
  synchronized Recollection recall(RecallQuestion question, long nowMillis) {
    Recollection.Builder found = Recollection.newBuilder();
    if (question.hasDayEndMillis()) {
      found.setDay(days.recall(question));
    }
    History account = accounts.get(question.getAccount());
    if (account != null) {
      found.setAccount(account.past(History.COLUMNS));
    }
    for (Long queue : question.getQueuesList()) {
      watchedMillis.putLast(queue, nowMillis);
      if (watchedMillis.size() > most / 2) {
        watchedMillis.pollFirstEntry();
      }
      History history = queues.get(queue);
      if (history != null) {
        found.putQueues(queue, history.past(question.getVisibleOnly() ? 1 : History.COLUMNS));
      }
    }
    return found.build();
  }

  synchronized void forgetAccounts() {
    accounts.clear();
  }

  synchronized long heldBytes() {
    return (long) (queues.size() + accounts.size()) * History.BYTES;
  }
}
