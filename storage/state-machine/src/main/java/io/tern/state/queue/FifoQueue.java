package io.tern.state.queue;

import io.tern.state.Change.MessageArrived;
import io.tern.state.Change.MessageHidden;
import io.tern.state.HeldBytes;
import io.tern.state.Listing;
import io.tern.state.QueueId;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueSettings;
import io.tern.state.queue.QueueImage.Attempt;
import io.tern.state.queue.QueueImage.GroupImage;
import io.tern.state.queue.QueueImage.RememberedSend;
import io.tern.state.queue.QueueImage.TouchedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The index of one FIFO queue. Each group is a sequence that locks while one of its messages is in
 * flight; groups that can be served wait in turn. All messages are in the index, eight bytes each,
 * so that a long backlog of one group starves no other.
 */
public final class FifoQueue extends MessageQueue {
  private final SequencedMap<String, MessageGroup> groups = new LinkedHashMap<>();

  /** The groups a receive would serve, the next first; one comes in at the end when it can be. */
  private final SequencedSet<MessageGroup> available = new LinkedHashSet<>();

  private final DelayedMessages delayed = new DelayedMessages();
  private final DeduplicationWindow window = new DeduplicationWindow();
  private final ReceiveAttempts attempts = new ReceiveAttempts();
  private final NumberBlocks blocks = new NumberBlocks();
  private long messages;
  private int groupsInFlight;
  private long nameBytes;

  FifoQueue(QueueId queue, long version, QueueSettings settings) {
    super(queue, version, settings);
  }

  @Override
  void load(QueueImage image, long nowMillis) {
    for (GroupImage kept : image.groups()) {
      groupNamed(kept.group()).messages().addAll(kept.numbers());
      messages += kept.numbers().size();
      blocks.addAll(kept.numbers());
    }
    for (TouchedMessage kept : image.touched()) {
      Touched message = Touched.of(kept, touched);
      touched.put(message);
      if (kept.visibleAtMillis() > nowMillis) {
        hidden.add(message);
        group(message.group()).hide(message.number());
      }
    }
    delayed.load(image.delayed(), groups.values());
    for (MessageGroup group : groups.values()) {
      refresh(group);
    }
    for (RememberedSend send : image.deduplication()) {
      window.add(send);
    }
    attempts.load(image.attempts());
  }

  @Override
  public QueueImage image() {
    List<MessageGroup> inTurn = new ArrayList<>(groups.size());
    inTurn.addAll(available);
    for (MessageGroup group : groups.values()) {
      if (!available.contains(group)) {
        inTurn.add(group);
      }
    }
    inTurn.subList(available.size(), inTurn.size()).sort(Comparator.comparing(MessageGroup::name));
    return new QueueImage(
        queue(),
        version(),
        settings(),
        nextNumber(),
        purgedAtMillis(),
        List.of(),
        touched.image(),
        sentTimes.image(),
        Listing.of(inTurn, MessageGroup::image),
        delayed.image(),
        window.image(),
        attempts.image(),
        tasks());
  }

  @Override
  public long heldBytes() {
    return commonBytes()
        + (long) groups.size() * HeldBytes.GROUP
        + nameBytes
        + messages * HeldBytes.GROUPED
        + blocks.heldBytes()
        + (long) delayed.size() * HeldBytes.DELAYED
        + (long) attempts.size() * HeldBytes.ATTEMPT
        + window.bytes();
  }

  @Override
  public QueueGauge gauge() {
    return new QueueGauge(
        queue(),
        version(),
        visible(),
        inFlight(),
        delayed(),
        nextVisibleAtMillis(),
        inFlight() >= Limits.IN_FLIGHT_MESSAGES ? 0 : available.size(),
        returned(),
        false,
        groupsInFlight,
        0,
        tasks());
  }

  /** Takes newer settings; a new delay counts for the messages that are delayed now. */
  @Override
  public void configure(long newVersion, QueueSettings newSettings, long nowMillis) {
    super.configure(newVersion, newSettings, nowMillis);
    releaseDelayed(nowMillis);
  }

  @Override
  public void store(
      long number, long visibleAtMillis, long sentAtMillis, String group, long nowMillis) {
    took(number);
    sentTimes.sent(number, sentAtMillis, settings().retentionMillis());
    MessageGroup known = groupNamed(group);
    known.messages().add(number);
    messages++;
    blocks.add(number);
    if (visibleAtMillis > nowMillis) {
      delayed.add(number, nowMillis, known);
    }
    refresh(known);
  }

  @Override
  public void arrive(MessageArrived message, long retentionMillis, long nowMillis) {
    touched.put(
        new Touched(
            message.number(),
            message.group(),
            touched.shared(message.arrival()),
            message.retentionMillis()));
    store(message.number(), message.visibleAtMillis(), retentionMillis, message.group(), nowMillis);
  }

  /** A group that a receive served goes behind the others. */
  @Override
  public void hide(MessageHidden receipt, long nowMillis) {
    long number = receipt.number();
    Touched known = touched.get(number);
    Touched message = known == null ? new Touched(number, receipt.group()) : known;
    if (known == null) {
      touched.put(message);
    } else {
      hidden.remove(message);
    }
    MessageGroup group = group(message.group());
    if (receipt.receiveCount() > message.receiveCount()) {
      available.remove(group);
    }
    message.receive(
        receipt.visibleAtMillis(),
        receipt.receiveCount(),
        receipt.receivedAtMillis(),
        receipt.firstReceivedMillis());
    if (receipt.visibleAtMillis() <= nowMillis) {
      group.show(number);
    } else {
      group.hide(number);
      hidden.add(message);
    }
    refresh(group);
  }

  @Override
  public void releaseDue(long nowMillis) {
    Touched message = hidden.pollDue(nowMillis);
    while (message != null) {
      MessageGroup group = group(message.group());
      group.show(message.number());
      refresh(group);
      message = hidden.pollDue(nowMillis);
    }
    releaseDelayed(nowMillis);
  }

  private void releaseDelayed(long nowMillis) {
    MessageGroup group = delayed.pollDue(nowMillis, settings().delayMillis());
    while (group != null) {
      refresh(group);
      group = delayed.pollDue(nowMillis, settings().delayMillis());
    }
  }

  @Override
  public void remove(long number, long nowMillis) {
    Touched message = touched.remove(number);
    if (message != null) {
      hidden.remove(message);
    }
    MessageGroup group = message == null ? groupOf(number) : group(message.group());
    if (group == null) {
      return;
    }
    if (group.remove(number)) {
      messages--;
      blocks.remove(number);
    }
    refresh(group);
    // Exact only when the queue runs empty; otherwise a mark lives until its messages expire.
    if (messages == 0) {
      sentTimes.forgetBelow(Long.MAX_VALUE);
    }
  }

  /** Of a message that a move task takes and nobody has received: mostly of the first group. */
  private @Nullable MessageGroup groupOf(long number) {
    return available.stream().filter(g -> g.messages().contains(number)).findFirst().orElse(null);
  }

  @Override
  public void removeUpTo(long number) {
    for (Touched message : touched.upTo(number)) {
      hidden.remove(message);
    }
    touched.removeUpTo(number);
    delayed.removeUpTo(number);
    List<MessageGroup> shorter = new ArrayList<>();
    for (MessageGroup group : groups.values()) {
      if (group.messages().first() <= number) {
        blocks.removeUpTo(number, group.messages());
        messages -= group.removeUpTo(number);
        shorter.add(group);
      }
    }
    // In an order that a replica which began with a snapshot has too.
    shorter.sort(Comparator.comparingLong(group -> group.messages().first()));
    shorter.forEach(this::refresh);
    sentTimes.forgetBelow(messages == 0 ? Long.MAX_VALUE : number + 1);
  }

  /** A purge clears the memory of sends too. */
  @Override
  public void purge(long upTo, long atMillis) {
    super.purge(upTo, atMillis);
    window.clear();
    attempts.clear();
  }

  public void remember(RememberedSend send) {
    window.add(send);
  }

  public void forgetSends(long upTo) {
    window.forgetUpTo(upTo);
  }

  public void remember(Attempt attempt) {
    attempts.remember(attempt);
  }

  /** Puts the group among the available ones, or takes it out, as its messages are now. */
  private void refresh(MessageGroup group) {
    groupsInFlight += group.inFlightChange();
    if (group.isEmpty()) {
      if (groups.remove(group.name()) != null) {
        nameBytes -= HeldBytes.of(group.name());
      }
      available.remove(group);
    } else if (group.deliverable(delayed.firstNumber()) > 0) {
      available.add(group);
    } else {
      available.remove(group);
    }
  }

  /** The group, new if it has no messages yet. */
  private MessageGroup groupNamed(String name) {
    MessageGroup known = groups.get(name);
    if (known == null) {
      known = new MessageGroup(name, new NumberList());
      groups.put(name, known);
      nameBytes += HeldBytes.of(name);
    }
    return known;
  }

  private MessageGroup group(String name) {
    return Objects.requireNonNull(groups.get(name), "a message of a group that is not there");
  }

  @Override
  public long oldestNumber() {
    return blocks.first();
  }

  @Override
  public long nextVisibleAtMillis() {
    return Math.min(
        hidden.nextVisibleAtMillis(), delayed.nextVisibleAtMillis(settings().delayMillis()));
  }

  @Override
  public long nextExpiryMillis() {
    return nextMarkExpiryMillis();
  }

  @Override
  public long nextForgettingMillis() {
    return window.size() == 0
        ? TimeHeap.NEVER
        : window.oldestMillis() + Limits.DEDUPLICATION_MILLIS + Limits.FORGETTING_MILLIS;
  }

  @Override
  public long visible() {
    return messages - hidden.inFlight() - delayed.size();
  }

  @Override
  public int delayed() {
    return delayed.size();
  }

  @Override
  public Presence presence(long number, String group) {
    MessageGroup known = groups.get(group);
    return known == null ? Presence.ABSENT : known.presence(number, delayed.firstNumber());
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
    return movable(floor, Long.MAX_VALUE - 1, max);
  }

  /** One group after the other, as many of each as its lock allows. */
  @Override
  public List<Candidate> movable(long floor, long upTo, int max) {
    List<Candidate> found = new ArrayList<>(Math.min(max, Limits.BATCH_ENTRIES));
    long firstDelayed = delayed.firstNumber();
    for (MessageGroup group : available) {
      NumberList numbers = group.messages();
      int end = Math.min(group.deliverable(firstDelayed), numbers.below(upTo + 1));
      for (int i = numbers.below(floor + 1); i < end && found.size() < max; i++) {
        found.add(new Candidate(numbers.get(i), group.name()));
      }
      if (found.size() == max) {
        break;
      }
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
    return window.sentBefore(nowMillis - Limits.DEDUPLICATION_MILLIS);
  }

  @Override
  public @Nullable Attempt attempt(String attemptId) {
    return attempts.find(attemptId);
  }
}
