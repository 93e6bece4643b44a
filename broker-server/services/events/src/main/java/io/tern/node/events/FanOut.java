package io.tern.node.events;

import io.tern.node.api.Failures;
import io.tern.node.api.Replies;
import io.tern.node.memory.MemoryShare;
import io.tern.node.targets.Targets;
import io.tern.node.timers.TargetCounts;
import io.tern.node.timers.Timers;
import io.tern.node.timerstore.TimerLimits;
import io.tern.proto.timers.NewDelivery;
import io.tern.protocols.TernException;
import io.tern.state.PartitionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Matches the events of one request, and stores their deliveries with as few commands as possible.
 * It holds a bounded part of a large fan-out at a time. It blocks.
 */
final class FanOut {
  /** A delivery is also held as a command, as a log entry and as a row. */
  private static final long COPIES = 4;

  private final MemoryShare memory;
  private final List<Matched> events = new ArrayList<>();
  private final Timers timers;
  private final Rules rules;
  private final Map<Integer, Part> parts = new HashMap<>();
  private final Map<String, TernException> failures = new HashMap<>();
  private long bytes;

  /** What goes to one partition, and the IDs of the events that depend on it. */
  private record Part(List<NewDelivery> deliveries, Set<String> events) {}

  private record Matched(Arrival arrival, List<EventRule> rules) {
    Stream<RuleTarget> targets() {
      return rules.stream().flatMap(rule -> rule.targets().stream());
    }
  }

  FanOut(MemoryShare memory, Timers timers, Rules rules) {
    this.memory = memory;
    this.timers = timers;
    this.rules = rules;
  }

  /** Matches an event, and refuses it if its whole copies would exceed so many bytes. */
  void add(BusName bus, Arrival arrival, long mostBytes) {
    Matched matched = new Matched(arrival, rules.matching(bus, arrival.json()));
    long copies = matched.targets().filter(RuleTarget::getsWholeEvent).count();
    if (copies * arrival.json().length() > mostBytes) {
      throw Replies.invalid(
          "The event matches %d targets, and its copies would exceed %d MiB."
              .formatted(copies, mostBytes >> 20));
    }
    events.add(matched);
  }

  private void deliver(Matched event) {
    Arrival arrival = event.arrival();
    String id = arrival.id();
    for (EventRule rule : event.rules()) {
      timers.counts().add(rule.id(), TargetCounts.Count.TRIGGERED, 1);
      for (RuleTarget target : rule.targets()) {
        if (target.stopsLoop(arrival)) {
          timers.counts().add(rule.id(), TargetCounts.Count.LOOP_STOPPED, 1);
        }
        NewDelivery delivery = timers.targets().prepare(target.delivery(rule, arrival));
        Part part =
            parts.computeIfAbsent(
                delivery.hasMessage() ? delivery.getPartition() : anyPartition(id),
                _ -> new Part(new ArrayList<>(), new HashSet<>()));
        part.deliveries().add(delivery);
        part.events().add(id);
        bytes += delivery.getSerializedSize();
        if (bytes >= TimerLimits.COMMIT_BYTES) {
          store();
        }
      }
    }
  }

  private int anyPartition(String eventId) {
    return parts.isEmpty()
        ? 1 + Math.floorMod(eventId.hashCode(), timers.partitions().size())
        : parts.keySet().iterator().next();
  }

  /**
   * Stores the deliveries once there is memory for them, or throws a throttling error. Returns the
   * errors by event ID; such an event may still reach some targets.
   */
  Map<String, TernException> finish(String account) {
    LongSummaryStatistics sizes =
        events.stream()
            .flatMapToLong(
                event -> event.targets().mapToLong(target -> target.deliveryBytes(event.arrival())))
            .summaryStatistics();
    if (sizes.getSum() <= EventsLimits.SMALL_FAN_OUT_BYTES) {
      return deliverAll();
    }
    long heldBytes = Math.min(sizes.getSum(), TimerLimits.COMMIT_BYTES + sizes.getMax());
    return memory
        .run(
            account,
            account,
            COPIES * heldBytes,
            Thread::startVirtualThread,
            () -> CompletableFuture.completedFuture(deliverAll()))
        .join();
  }

  private Map<String, TernException> deliverAll() {
    events.forEach(this::deliver);
    store();
    return failures;
  }

  private void store() {
    boolean isForAlarm =
        events.stream().allMatch(each -> each.arrival().source().equals(Targets.ALARM_SOURCE));
    List<Runnable> waits = new ArrayList<>();
    parts.forEach((number, part) -> {
      CompletableFuture<Void> stored =
          timers.append(new PartitionId(number), part.deliveries(), isForAlarm);
      waits.add(() -> await(stored, part));
    });
    waits.forEach(Runnable::run);
    parts.clear();
    bytes = 0;
  }

  private void await(CompletableFuture<Void> stored, Part part) {
    try {
      stored.join();
    } catch (CompletionException failure) {
      TernException error = Failures.told(failure);
      part.events().forEach(id -> failures.put(id, error));
      part.deliveries()
          .forEach(each -> timers.counts().add(each.getOwner(), TargetCounts.Count.REFUSED, 1));
    }
  }
}
