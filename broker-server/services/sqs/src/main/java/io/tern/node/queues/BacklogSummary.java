package io.tern.node.queues;

import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.limits.BacklogLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/**
 * Reduces a partition's backlogs to a report: the accounts' totals, and what could be throttled.
 */
final class BacklogSummary {
  private final Headroom headroom;
  private final ToLongFunction<String> maxBytesOfAccount;
  private final Map<String, Backlog> accounts = new HashMap<>();
  private final List<Ranking> rankings = new ArrayList<>();

  /** The backlogs with the greatest weights above zero. */
  private record Ranking(ToLongFunction<Backlog> weight, PriorityQueue<Backlog> kept) {
    void offer(Backlog backlog) {
      if (weight.applyAsLong(backlog) > 0) {
        kept.add(backlog);
      }
      if (kept.size() > BacklogLimits.REPORTED_BACKLOGS) {
        kept.remove();
      }
    }
  }

  BacklogSummary(Headroom headroom, ToLongFunction<String> maxBytesOfAccount) {
    this.maxBytesOfAccount = maxBytesOfAccount;
    this.headroom = headroom;
    if (headroom.hasDiskBytes()) {
      rank(each -> each.getDiskBytes() - BacklogLimits.SMALL_BACKLOG_BYTES);
    }
    if (headroom.hasMemoryBytes()) {
      rank(each -> each.getMemoryBytes() - BacklogLimits.SMALL_BACKLOG_BYTES);
    }
    rank(each -> each.getDeadLetterQueue() != 0 ? 1 : 0);
    rank(MaximumSize::permille);
    // The topics of other accounts know a queue only by its ID.
    rank(each -> total(each.getAccount()).getMaxBytes() > 0 ? each.getMessageBytes() : 0);
  }

  private void rank(ToLongFunction<Backlog> weight) {
    rankings.add(new Ranking(weight, new PriorityQueue<>(Comparator.comparingLong(weight))));
  }

  void add(Backlog backlog) {
    rankings.forEach(ranking -> ranking.offer(backlog));
    accounts.put(backlog.getAccount(), sum(total(backlog.getAccount()), backlog));
  }

  private Backlog total(String account) {
    return accounts.computeIfAbsent(
        account,
        _ ->
            Backlog.newBuilder()
                .setAccount(account)
                .setMaxBytes(maxBytesOfAccount.applyAsLong(account))
                .build());
  }

  static Backlog sum(Backlog one, Backlog other) {
    return one.toBuilder()
        .setDiskBytes(one.getDiskBytes() + other.getDiskBytes())
        .setMemoryBytes(one.getMemoryBytes() + other.getMemoryBytes())
        .setMessages(one.getMessages() + other.getMessages())
        .setMessageBytes(one.getMessageBytes() + other.getMessageBytes())
        .build();
  }

  BacklogReport report() {
    return BacklogReport.newBuilder()
        .setHeadroom(headroom)
        .addAllAccounts(accounts.values())
        .addAllBacklogs(rankings.stream().flatMap(each -> each.kept().stream()).distinct().toList())
        .build();
  }
}
