package io.tern.node.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.backlog.Backlog;
import io.tern.proto.backlog.BacklogReport;
import io.tern.proto.backlog.Headroom;
import io.tern.state.limits.BacklogLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who is throttled, given the leaders' reports. Sizes are in mebibytes. */
class ThrottlesTest {
  @Test
  void theLargestAccountComesFirstAndInItTheLargestQueues() {
    Backlog[] all = {
      queue(1, "a", 500),
      queue(2, "a", 400),
      queue(3, "a", 20),
      queue(4, "b", 550),
      queue(5, "b", 1)
    };
    assertThat(throttled(report(Headroom.getDefaultInstance(), all))).isEmpty();
    assertThat(throttled(report(disk(500), all))).isEmpty();
    assertThat(throttled(report(disk(440), all))).containsExactly("1 DISK");
    assertThat(throttled(report(disk(300), all))).containsExactly("1 DISK", "2 DISK");
    assertThat(throttled(report(disk(100), all))).containsExactly("1 DISK", "2 DISK", "4 DISK");
    assertThat(throttled(report(disk(0), all))).hasSize(4).doesNotContain("5 DISK");
  }

  @Test
  void anAccountIsAddedUpOverThePartitionsThatAreShort() {
    assertThat(
            throttled(
                report(disk(100), queue(1, "a", 150)),
                report(disk(100), queue(2, "a", 150)),
                report(Headroom.getDefaultInstance(), queue(3, "a", 900))))
        .containsExactly("1 DISK", "2 DISK");
  }

  @Test
  void memoryStopsItsOwnUsersAndTheSourcesOfTheirDeadLetters() {
    assertThat(
            throttled(
                report(
                    Headroom.newBuilder().setMemoryBytes(10 << 20).build(),
                    queue(1, "a", 900),
                    queue(2, "a", 9).toBuilder().setMemoryBytes(40 << 20).build(),
                    queue(3, "a", 0).toBuilder().setDeadLetterQueue(2).build(),
                    queue(4, "a", 0).toBuilder().setDeadLetterQueue(1).build())))
        .containsExactly("2 MEMORY", "3 DEAD_LETTERS");
  }

  @Test
  void queuesBeyondABoundedReportAreJudgedByTheirLeader() {
    Backlog[] all =
        IntStream.rangeClosed(1, 5_000).mapToObj(id -> queue(id, "a", 10)).toArray(Backlog[]::new);
    BacklogReport report = report(disk(5_000), all);
    assertThat(report.getBacklogsCount()).isEqualTo(BacklogLimits.REPORTED_BACKLOGS);
    Throttles throttles = of(report);
    assertThat(all)
        .allMatch(each -> throttles.amongLargest(each, report.getHeadroom()).isPresent());
  }

  @Test
  void aMaximumCountsAllPartitions() {
    BacklogReport half =
        report(
            Headroom.getDefaultInstance(),
            queue(1, "a", 0).toBuilder().setMessages(5).setMaxMessages(10).build(),
            queue(2, "limited", 0).toBuilder().setMessageBytes(50).build());
    assertThat(throttled(half)).isEmpty();
    assertThat(throttled(half, half)).containsExactly("1 QUEUE_MAXIMUM", "queues ACCOUNT_MAXIMUM");
    assertThat(of(half, half).find(2)).isPresent();
  }

  static Throttles of(BacklogReport... reports) {
    return new Throttles(List.of(reports), _ -> true);
  }

  private static List<String> throttled(BacklogReport... reports) {
    return of(reports).all().map(each -> each.name() + " " + each.reason()).sorted().toList();
  }

  private static BacklogReport report(Headroom headroom, Backlog... backlogs) {
    BacklogSummary summary =
        new BacklogSummary(headroom, account -> account.equals("limited") ? 100 : 0);
    List.of(backlogs).forEach(summary::add);
    return summary.report();
  }

  static Headroom disk(long free) {
    return Headroom.newBuilder().setDiskBytes(free << 20).build();
  }

  private static Backlog queue(int id, String account, long size) {
    return Backlog.newBuilder()
        .setId(id)
        .setName(Integer.toString(id))
        .setAccount(account)
        .setDiskBytes(size << 20)
        .build();
  }
}
