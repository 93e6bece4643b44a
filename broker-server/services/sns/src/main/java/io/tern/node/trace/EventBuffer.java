package io.tern.node.trace;

import io.tern.proto.peer.EventsAnswer;
import io.tern.proto.peer.EventsQuestion;
import io.tern.proto.peer.MessageEvent;
import io.tern.proto.peer.SearchCursor;
import io.tern.proto.trace.TraceState;
import io.tern.state.PartitionId;
import io.tern.state.SubscriptionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The newest events of a node, within a number of bytes. Failures have a share of their own,
 * because they are kept without a recording too. So do the members of subscriber lists, whose
 * events would displace all others. Only the recorder's thread uses it.
 */
final class EventBuffer {
  private static final int OVERHEAD_BYTES = 160;

  private record Entry(long sequence, PartitionId partition, MessageEvent event) {
    long bytes() {
      return OVERHEAD_BYTES + 2L * event.getSerializedSize();
    }
  }

  private static final class Ring {
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final long mostBytes;
    private long bytes;
    private long discardedMillis;

    Ring(long mostBytes) {
      this.mostBytes = mostBytes;
    }

    void add(Entry entry) {
      entries.add(entry);
      bytes += entry.bytes();
      while (bytes > mostBytes) {
        Entry oldest = entries.remove();
        bytes -= oldest.bytes();
        discardedMillis = oldest.event().getMillis();
      }
    }
  }

  private final Ring failures;
  private final Ring members;
  private final Ring others;
  private long sequence;

  EventBuffer(long mostBytes) {
    failures = new Ring(mostBytes / 4);
    members = new Ring(mostBytes / 16);
    others = new Ring(mostBytes - mostBytes / 4 - mostBytes / 16);
  }

  void add(PartitionId partition, MessageEvent event) {
    boolean isFailure =
        event.getState() == TraceState.FAILED || event.getState() == TraceState.DROPPED;
    Ring ring = isOfMember(event) ? members : isFailure ? failures : others;
    ring.add(new Entry(sequence++, partition, event));
  }

  private static boolean isOfMember(MessageEvent event) {
    return new SubscriptionId(event.getOrigin().getSubscription()).isListed();
  }

  /** The events of one message in a partition, oldest first. */
  EventsAnswer.Builder find(PartitionId partition, EventsQuestion question) {
    Set<String> copyIds = new HashSet<>();
    Set<Position> positions = new HashSet<>();
    for (SearchCursor.Hit hit : question.getHitsList()) {
      copyIds.add(hit.getId());
      positions.add(Position.of(hit));
    }
    copyIds.add(question.getId());
    copyIds.remove("");
    // The ID of a publish names only those members of a list whose copies the search has found.
    Predicate<MessageEvent> named =
        event ->
            (!isOfMember(event) && Copies.isOf(event, question.getId()))
                || copyIds.contains(event.getId());
    select(partition, named).stream()
        .filter(event -> event.getQueue() != 0)
        .map(Position::of)
        .forEach(positions::add);
    Set<Long> queues = positions.stream().map(Position::queue).collect(Collectors.toSet());
    List<MessageEvent> events =
        withRangesResolved(
            select(
                partition,
                event ->
                    event.hasWatchedSinceMillis()
                        ? queues.contains(event.getQueue())
                        : named.test(event) || positions.contains(Position.of(event))));
    boolean isTruncated = events.size() > TraceLimits.CALL_EVENTS;
    if (isTruncated) {
      // The first events identify the copies, and the last ones say how they ended.
      events
          .subList(TraceLimits.CALL_EVENTS / 2, events.size() - TraceLimits.CALL_EVENTS / 2)
          .clear();
    }
    return EventsAnswer.newBuilder()
        .addAllEvents(events)
        .setTruncated(isTruncated)
        .setDiscardedMillis(Math.max(failures.discardedMillis, others.discardedMillis));
  }

  private List<MessageEvent> select(PartitionId partition, Predicate<MessageEvent> wanted) {
    return Stream.of(failures, members, others)
        .flatMap(ring -> ring.entries.stream())
        .filter(entry -> entry.partition().equals(partition) && wanted.test(entry.event()))
        .sorted(Comparator.comparingLong(Entry::sequence))
        .map(Entry::event)
        .toList();
  }

  /** A purge or an expiry names a range. It counts for a copy that was certainly still there. */
  private List<MessageEvent> withRangesResolved(List<MessageEvent> events) {
    Set<Position> ended =
        events.stream()
            .filter(event -> !event.hasWatchedSinceMillis() && Copies.leavesQueue(event.getState()))
            .map(Position::of)
            .collect(Collectors.toCollection(HashSet::new));
    Map<Position, Long> lastSeenMillis = new HashMap<>();
    List<MessageEvent> resolved = new ArrayList<>();
    for (MessageEvent event : events) {
      if (!event.hasWatchedSinceMillis()) {
        lastSeenMillis.put(Position.of(event), event.getMillis());
        resolved.add(event);
        continue;
      }
      long watchedSinceMillis = Math.max(event.getWatchedSinceMillis(), others.discardedMillis);
      lastSeenMillis.forEach((position, millis) -> {
        if (position.queue() == event.getQueue()
            && position.number() <= event.getNumber()
            && ended.add(position)
            && millis >= watchedSinceMillis) {
          resolved.add(event.toBuilder().setNumber(position.number()).build());
        }
      });
    }
    return resolved;
  }
}
