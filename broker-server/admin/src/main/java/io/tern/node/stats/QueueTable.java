package io.tern.node.stats;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.readings.NodeReport;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.Reading;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.QueuePart;
import io.tern.state.limits.StatsLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The readings of all nodes as one table, shared by all who look. It has rows for the queues that
 * have anything to tell; any other queue is empty, if its partitions were read.
 */
final class QueueTable {

  /**
   * What a table is made of, in short: an equal one makes the same table.
   *
   * @param readings for each partition that was read, by which
   */
  record Origin(long definitions, Map<Integer, Long> readings) {
    /** Of two nodes that claim a partition, the one that read later is believed. */
    static Origin of(long definitions, Collection<NodeReport> reports) {
      Map<Integer, Long> readings = new HashMap<>();
      reports.stream()
          .sorted(Comparator.comparingLong(report -> report.getReading().getWallMillis()))
          .forEach(report ->
              report
                  .getPartitionsList()
                  .forEach(each -> readings.put(each, report.getReading().getId())));
      return new Origin(definitions, readings);
    }

    boolean takes(Reading reading, int partition) {
      Long taken = readings.get(partition);
      return taken != null && taken == reading.getId();
    }
  }

  /** The parts of a queue, while they are added up. */
  private static final class Sum {
    private final PartReading first;
    private PartReading reading = PartStats.NONE;
    private int parts;
    private int partsOfCut;

    Sum(PartReading first) {
      this.first = first;
    }

    void add(PartReading part) {
      reading = parts++ == 0 ? part : PartStats.plus(reading, part);
    }
  }

  private final Origin origin;
  private final CatalogueSummary definitions;
  private final Set<Integer> cut = new HashSet<>();
  private final Map<Long, QueueRow> rows;
  private final Map<String, List<QueueRow>> ofAccounts = new HashMap<>();
  private final long readMillis;

  /**
   * Adds the reports up.
   *
   * @param before the table that this one follows, which saves looking the same queues up again
   */
  QueueTable(
      Origin origin,
      StatsSnapshot survey,
      CatalogueSummary definitions,
      @Nullable QueueTable before) {
    this.origin = origin;
    this.definitions = definitions;
    int expected = before == null ? 0 : before.size();
    this.rows = HashMap.newHashMap(expected);
    Map<Long, Sum> sums = LinkedHashMap.newLinkedHashMap(expected);
    long oldest = survey.wallMillis();
    for (NodeReport report : survey.reports().values()) {
      Reading reading = report.getReading();
      oldest =
          report.getPartitionsCount() == 0 ? oldest : Math.min(oldest, reading.getWallMillis());
      cut.addAll(reading.getCutList());
    }
    this.readMillis = oldest;
    for (NodeReport report : survey.reports().values()) {
      report.getReading().getPartsList().forEach(part -> count(report.getReading(), part, sums));
    }
    Map<Long, QueueRow> former =
        before != null && before.origin.definitions() == origin.definitions()
            ? before.rows
            : Map.of();
    sums.forEach((queue, sum) -> addSum(sum, former.get(queue)));
    int read = rows.size();
    for (QueueName name :
        definitions.mirror().withoutDeadLetterQueue(StatsLimits.ORPHANED_QUEUES)) {
      definitions.mirror().find(name).ifPresent(queue -> add(row(queue)));
    }
    definitions
        .mirror()
        .stoppedQueues()
        .paused()
        .limit(StatsLimits.ORPHANED_QUEUES)
        .forEach(queue -> add(row(queue)));
    // A node's own reading is in order already.
    if (survey.reports().size() > 1 || rows.size() > read) {
      ofAccounts
          .values()
          .forEach(all -> all.sort(Comparator.comparing(row -> row.queue().name().name())));
    }
  }

  /** How a part is, says its leader; what went through it, each node that led it meanwhile. */
  private void count(Reading reading, PartReading part, Map<Long, Sum> sums) {
    Sum sum = sums.computeIfAbsent(part.getQueue(), _ -> new Sum(part));
    if (origin.takes(reading, part.getPartition())) {
      sum.add(part);
      sum.partsOfCut += cut.contains(part.getPartition()) ? 1 : 0;
    } else if (PartStats.traffic(part) > 0) {
      sum.add(PartStats.onlyTraffic(part));
    }
  }

  private void addSum(Sum sum, @Nullable QueueRow former) {
    QueueDefinition queue =
        former != null
            ? former.queue()
            : definitions
                .mirror()
                .find(new QueueName(sum.first.getAccount(), sum.first.getName()))
                .orElse(null);
    if (queue != null && queue.queue().number() == sum.first.getQueue()) {
      QueueFacts facts = former != null ? former.facts() : definitions.facts(queue);
      add(QueueRow.of(queue, facts, sum.reading, isKnown(queue, sum.partsOfCut)));
    }
  }

  private void add(QueueRow row) {
    if (rows.putIfAbsent(row.queue().queue().number(), row) == null) {
      ofAccounts.computeIfAbsent(row.queue().name().account(), _ -> new ArrayList<>()).add(row);
    }
  }

  /** Where a reading was cut, a part that it does not name may have anything. */
  private boolean isKnown(QueueDefinition queue, int partsOfCut) {
    int needed = 0;
    for (QueuePart part : queue.activeParts()) {
      int partition = part.partition().number();
      if (!origin.readings().containsKey(partition)) {
        return false;
      }
      needed += cut.contains(partition) ? 1 : 0;
    }
    return partsOfCut >= needed;
  }

  Origin origin() {
    return origin;
  }

  /** Of the oldest reading in it. */
  long readMillis() {
    return readMillis;
  }

  /** Whether the figures of any queue are missing. */
  boolean isIncomplete() {
    CatalogueMirror mirror = definitions.mirror();
    return isCut()
        || mirror.cluster().partitions().stream()
            .anyMatch(
                each -> mirror.queuesIn(each) > 0 && !origin.readings().containsKey(each.number()));
  }

  /** Whether more queues have something to tell than there is room for. */
  boolean isCut() {
    return !cut.isEmpty();
  }

  /** Those that have anything to tell, or had within the hour, by name. */
  List<QueueRow> rows(String account) {
    return ofAccounts.getOrDefault(account, List.of());
  }

  /** The accounts that have rows. */
  Set<String> accounts() {
    return ofAccounts.keySet();
  }

  /** Of any queue. */
  QueueRow row(QueueDefinition queue) {
    QueueRow row = rows.get(queue.queue().number());
    return row != null
        ? row
        : QueueRow.of(queue, definitions.facts(queue), PartStats.NONE, isKnown(queue, 0));
  }

  int size() {
    return rows.size();
  }
}
