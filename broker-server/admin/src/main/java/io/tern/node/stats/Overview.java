package io.tern.node.stats;

import io.tern.node.access.DeclaredAccount;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.console.CareReason;
import io.tern.proto.console.Condition;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.QueueFigures;
import io.tern.proto.console.Series;
import io.tern.proto.console.Severity;
import io.tern.proto.console.Totals;
import io.tern.proto.readings.PartReading;
import io.tern.proto.readings.RecallQuestion;
import io.tern.proto.readings.Recollection;
import io.tern.state.limits.StatsLimits;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The first screen for one caller: chooses its queues, and is finished when their past has come.
 */
final class Overview {
  private static final Comparator<QueueRow> FULLEST =
      Comparator.comparingLong((QueueRow row) -> -PartStats.messages(row.reading()))
          .thenComparing(row -> row.queue().name().name())
          .thenComparing(row -> row.queue().name().account());
  static final Comparator<QueueRow> WORST =
      Comparator.comparingLong((QueueRow row) -> QueueHealthRule.rank(row.facts(), row.reading()))
          .thenComparing(row -> row.reading().getExpired() == 0)
          .thenComparing(FULLEST);
  private static final Comparator<QueueRow> BUSIEST =
      Comparator.comparingLong((QueueRow row) -> -PartStats.traffic(row.reading()))
          .thenComparing(FULLEST);

  private final CallerView viewer;
  private final GetOverviewResult.Builder result = GetOverviewResult.newBuilder();
  private final Totals.Builder totals = Totals.newBuilder();
  private final TreeSet<QueueRow> care = new TreeSet<>(WORST);
  private final TreeSet<QueueRow> busiest = new TreeSet<>(BUSIEST);
  private final boolean seesAll;
  private final boolean ofDay;

  /**
   * Goes through the rows once.
   *
   * @param cluster null for a caller who may not know of it
   * @param ofDay whether its series covers 24 hours
   */
  Overview(CallerView viewer, @Nullable ClusterMap cluster, boolean ofDay) {
    this.viewer = viewer;
    this.ofDay = ofDay;
    Caller caller = viewer.caller();
    List<QueueRow> rows = viewer.rows();
    this.seesAll =
        rows.size() == viewer.table().rows(caller.account()).size()
            && !(viewer.table().isCut() && viewer.authorizer().isClosed());
    rows.forEach(this::count);
    fillWithIdle();
    totals.setQueues(viewer.definitions().mirror().queuesOf(caller.account()));
    if (viewer.authorizer().allows(caller, "sns:ListTopics")) {
      totals.setTopics(viewer.definitions().topics(caller.region(), caller.account()));
    }
    if (cluster != null) {
      cluster.addTo(totals);
      result.addAllConditions(cluster.conditions());
      addOtherAccounts();
    }
    result
        .setTotals(totals)
        .setReadMillis(viewer.table().readMillis())
        .setIncomplete(viewer.table().isIncomplete());
  }

  /** Their problems are listed, but their sizes stand apart from the caller's own totals. */
  private void addOtherAccounts() {
    String own = viewer.caller().account();
    CatalogueMirror mirror = viewer.definitions().mirror();
    Set<String> others = new HashSet<>(viewer.table().accounts());
    DeclaredAccount.all(mirror).forEach(account -> others.add(account.id()));
    others.remove(own);
    totals
        .setOtherAccounts(others.size())
        .setOtherQueues(Math.max(0, mirror.queues() - totals.getQueues()));
    for (String account : others) {
      for (QueueRow row : viewer.table().rows(account)) {
        totals.setOtherMessages(totals.getOtherMessages() + PartStats.messages(row.reading()));
        if (row.severity() != Severity.WELL) {
          needsCare(row);
        }
      }
    }
  }

  private void needsCare(QueueRow row) {
    result.setCareTotal(result.getCareTotal() + 1);
    keep(care, row, StatsLimits.OVERVIEW_ROWS);
  }

  private void count(QueueRow row) {
    PartReading reading = row.reading();
    totals
        .setMessages(totals.getMessages() + PartStats.messages(reading))
        .setSent(totals.getSent() + reading.getSent())
        .setReceived(totals.getReceived() + reading.getReceived())
        .setDeleted(totals.getDeleted() + reading.getDeleted());
    if (row.severity() == Severity.WELL) {
      keep(busiest, row, StatsLimits.BUSIEST_QUEUES);
    } else {
      needsCare(row);
    }
    if (reading.getMove().getRunning() && result.getMovesCount() < StatsLimits.OVERVIEW_ROWS) {
      result
          .addMovesBuilder()
          .setQueue(row.queue().name().name())
          .setMoved(reading.getMove().getMoved())
          .setToMove(reading.getMove().getToMove());
    }
  }

  private static void keep(NavigableSet<QueueRow> best, QueueRow row, int most) {
    if (best.size() < most
        || Objects.requireNonNull(best.comparator()).compare(row, best.last()) < 0) {
      best.add(row);
    }
    if (best.size() > most) {
      best.pollLast();
    }
  }

  /** Who has just made his first queue expects to see it. */
  private void fillWithIdle() {
    if (busiest.size() < StatsLimits.BUSIEST_QUEUES) {
      viewer
          .definitions()
          .mirror()
          .list(viewer.caller().account(), "", "", StatsLimits.PAGE_ROWS)
          .stream()
          .filter(viewer::sees)
          .map(viewer.table()::row)
          .filter(row -> row.severity() == Severity.WELL)
          .limit(StatsLimits.BUSIEST_QUEUES)
          .forEach(row -> keep(busiest, row, StatsLimits.BUSIEST_QUEUES));
    }
  }

  /** The past of the whole account is for those who may see every queue that has a share in it. */
  RecallQuestion question() {
    RecallQuestion.Builder question =
        RecallQuestion.newBuilder()
            .setVisibleOnly(true)
            .setAccount(seesAll ? viewer.caller().account() : "");
    busiest.forEach(row -> question.addQueues(row.queue().queue().number()));
    care.forEach(row -> question.addQueues(row.queue().queue().number()));
    // Which queues have a share in the day is not known, so it is for those who may see any queue.
    if (ofDay && viewer.authorizer().allows(viewer.caller(), "sqs:GetQueueAttributes")) {
      question.setDayEndMillis(result.getReadMillis());
    }
    return question.build();
  }

  GetOverviewResult with(List<Recollection> past) {
    care.forEach(row -> result.addCare(figures(row, past)));
    busiest.forEach(row -> result.addBusiest(figures(row, past)));
    result.setSeries(
        ofDay
            ? HistoryMerger.day(past, result.getReadMillis())
            : HistoryMerger.series(
                past.stream().map(Recollection::getAccount).toList(),
                StatsLimits.OVERVIEW_POINTS,
                result.getReadMillis()));
    return judged(result);
  }

  private QueueFigures figures(QueueRow row, List<Recollection> past) {
    Series series =
        HistoryMerger.ofQueue(
            past, row.queue().queue(), StatsLimits.LINE_POINTS, result.getReadMillis());
    QueueFigures.Builder figures = viewer.figures(row).addAllLastHour(series.getVisibleList());
    String account = row.queue().name().account();
    if (!account.equals(viewer.caller().account())) {
      figures
          .setAccount(account)
          .setAccountName(DeclaredAccount.of(viewer.definitions().mirror(), account).name());
    }
    return figures.build();
  }

  /** Adds the worst severity, and one sentence about what is most urgent. */
  static GetOverviewResult judged(GetOverviewResult.Builder result) {
    result.setSeverityValue(
        IntStream.concat(
                result.getConditionsList().stream().mapToInt(Condition::getSeverityValue),
                result.getCareList().stream().mapToInt(QueueFigures::getSeverityValue))
            .max()
            .orElse(0));
    Optional<CareReason> reason =
        result.getCareList().stream()
            .limit(1)
            .flatMap(queue -> queue.getReasonsList().stream())
            .findFirst();
    if (result.getConditionsCount() > 0
        && reason
            .filter(it -> Urgency.of(it.getAlert()) < Urgency.of(result.getConditions(0)))
            .isEmpty()) {
      Condition first = result.getConditions(0);
      result.setCause(first.getName()).setSentence(first.getSentence());
    } else if (reason.isPresent()) {
      result.setCause(reason.get().getAlert()).setSentence(Problems.headline(result.getCare(0)));
    } else if (result.getIncomplete()) {
      result.setSeverity(Severity.LOOK).setSentence("Metrics are missing for some queues.");
    } else {
      result.setSentence(
          result.getTotals().getNodes() > 0
              ? "The cluster and all queues are healthy."
              : "Your queues are healthy.");
    }
    return result.build();
  }
}
