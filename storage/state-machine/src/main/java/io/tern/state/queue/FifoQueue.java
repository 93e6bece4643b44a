package io.tern.state.queue;

import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.Listing;
import io.tern.state.QueueId;
import io.tern.state.RuleSet;
import io.tern.state.index.IndexCache;
import io.tern.state.index.PageFormat;
import io.tern.state.index.PagedMap;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowWriter;
import io.tern.state.limits.IndexLimits;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.DelayedMessage;
import io.tern.state.queue.QueueImage.GroupImage;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The index of one FIFO queue. Each group is a sequence that locks while one of its messages is in
 * flight; groups that can be served wait in turn. A receive considers all groups, so that a long
 * backlog of one starves no other.
 */
public final class FifoQueue extends MessageQueue {
  private final MessageGroups<FifoGroup> groups = new MessageGroups<>(space, FifoGroup::new);

  /** The groups a receive would serve, by turn; one comes in at the end when it can be served. */
  private final PagedMap<String> available = new PagedMap<>(space, PageFormat.NAMES);

  /**
   * The groups of delayed messages, by number and time of the send. These are always the newest.
   */
  private final PagedMap<String> delayed = new PagedMap<>(space, PageFormat.NAMED_PAIRS);

  private final RememberedSends window;
  private final ReceiveAttempts attempts;
  private long lastTurn;
  private int groupsInFlight;

  FifoQueue(IndexCache cache, QueueId queue, long version, QueueSettings settings) {
    super(cache, queue, version, settings);
    this.window = new RememberedSends(cache, queue.number());
    this.attempts = new ReceiveAttempts(cache, queue.number());
  }

  @Override
  void load(QueueImage image, long nowMillis) {
    IndexCache cache = space.cache();
    for (DelayedMessage kept : image.delayed()) {
      delayed.put(kept.number(), kept.sentAtMillis(), "");
      cache.trim();
    }
    for (GroupImage kept : image.groups()) {
      FifoGroup group = groups.findOrAdd(kept.group());
      for (long number : kept.numbers()) {
        group.messages().add(number);
        PagedMap.Entry<String> delay = delayed.ceiling(number);
        if (delay != null && delay.key() == number) {
          delayed.put(number, delay.subkey(), group.name());
        }
      }
      groups.changed(group);
      cache.trim();
    }
    for (TouchedMessage kept : image.touched()) {
      Touched message = Touched.of(kept, touched, nowMillis);
      touched.replace(null, message);
      if (message.isHidden()) {
        FifoGroup group = groups.require(message.group());
        group.inFlight().add(message.number());
        groupsInFlight += group.inFlightChange();
        groups.changed(group);
      }
      cache.trim();
    }
    // The image lists the groups in the order of their turns.
    for (GroupImage kept : image.groups()) {
      FifoGroup group = groups.find(kept.group());
      if (group != null) {
        refresh(group);
      }
      cache.trim();
    }
    window.load(image.deduplication(), image.head().lastUnboundedSend());
    attempts.load(image.attempts());
  }

  @Override
  void write(RowWriter out) {
    super.write(out);
    groups.write(out);
    available.write(out);
    delayed.write(out);
    window.write(out);
    attempts.write(out);
    out.number(lastTurn);
    out.number(groupsInFlight);
  }

  @Override
  void read(RowReader in, boolean hasTimes) {
    super.read(in, hasTimes);
    groups.read(in);
    available.read(in);
    delayed.read(in);
    window.read(in);
    if (hasTimes) {
      attempts.read(in);
    }
    lastTurn = in.number();
    groupsInFlight = in.count();
  }

  @Override
  void clear() {
    super.clear();
    groups.clear();
    available.clear();
    delayed.clear();
    groupsInFlight = 0;
  }

  @Override
  long lastUnboundedSend() {
    return window.lastUnbounded();
  }

  @Override
  public QueueImage image() {
    List<FifoGroup> inTurn =
        groups.beginningUpTo(Long.MAX_VALUE).sorted(FifoGroup.IMAGE_ORDER).toList();
    return new QueueImage(
        queue(),
        version(),
        settings(),
        nextNumber(),
        purgedAtMillis(),
        List.of(),
        touched.image(),
        sentTimes.image(),
        Listing.of(inTurn, FifoGroup::image),
        delayed.list(each -> new DelayedMessage(each.key(), each.subkey())),
        window.image(),
        attempts.image(),
        tasks());
  }

  @Override
  public QueueGauge gauge(long nowMillis, long retentionClockMillis) {
    // The oldest mark may have outlived its messages.
    long firstSentMillis = sentTimes.sentAtMillis(firstEntry());
    return new QueueGauge(
        queue(),
        version(),
        visible(),
        inFlight(),
        delayed(),
        nextVisibleAtMillis(),
        inFlight() >= Limits.IN_FLIGHT_MESSAGES || settings().isPaused() ? 0 : available.size(),
        returned(),
        false,
        groupsInFlight,
        0,
        false,
        inQueueTime(firstSentMillis, nowMillis, retentionClockMillis),
        tasks());
  }

  @Override
  public void store(
      long number, long visibleAtMillis, long sentAtMillis, String group, long nowMillis) {
    took(number);
    sentTimes.sent(number, sentAtMillis, settings().retentionMillis());
    FifoGroup known = groups.findOrAdd(group);
    known.messages().add(number);
    // After the delay was removed, older messages may still be waiting for their release.
    if (visibleAtMillis > nowMillis || !delayed.isEmpty()) {
      delayed.put(number, nowMillis, known.name());
    }
    refresh(known);
  }

  @Override
  public void arrive(MessageArrived message, long retentionMillis, long nowMillis) {
    touched.replace(null, Touched.arrived(message, touched.shared(message.arrival())));
    store(message.number(), message.visibleAtMillis(), retentionMillis, message.group(), nowMillis);
  }

  /** A group that a receive served goes behind the others. */
  @Override
  public void hide(MessageHidden receipt, long nowMillis) {
    Touched before = touched.get(receipt.number());
    Touched message = Touched.received(before, receipt, nowMillis);
    touched.replace(before, message);
    FifoGroup group = groups.require(message.group());
    if (message.receiveCount() > (before == null ? 0 : before.receiveCount())) {
      endTurn(group);
    }
    if (message.isHidden()) {
      group.inFlight().add(message.number());
    } else {
      group.inFlight().remove(message.number());
    }
    refresh(group);
  }

  @Override
  public void releaseNext(long nowMillis) {
    FifoGroup group;
    if (touched.nextVisibleAtMillis() <= nowMillis) {
      Touched message = touched.nextVisible();
      touched.replace(message, message.shown());
      group = groups.require(message.group());
      group.inFlight().remove(message.number());
    } else {
      group = groups.require(delayed.first().value());
      delayed.removeUpTo(delayed.firstKey());
    }
    refresh(group);
  }

  @Override
  public void remove(long number, long nowMillis) {
    Touched message = touched.get(number);
    touched.replace(message, null);
    FifoGroup group =
        message == null ? groups.holding(number).orElse(null) : groups.require(message.group());
    if (group == null) {
      return;
    }
    group.messages().remove(number);
    group.inFlight().remove(number);
    refresh(group);
    // Exact only when the queue runs empty; otherwise a mark lives until its messages expire.
    if (entries() == 0) {
      sentTimes.forgetBelow(Long.MAX_VALUE);
    }
  }

  @Override
  void removeEachUpTo(long number) {
    while (touched.firstNumber() <= number) {
      touched.replace(touched.first(), null);
    }
    delayed.removeUpTo(number);
    List<FifoGroup> shorter = groups.beginningUpTo(number).toList();
    for (FifoGroup group : shorter) {
      group.messages().removeUpTo(number);
      group.inFlight().removeUpTo(number);
    }
    shorter.stream()
        .sorted(Comparator.comparingLong(group -> group.messages().first()))
        .forEach(this::refresh);
    sentTimes.forgetBelow(entries() == 0 ? Long.MAX_VALUE : number + 1);
  }

  @Override
  long entries() {
    return groups.messages();
  }

  @Override
  long firstEntry() {
    return groups.byFirst().firstKey();
  }

  /** A purge clears the memory of sends too. */
  @Override
  public void purge(long upTo, long atMillis) {
    super.purge(upTo, atMillis);
    window.clear();
    attempts.clear();
  }

  public void remember(RememberedSend send, RuleSet rules) {
    window.add(send, rules);
  }

  public void forgetSends(long upTo) {
    window.forgetUpTo(upTo);
  }

  public ReceiveAttempts attempts() {
    return attempts;
  }

  /** Puts the group among the available ones, or takes it out, as its messages are now. */
  private void refresh(FifoGroup group) {
    groupsInFlight += group.inFlightChange();
    if (group.messages().first() >= group.blockedFrom(delayed.firstKey())) {
      endTurn(group);
    } else if (group.turn == FifoGroup.NO_TURN) {
      group.turn = ++lastTurn;
      available.put(group.turn, group.name());
    }
    groups.changed(group);
  }

  private void endTurn(FifoGroup group) {
    if (group.turn != FifoGroup.NO_TURN) {
      available.remove(group.turn);
      group.turn = FifoGroup.NO_TURN;
    }
  }

  /** Rounded down as older versions did, because it decides which bodies are forgotten. */
  @Override
  public long oldestNumber() {
    return entries() == 0 ? Long.MAX_VALUE : firstEntry() / 1_024 * 1_024;
  }

  /** A new delay counts for the messages that are delayed now. */
  @Override
  public long nextVisibleAtMillis() {
    return Math.min(
        touched.nextVisibleAtMillis(),
        delayed.isEmpty() ? TimeHeap.NEVER : delayed.first().subkey() + settings().delayMillis());
  }

  @Override
  public long nextExpiryMillis() {
    return nextMarkExpiryMillis();
  }

  @Override
  public long nextForgettingMillis() {
    return window.nextForgettingMillis();
  }

  @Override
  public long visible() {
    return entries() - inFlight() - delayed.size();
  }

  @Override
  public int delayed() {
    return Math.toIntExact(delayed.size());
  }

  @Override
  public Presence presence(long number, String group) {
    FifoGroup known = groups.find(group);
    return known == null ? Presence.ABSENT : known.presence(number, delayed.firstKey());
  }

  @Override
  public long nextInFlight(String group, long above) {
    FifoGroup known = groups.find(group);
    return known == null ? Long.MAX_VALUE : known.inFlight().above(above);
  }

  @Override
  public boolean isUntouched(long number) {
    return false;
  }

  @Override
  public List<Long> expiredArrivals(long retentionClockMillis, int limit) {
    return List.of();
  }

  @Override
  public List<Candidate> candidates(long floor, int max, long nowMillis) {
    return movable(floor, Long.MAX_VALUE - 1, max, /* isBounded= */ false);
  }

  /** One group after the other, as many of each as its lock allows. */
  @Override
  public List<Candidate> movable(long floor, long upTo, int max, boolean isBounded) {
    List<Candidate> found = new ArrayList<>(Math.min(max, Limits.BATCH_ENTRIES));
    long end = Math.min(delayed.firstKey(), upTo + 1);
    boolean goesByAge = isBounded && available.size() > IndexLimits.STEP_MESSAGES;
    Iterator<PagedMap.Entry<String>> names =
        goesByAge ? groups.byFirst().upTo(end - 1).iterator() : available.from(0);
    while (found.size() < max && !isAll(floor) && names.hasNext()) {
      PagedMap.Entry<String> name = names.next();
      // One page of touched messages shows many locked groups, whose rows need not be read.
      Touched head = goesByAge ? touched.get(name.key()) : null;
      if (head == null || !head.isHidden()) {
        groups.require(name.value()).addCandidates(floor, end, max, found);
      }
      space.cache().trim();
    }
    return found;
  }

  @Override
  public @Nullable RememberedSend remembered(Deduplication key) {
    return window.find(key);
  }

  @Override
  public int rememberedSends() {
    return window.size();
  }

  @Override
  public long forgettableUpTo(long nowMillis) {
    return window.forgettableUpTo(nowMillis);
  }

  @Override
  public @Nullable Attempt attempt(String attemptId) {
    return attempts.find(attemptId);
  }
}
