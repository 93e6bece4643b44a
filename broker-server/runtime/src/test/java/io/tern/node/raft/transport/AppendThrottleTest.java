package io.tern.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.raft.workarounds.WakeSignal;
import io.tern.state.limits.ClusterLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

/** Which follower gets its entries at once, and when idle ones get a heartbeat. */
class AppendThrottleTest {
  private static final long MILLI = 1_000_000;
  private static final long GATHER = ClusterLimits.SPARE_FOLLOWER_MILLIS;

  private final QuickerFollower quicker = new QuickerFollower();
  private final AppendThrottle first = pace("b");
  private final AppendThrottle second = pace("c");

  @Test
  void entriesGatherForTheSlowerFollowerOnlyAndOnlyForAWhile() {
    assertThat(second.rest(0)).isZero();

    first.acknowledged(1);
    second.acknowledged(1);

    assertThat(first.rest(MILLI)).isZero();
    assertThat(second.rest(MILLI)).isEqualTo(GATHER - 1);
    assertThat(second.letsSleep()).isTrue();
    assertThat(second.rest(GATHER * MILLI)).isZero();
    assertThat(second.letsSleep()).isFalse();
  }

  @Test
  void theSpareFollowerTakesOverWhenTheOtherStalls() {
    first.acknowledged(1);
    assertThat(second.rest(0)).isPositive();

    second.acknowledged(2);

    assertThat(second.letsSleep()).isFalse();
    assertThat(second.rest(0)).isZero();
  }

  /** Nothing but its next heartbeat would wake it. */
  @Test
  void oneThatBecameSpareInItsSleepIsWoken() {
    assertThat(second.rest(0)).isZero();

    first.acknowledged(1);

    assertThat(second.letsSleep()).isFalse();
  }

  @Test
  void nobodyIsSpareAmongFourVoters() {
    first.acknowledged(1);

    second.votersAre(peers("a", "b", "c", "d"));

    assertThat(second.rest(0)).isZero();
  }

  @Test
  void theAnswerOfOneWithoutAVoteSparesNobody() {
    pace("d").acknowledged(1);

    assertThat(List.of(first.rest(0), second.rest(0))).containsOnly(0L);
  }

  @Test
  void commitsAreToldNowAndThenAndNeverAhead() {
    assertThat(first.send(5, MILLI)).isZero();
    assertThat(first.send(9, GATHER * MILLI)).isEqualTo(9);
    assertThat(first.send(3, GATHER * MILLI)).isEqualTo(3);
  }

  @Test
  void aHeartbeatIsDueOnceAfterATickWithoutEntries() {
    HeartbeatTicks ticks = new HeartbeatTicks(250);

    assertThat(ticks.waitMillis(1_100 * MILLI)).isEqualTo(150);
    assertThat(ticks.waitMillis(1_250 * MILLI)).isZero();
    assertThat(ticks.waitMillis(1_251 * MILLI)).isEqualTo(249);
    ticks.entriesSent();
    assertThat(ticks.waitMillis(1_500 * MILLI)).isEqualTo(250);
  }

  @Test
  void aSignalBeforeTheSleepIsKeptOnce() throws InterruptedException {
    WakeSignal signal = new WakeSignal();

    signal.signal();
    signal.signal();

    assertThat(signal.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(signal.await(0, TimeUnit.MINUTES)).isFalse();
  }

  private AppendThrottle pace(String follower) {
    AppendThrottle pace = new AppendThrottle(RaftPeerId.valueOf(follower), quicker, 0);
    pace.votersAre(peers("a", "b", "c"));
    var _ = pace.send(0, 0);
    return pace;
  }

  private static List<RaftPeerId> peers(String... names) {
    return Stream.of(names).map(RaftPeerId::valueOf).toList();
  }
}
