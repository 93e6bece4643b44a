package io.tern.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.log.RetentionRule.Need;
import io.tern.node.raft.log.RetentionRule.Segment;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which part of a log is retained for other members, and each limit on it. */
class RetentionRuleTest {
  private static final long MEGABYTE = 1 << 20;
  private static final long PLENTY = 1L << 50;

  /** Entries 1,000 to 100,999, of a megabyte each. */
  private static final List<Segment> LOG =
      LongStream.range(100, 10_100)
          .mapToObj(i -> new Segment(10 * i, 10 * i + 9, 10 * MEGABYTE))
          .toList();

  private static final long UNNEEDED = 99_999;

  @Test
  void aMemberThatIsAwayMayMissHalfThePartitionsSize() {
    RetentionRule rule = new RetentionRule(1_000 * MEGABYTE, PLENTY, PLENTY);
    assertThat(retained(rule, away(490))).isEqualTo(491);
    assertThat(retained(rule, away(510))).isZero();
  }

  @Test
  void aMemberThatIsCatchingUpMayBeAGibibyteBehindOrThePartitionsSize() {
    RetentionRule small = new RetentionRule(MEGABYTE, PLENTY, PLENTY);
    assertThat(retained(small, catchingUp(1_000))).isEqualTo(1_001);
    assertThat(retained(small, catchingUp(1_100))).isZero();
    RetentionRule large = new RetentionRule(5_000 * MEGABYTE, PLENTY, PLENTY);
    assertThat(retained(large, catchingUp(4_900))).isEqualTo(4_901);
    assertThat(retained(large, catchingUp(5_100))).isZero();
  }

  @Test
  void noPartitionIsLargeEnoughToLiftTheLimits() {
    RetentionRule rule = new RetentionRule(PLENTY, PLENTY, PLENTY);
    assertThat(retained(rule, away(2_100))).isZero();
    assertThat(retained(rule, catchingUp(16_400))).isZero();
  }

  @Test
  void diskAndHeapComeFirst() {
    assertThat(retained(new RetentionRule(PLENTY, 0, PLENTY), catchingUp(20))).isZero();
    assertThat(retained(new RetentionRule(PLENTY, PLENTY, 19), catchingUp(20))).isZero();
    List<Segment> shortLog = LOG.subList(9_850, LOG.size());
    RetentionRule tight = new RetentionRule(PLENTY, 300 * MEGABYTE, PLENTY);
    assertThat(tight.purgeUpTo(UNNEEDED, shortLog, List.of(away(190)))).isLessThan(UNNEEDED);
    assertThat(tight.purgeUpTo(UNNEEDED, shortLog, List.of(away(210)))).isEqualTo(UNNEEDED);
  }

  @Test
  void aNeedThatTheLogCannotMeetRetainsNothing() {
    RetentionRule rule = new RetentionRule(PLENTY, PLENTY, PLENTY);
    List<Segment> shortLog = LOG.subList(9_890, LOG.size());
    assertThat(rule.purgeUpTo(UNNEEDED, shortLog, List.of(away(500)))).isEqualTo(UNNEEDED);
  }

  @Test
  void theOldestNeedWithinItsLimitDecides() {
    RetentionRule rule = new RetentionRule(1_000 * MEGABYTE, PLENTY, PLENTY);
    assertThat(retained(rule, away(900), catchingUp(700), away(100), away(-50))).isEqualTo(701);
  }

  private static long retained(RetentionRule rule, Need... needs) {
    return UNNEEDED - rule.purgeUpTo(UNNEEDED, LOG, List.of(needs));
  }

  private static Need away(long entriesBehind) {
    return new Need(UNNEEDED - entriesBehind, false);
  }

  private static Need catchingUp(long entriesBehind) {
    return new Need(UNNEEDED - entriesBehind, true);
  }
}
