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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which queues and topics of the cluster are throttled, by the leaders' reports. */
final class Throttles {
  static final Throttles NONE = new Throttles(List.of(), _ -> false);

  private final Shortage disk;
  private final Shortage memory;
  private final Map<Long, Throttled> byId = new HashMap<>();
  private final Collection<Backlog> accounts;
  private final Set<String> fullAccounts;
  private final Predicate<String> hasMaximum;

  /**
   * @param hasMaximum whether an account still has a maximum size, which the reports tell late
   */
  Throttles(Collection<BacklogReport> reports, Predicate<String> hasMaximum) {
    this.hasMaximum = hasMaximum;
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
    accounts =
        totals(
            reports.stream().flatMap(each -> each.getAccountsList().stream()), Backlog::getAccount);
    fullAccounts =
        accounts.stream()
            .filter(MaximumSize::isReached)
            .map(Backlog::getAccount)
            .collect(Collectors.toSet());
    add(all, each -> fullAccounts.contains(each.getAccount()), Reason.ACCOUNT_MAXIMUM);
    add(totals(all.stream(), Backlog::getId), MaximumSize::isReached, Reason.QUEUE_MAXIMUM);
  }

  private static <K> Collection<Backlog> totals(Stream<Backlog> parts, Function<Backlog, K> key) {
    return parts.collect(Collectors.toMap(key, part -> part, BacklogSummary::sum)).values();
  }

  /** What counts towards each account's maximum size. */
  Map<String, Long> bytesByAccount() {
    return accounts.stream()
        .collect(Collectors.toMap(Backlog::getAccount, Backlog::getMessageBytes));
  }

  /** For a queue or topic of that name, whatever it holds itself. */
  Optional<Throttled> ofAccount(String account, String name) {
    return fullAccounts.contains(account) && hasMaximum.test(account)
        ? Optional.of(new Throttled(account, name, Reason.ACCOUNT_MAXIMUM))
        : Optional.empty();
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

  /** Whether space is short, so that the deleted queues of this account should make room. */
  boolean needsRoomOf(String account) {
    return !disk.throttlesNothing()
        || !memory.throttlesNothing()
        || ofAccount(account, "").isPresent();
  }

  boolean isEmpty() {
    return byId.isEmpty()
        && fullAccounts.isEmpty()
        && disk.throttlesNothing()
        && memory.throttlesNothing();
  }

  Optional<Throttled> find(long id) {
    return Optional.ofNullable(byId.get(id))
        .filter(
            found -> found.reason() != Reason.ACCOUNT_MAXIMUM || hasMaximum.test(found.account()));
  }

  Optional<Throttled> ofSendsTo(QueueDefinition queue) {
    return find(queue.queue().number())
        .or(() -> ofAccount(queue.name().account(), "queue " + queue.name().name()));
  }

  /** A full account is listed once. */
  Stream<Throttled> all() {
    return Stream.concat(
        byId.values().stream().filter(each -> each.reason() != Reason.ACCOUNT_MAXIMUM),
        fullAccounts.stream().flatMap(account -> ofAccount(account, "queues").stream()));
  }
}
