package io.tern.state.queue;

import io.tern.state.Listing;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowSpace;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.queue.QueueImage.GroupImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a standard queue: its tenants. A receive takes from quiet groups, the oldest
 * message first, and from noisy ones when no quiet message waits, so that one tenant's backlog does
 * not hold up the others. A message without a group is a quiet tenant of its own, and is not here.
 *
 * <p>Noisy is who holds more than a tenth of what is in flight and at least {@value
 * Limits#FAIR_LEAST_IN_FLIGHT} messages, or has used more than a tenth of the consumers' time
 * lately; so never more than some twenty are.
 */
final class FairGroups {
  private static final int SHARE = 10;

  private final MessageGroups<FairGroup> groups;

  /** What all consumers used, counted like a group's. */
  private ConsumerTime all = ConsumerTime.NONE;

  /**
   * Every noisy group, and some others: those that hold {@value Limits#FAIR_LEAST_IN_FLIGHT}
   * messages, and those that used too much time a while ago. It is complete because a group's share
   * of the consumers' time grows only when one of its own messages lands. Made when first needed,
   * for there are many idle queues.
   */
  private @Nullable TreeSet<String> suspects;

  private long active;

  FairGroups(RowSpace space) {
    this.groups = new MessageGroups<>(space, FairGroup::new);
  }

  void load(List<GroupImage> images) {
    for (GroupImage kept : images) {
      ConsumerTime used = new ConsumerTime(kept.usedMillis(), kept.usedSlice());
      if (kept.group().isEmpty()) {
        all = used;
        continue;
      }
      FairGroup group = activated(kept.group());
      group.used = used.equals(ConsumerTime.NONE) ? ConsumerTime.NONE : used;
      kept.numbers().forEach(group.messages()::add);
      groups.changed(group);
      suspect(group, usesTooMuch(group, all.slice() * Limits.FAIR_SLICE_MILLIS));
      groups.trim();
    }
  }

  /**
   * The groups by name; the one without a name stands for all consumers.
   *
   * @param inFlight the groups of the messages in flight
   */
  List<GroupImage> image(Stream<String> inFlight) {
    Stream<String> named =
        Stream.concat(
            groups.byFirst().upTo(Long.MAX_VALUE).map(PagedMap.Entry::value),
            inFlight.filter(name -> !name.isEmpty()));
    return Listing.of(
        Stream.concat(all.millis() == 0 ? Stream.of() : Stream.of(""), named)
            .sorted()
            .distinct()
            .toList(),
        name ->
            name.isEmpty()
                ? new GroupImage("", List.of(), all.millis(), all.slice())
                : groups.require(name).image());
  }

  void write(RowWriter out) {
    groups.write(out);
    all.write(out);
    out.number(active);
    out.number(suspects());
    suspectNames().forEach(out::text);
  }

  void read(RowReader in) {
    groups.read(in);
    all = ConsumerTime.read(in);
    active = in.number();
    for (int left = in.count(); left > 0; left--) {
      addSuspect(in.text());
    }
  }

  void clear() {
    groups.clear();
    suspects = null;
    active = 0;
  }

  boolean isEmpty() {
    return active == 0;
  }

  long visible() {
    return groups.messages();
  }

  long first() {
    return groups.byFirst().firstKey();
  }

  boolean shows(String name, long number) {
    FairGroup group = groups.find(name);
    return group != null && group.messages().contains(number);
  }

  void show(String name, long number) {
    FairGroup group = activated(name);
    group.messages().add(number);
    groups.changed(group);
  }

  void unshow(String name, long number) {
    FairGroup group = groups.find(name);
    if (group != null) {
      group.messages().remove(number);
      groups.changed(group);
    }
  }

  /** Takes out a message that nobody has received; its group is the one that has it. */
  void remove(long number) {
    groups
        .holding(number)
        .ifPresent(group -> {
          group.messages().remove(number);
          storeOrForget(group);
        });
  }

  /** A message of the group is gone from the queue. */
  void left(String name) {
    FairGroup group = groups.find(name);
    if (group != null) {
      storeOrForget(group);
    }
  }

  void countDelayed(String name, int by) {
    FairGroup group = groups.findOrAdd(name);
    group.delayed += by;
    groups.changed(group);
  }

  /** One more message of the group is in flight. */
  void tookOff(String name) {
    FairGroup group = activated(name);
    if (++group.inFlight == Limits.FAIR_LEAST_IN_FLIGHT) {
      suspect(group, true);
    }
    groups.changed(group);
  }

  /** A message of the group is in flight no more, after so much of a consumer's time. */
  void landed(String name, long usedMillis, long nowMillis) {
    FairGroup group = activated(name);
    group.inFlight--;
    group.used = group.used.plus(usedMillis, nowMillis);
    long sliceBefore = all.slice();
    all = all.plus(usedMillis, nowMillis);
    suspect(group, mayBeNoisy(group, nowMillis));
    storeOrForget(group);
    if (suspects != null
        && suspects.size() > IndexLimits.STEP_MESSAGES
        && all.slice() > sliceBefore) {
      suspects.removeIf(each -> !mayBeNoisy(groups.require(each), nowMillis));
    }
  }

  /** A message without a group used so much of a consumer's time. */
  void used(long usedMillis, long nowMillis) {
    if (!isEmpty()) {
      all = all.plus(usedMillis, nowMillis);
    }
  }

  void removeUpTo(long number) {
    for (FairGroup group : groups.beginningUpTo(number).toList()) {
      group.messages().removeUpTo(number);
      storeOrForget(group);
    }
  }

  /** The end of a group's backlog ends what is held against it. */
  private void storeOrForget(FairGroup group) {
    if (group.isActive && group.messages().isEmpty() && group.inFlight == 0) {
      group.isActive = false;
      group.used = ConsumerTime.NONE;
      active--;
      suspect(group, false);
    }
    groups.changed(group);
  }

  private FairGroup activated(String name) {
    FairGroup group = groups.findOrAdd(name);
    active += group.isActive ? 0 : 1;
    group.isActive = true;
    return group;
  }

  private boolean isNoisy(FairGroup group, int inFlight, long nowMillis) {
    boolean holds =
        group.inFlight >= Limits.FAIR_LEAST_IN_FLIGHT && (long) group.inFlight * SHARE > inFlight;
    return holds || usesTooMuch(group, nowMillis);
  }

  private boolean mayBeNoisy(FairGroup group, long nowMillis) {
    return isNoisy(group, 0, nowMillis);
  }

  private boolean usesTooMuch(FairGroup group, long nowMillis) {
    long used = group.used.millisAt(nowMillis);
    return used >= Limits.FAIR_LEAST_USED_MILLIS && used * SHARE > all.millisAt(nowMillis);
  }

  private void suspect(FairGroup group, boolean mayBeNoisy) {
    if (mayBeNoisy) {
      addSuspect(group.name());
    } else if (suspects != null) {
      suspects.remove(group.name());
      suspects = suspects.isEmpty() ? null : suspects;
    }
  }

  private void addSuspect(String name) {
    suspects = suspects == null ? new TreeSet<>() : suspects;
    suspects.add(name);
  }

  private Stream<String> suspectNames() {
    return suspects == null ? Stream.of() : suspects.stream();
  }

  /** How many groups {@link #noisy} looks at. */
  int suspects() {
    return suspects == null ? 0 : suspects.size();
  }

  /** The groups that are noisy now. */
  List<FairGroup> noisy(int inFlight, long nowMillis) {
    return suspectNames()
        .map(groups::require)
        .filter(group -> isNoisy(group, inFlight, nowMillis))
        .toList();
  }

  /**
   * What a receive takes next: from quiet groups and from messages without one, the oldest first,
   * then from noisy groups, the one with the fewest in flight first.
   *
   * @param lone the lowest visible numbers without a group
   */
  List<Candidate> candidates(long floor, int max, List<Candidate> lone, int inFlight, long now) {
    return merged(floor, max, lone, group -> isNoisy(group, inFlight, now));
  }

  /** Whether a receive would begin with a noisy group. */
  boolean isNoisyNext(List<Candidate> lone, int inFlight, long nowMillis) {
    return lone.isEmpty()
        && candidates(0, 1, lone, inFlight, nowMillis).stream()
            .anyMatch(next -> isNoisy(groups.require(next.group()), inFlight, nowMillis));
  }

  /** The oldest of all, as if no group were noisy. */
  List<Candidate> byAge(long floor, int max, List<Candidate> lone) {
    return merged(floor, max, lone, _ -> false);
  }

  private List<Candidate> merged(
      long floor, int max, List<Candidate> lone, Predicate<FairGroup> isNoisy) {
    List<Candidate> found = new ArrayList<>(Math.min(max, Limits.BATCH_ENTRIES));
    List<FairGroup> noisy = new ArrayList<>();
    PriorityQueue<Cursor> open = new PriorityQueue<>(Comparator.comparingLong(Cursor::number));
    PagedMap.Entry<String> unopened = groups.byFirst().ceiling(0);
    int alone = 0;
    while (found.size() < max) {
      long nextLone = alone < lone.size() ? lone.get(alone).number() : Long.MAX_VALUE;
      long nextOpen = open.isEmpty() ? Long.MAX_VALUE : open.peek().number();
      if (unopened != null && unopened.key() < Math.min(nextLone, nextOpen)) {
        FairGroup group = groups.require(unopened.value());
        if (isNoisy.test(group)) {
          noisy.add(group);
        } else {
          offer(open, new Cursor(group, floor));
        }
        unopened = groups.byFirst().ceiling(unopened.key() + 1);
      } else if (nextOpen < nextLone) {
        Cursor first = open.remove();
        found.add(first.take());
        offer(open, first);
      } else if (nextLone < Long.MAX_VALUE) {
        found.add(lone.get(alone++));
      } else {
        break;
      }
    }
    addNoisy(found, noisy, floor, max);
    return found;
  }

  private static void offer(PriorityQueue<Cursor> open, Cursor cursor) {
    if (!cursor.isAtEnd()) {
      open.add(cursor);
    }
  }

  private static void addNoisy(List<Candidate> found, List<FairGroup> noisy, long floor, int max) {
    noisy.sort(
        Comparator.<FairGroup>comparingInt(group -> group.inFlight)
            .thenComparingLong(group -> group.messages().first()));
    for (FairGroup group : noisy) {
      Cursor cursor = new Cursor(group, floor);
      while (found.size() < max && !cursor.isAtEnd()) {
        found.add(cursor.take());
      }
    }
  }

  /** A group's messages from some place on. */
  private static final class Cursor {
    private final FairGroup group;
    private long number;

    Cursor(FairGroup group, long floor) {
      this.group = group;
      this.number = group.messages().above(floor);
    }

    boolean isAtEnd() {
      return number == Long.MAX_VALUE;
    }

    long number() {
      return number;
    }

    Candidate take() {
      Candidate taken = new Candidate(number, group.name());
      number = group.messages().above(number);
      return taken;
    }
  }
}
