package io.tern.node.queues;

import io.tern.node.queues.Throttled.Reason;
import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.catalogue.QueueDefinition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which queues and topics of the cluster are throttled, by the leaders' reports. It never changes.
 */
final class Throttles {
  static final Throttles NONE = new Throttles(List.of());

  private final Shortage disk;
  private final Shortage memory;
  private final Map<Long, Throttled> byId = new HashMap<>();

  Throttles(Collection<BacklogReport> reports) {
    disk = Shortage.ofDisk(reports);
    memory = Shortage.ofMemory(reports);
    for (BacklogReport report : reports) {
      for (Backlog backlog : report.getBacklogsList()) {
        amongLargest(backlog, report.getHeadroom())
            .ifPresent(found -> byId.put(backlog.getId(), found));
      }
    }
    List<Backlog> all = reports.stream().flatMap(each -> each.getBacklogsList().stream()).toList();
    Set<Long> largest = Set.copyOf(byId.keySet());
    add(all, each -> largest.contains(each.getDeadLetterQueue()), Reason.DEAD_LETTERS);
    add(all, Backlog::getNearCap, Reason.CAP);
  }

  private void add(Collection<Backlog> backlogs, Predicate<Backlog> applies, Reason reason) {
    backlogs.stream()
        .filter(applies)
        .forEach(each -> byId.putIfAbsent(each.getId(), Throttled.of(each, reason)));
  }

  /** Also judges a backlog that was not reported, or has grown since. */
  Optional<Throttled> amongLargest(Backlog backlog, Headroom ofPartition) {
    if (disk.throttles(backlog, ofPartition)) {
      return Optional.of(Throttled.of(backlog, Reason.DISK));
    }
    return memory.throttles(backlog, ofPartition)
        ? Optional.of(Throttled.of(backlog, Reason.MEMORY))
        : Optional.empty();
  }

  boolean isEmpty() {
    return byId.isEmpty() && disk.throttlesNothing() && memory.throttlesNothing();
  }

  Optional<Throttled> find(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  Optional<Throttled> ofSendsTo(QueueDefinition queue) {
    return find(queue.queue().number()).filter(found -> found.reason() != Reason.CAP);
  }

  Stream<Throttled> all() {
    return byId.values().stream();
  }
}
