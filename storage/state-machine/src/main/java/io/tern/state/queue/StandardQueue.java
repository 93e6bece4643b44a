package io.tern.state.queue;

import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.HeldBytes;
import io.tern.state.QueueId;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.MessageRange;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of one standard queue: best-effort order, the oldest first. Messages without a group
 * are kept as ranges; those with one by their group, so that no group holds up the others.
 */
public final class StandardQueue extends MessageQueue {
  private final ReadyRanges ready = new ReadyRanges(space);
  private final FairGroups groups = new FairGroups(space);

  /** Messages from other queues by the time of their first send, which may be long ago. */
  private final PagedMap<Boolean> arrivals = new PagedMap<>(space, PageFormat.PAIRS);

  StandardQueue(IndexCache cache, QueueId queue, long version, QueueSettings settings) {
    super(cache, queue, version, settings);
  }

  @Override
  void load(QueueImage image, long nowMillis) {
    for (MessageRange range : image.ready()) {
      ready.append(range);
      space.cache().trim();
    }
    groups.load(image.groups());
    for (TouchedMessage kept : image.touched()) {
      replace(null, Touched.of(kept, touched, nowMillis), nowMillis);
      space.cache().trim();
    }
  }

  @Override
  void write(RowWriter out) {
    super.write(out);
    ready.write(out);
    groups.write(out);
    arrivals.write(out);
  }

  @Override
  void read(RowReader in, boolean hasTimes) {
    super.read(in, hasTimes);
    ready.read(in);
    groups.read(in);
    arrivals.read(in);
  }

  @Override
  void clear() {
    super.clear();
    ready.clear();
    groups.clear();
    arrivals.clear();
  }

  @Override
  public QueueImage image() {
    return new QueueImage(
        queue(),
        version(),
        settings(),
        nextNumber(),
        purgedAtMillis(),
        ready.image(),
        touched.image(),
        sentTimes.image(),
        groups.image(touched.upTo(Long.MAX_VALUE).filter(Touched::isInFlight).map(Touched::group)),
        List.of(),
        List.of(),
        List.of(),
        tasks());
  }

  @Override
  public long heldBytes() {
    return super.heldBytes() + (long) groups.suspects() * HeldBytes.SUSPECT;
  }

  @Override
  public QueueGauge gauge(long nowMillis, long retentionClockMillis) {
    boolean isPaused = settings().isPaused();
    boolean overLimit = !isPaused && inFlight() >= settings().mostInFlight();
    return new QueueGauge(
        queue(),
        version(),
        visible(),
        inFlight(),
        delayed(),
        nextVisibleAtMillis(),
        overLimit || isPaused ? 0 : visible(),
        returned(),
        overLimit,
        0,
        groups.suspects(),
        groups.suspects() > 0 && groups.isNoisyNext(lone(0, 1), inFlight(), nowMillis),
        inQueueTime(
            Math.min(sentTimes.oldestMillis(), arrivals.firstKey()),
            nowMillis,
            retentionClockMillis),
        tasks());
  }

  /** What is not of noisy groups now. */
  public QuietGauge quietGauge(long nowMillis) {
    List<FairGroup> noisy = groups.noisy(inFlight(), nowMillis);
    long visible = visible();
    long inFlight = inFlight();
    long delayed = delayed();
    for (FairGroup group : noisy) {
      visible -= group.messages().size();
      inFlight -= group.inFlight;
      delayed -= group.delayed;
    }
    return new QuietGauge(noisy.size(), visible, inFlight, delayed);
  }

  @Override
  public void store(
      long number, long visibleAtMillis, long sentAtMillis, String group, long nowMillis) {
    took(number);
    sentTimes.sent(number, sentAtMillis, settings().retentionMillis());
    if (visibleAtMillis <= nowMillis) {
      show(number, group);
    } else {
      replace(null, Touched.delayed(number, group, visibleAtMillis), nowMillis);
    }
  }

  /** It is visible at once. Its mark among the sent times is of now, its own age is its own. */
  @Override
  public void arrive(MessageArrived message, long retentionMillis, long nowMillis) {
    took(message.number());
    sentTimes.sent(message.number(), retentionMillis, settings().retentionMillis());
    replace(null, Touched.arrived(message, touched.shared(message.arrival())), nowMillis);
    show(message.number(), message.group());
  }

  @Override
  public void hide(MessageHidden receipt, long nowMillis) {
    Touched before = touched.get(receipt.number());
    Touched message = Touched.received(before, receipt, nowMillis);
    if (message.isHidden()) {
      unshow(message.number(), message.group());
    } else {
      show(message.number(), message.group());
    }
    replace(before, message, nowMillis);
  }

  @Override
  public void releaseNext(long nowMillis) {
    Touched message = touched.nextVisible();
    show(message.number(), message.group());
    replace(
        message, message.receiveCount() == 0 ? null : message.shown(), message.visibleAtMillis());
  }

  @Override
  public void remove(long number, long nowMillis) {
    Touched message = touched.get(number);
    if (message != null) {
      if (!message.isHidden()) {
        unshow(number, message.group());
      }
      replace(message, null, nowMillis);
      if (!message.isHidden() && !message.group().isEmpty()) {
        groups.left(message.group());
      }
    } else if (!ready.remove(number)) {
      groups.remove(number);
    }
    forgetSentTimes();
  }

  @Override
  void removeEachUpTo(long number) {
    ready.removeUpTo(number);
    while (touched.firstNumber() <= number) {
      replace(touched.first(), null, touched.first().receivedAtMillis());
      space.cache().trim();
    }
    groups.removeUpTo(number);
    forgetSentTimes();
  }

  @Override
  long entries() {
    return touched.size() + groups.visible() + ready.intervals();
  }

  @Override
  long firstEntry() {
    return Math.min(Math.min(ready.endOfFirst(), groups.first()), touched.firstNumber());
  }

  /** Adds, replaces or removes a touched message, with its age and the counters of its group. */
  private void replace(@Nullable Touched before, @Nullable Touched after, long nowMillis) {
    touched.replace(before, after);
    Touched message = Objects.requireNonNull(after == null ? before : after);
    if (message.arrival() != null && before == null) {
      arrivals.put(message.arrivedSentMillis(), message.number(), true);
    } else if (message.arrival() != null && after == null) {
      arrivals.remove(message.arrivedSentMillis(), message.number());
    }
    int inFlight = count(after, Touched::isInFlight) - count(before, Touched::isInFlight);
    int delayed = count(after, Touched::isHidden) - count(before, Touched::isHidden) - inFlight;
    if (inFlight < 0) {
      landed(message, nowMillis);
    } else if (inFlight > 0 && !message.group().isEmpty()) {
      groups.tookOff(message.group());
    }
    if (delayed != 0 && !message.group().isEmpty()) {
      groups.countDelayed(message.group(), delayed);
    }
  }

  private static int count(@Nullable Touched message, Predicate<Touched> state) {
    return message != null && state.test(message) ? 1 : 0;
  }

  private void landed(Touched message, long nowMillis) {
    long usedMillis = nowMillis - message.receivedAtMillis();
    if (message.group().isEmpty()) {
      groups.used(usedMillis, nowMillis);
    } else {
      groups.landed(message.group(), usedMillis, nowMillis);
    }
  }

  private void show(long number, String group) {
    if (group.isEmpty()) {
      ready.add(number);
    } else {
      groups.show(group, number);
    }
  }

  private void unshow(long number, String group) {
    if (group.isEmpty()) {
      ready.remove(number);
    } else {
      groups.unshow(group, number);
    }
  }

  private void forgetSentTimes() {
    sentTimes.forgetBelow(oldestNumber());
  }

  @Override
  public long oldestNumber() {
    return Math.min(Math.min(ready.first(), groups.first()), touched.firstNumber());
  }

  @Override
  public long nextVisibleAtMillis() {
    return touched.nextVisibleAtMillis();
  }

  @Override
  public long nextExpiryMillis() {
    long first = arrivals.firstKey();
    return Math.min(
        nextMarkExpiryMillis(),
        first == TimeHeap.NEVER ? TimeHeap.NEVER : first + settings().retentionMillis() + 1);
  }

  @Override
  public long nextForgettingMillis() {
    return TimeHeap.NEVER;
  }

  @Override
  public long visible() {
    return ready.count() + groups.visible();
  }

  @Override
  public int delayed() {
    return Math.toIntExact(touched.hidden() - inFlight());
  }

  @Override
  public Presence presence(long number, String group) {
    Touched message = touched.get(number);
    if (message != null && message.isHidden() && message.group().equals(group)) {
      return message.isInFlight() ? Presence.IN_FLIGHT : Presence.DELAYED;
    }
    boolean shown = group.isEmpty() ? ready.contains(number) : groups.shows(group, number);
    return shown ? Presence.READY : Presence.ABSENT;
  }

  @Override
  public long nextInFlight(String group, long above) {
    return Long.MAX_VALUE;
  }

  @Override
  public boolean isUntouched(long number) {
    return ready.contains(number) && touched.get(number) == null;
  }

  @Override
  public List<Long> expiredArrivals(long retentionClockMillis, int limit) {
    long before = retentionClockMillis - settings().retentionMillis() - 1;
    return arrivals.firstKey() > before
        ? List.of()
        : arrivals.upTo(before).limit(limit).map(PagedMap.Entry::subkey).toList();
  }

  @Override
  public List<Candidate> candidates(long floor, int max, long nowMillis) {
    List<Candidate> lone = lone(floor, max);
    return groups.isEmpty() || isAll(floor)
        ? lone
        : groups.candidates(floor, max, lone, inFlight(), nowMillis);
  }

  @Override
  public List<Candidate> movable(long floor, long upTo, int max, boolean isBounded) {
    List<Candidate> found = isAll(floor) ? List.of() : groups.byAge(floor, max, lone(floor, max));
    return found.stream().filter(candidate -> candidate.number() <= upTo).toList();
  }

  private List<Candidate> lone(long floor, int max) {
    long[] numbers = new long[max];
    int found = ready.lowestAbove(floor, max, numbers);
    List<Candidate> lone = new ArrayList<>(found);
    for (int i = 0; i < found; i++) {
      lone.add(new Candidate(numbers[i], ""));
    }
    return lone;
  }

  @Override
  public @Nullable RememberedSend remembered(Deduplication key) {
    return null;
  }

  @Override
  public int rememberedSends() {
    return 0;
  }

  @Override
  public long forgettableUpTo(long nowMillis) {
    return 0;
  }

  @Override
  public @Nullable Attempt attempt(String attemptId) {
    return null;
  }
}
