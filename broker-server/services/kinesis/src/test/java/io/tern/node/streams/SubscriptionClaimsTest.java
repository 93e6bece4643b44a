package io.tern.node.streams;

import static io.tern.proto.fanout.Claim.Step.BEGIN;
import static io.tern.proto.fanout.Claim.Step.END;
import static io.tern.proto.fanout.Claim.Step.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.config.WallClock;
import io.tern.proto.fanout.Claim;
import io.tern.proto.streams.ConsumerPosition;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which of two subscriptions of one consumer to one shard goes on. */
class SubscriptionClaimsTest implements WallClock {
  private final SubscriptionClaims claims = new SubscriptionClaims(this, () -> Set.of("c:1"));
  private long nowMillis;

  @Override
  public long wallMillis() {
    return nowMillis;
  }

  @Override
  public long monotonicNanos() {
    return TimeUnit.MILLISECONDS.toNanos(nowMillis);
  }

  @Test
  void aSubscriptionCanBeTakenOverAfterFiveSeconds() {
    assertThat(decide(BEGIN, 1, 0)).isTrue();
    nowMillis = 4_999;
    assertThat(decide(BEGIN, 1, 4_999)).as("a call that was repeated").isTrue();
    assertThat(decide(BEGIN, 2, 0)).isFalse();
    nowMillis = 5_000;
    assertThat(decide(BEGIN, 3, 0)).isTrue();
    assertThat(decide(RENEW, 1, 5_000)).isFalse();
    assertThat(decide(END, 1, 5_000)).isFalse();
    assertThat(decide(BEGIN, 4, 0)).as("the old one's end frees nothing").isFalse();
  }

  @Test
  void theEndFreesThePlaceAtOnce() {
    assertThat(decide(BEGIN, 1, 0)).isTrue();
    assertThat(decide(END, 1, 0)).isTrue();
    assertThat(decide(BEGIN, 2, 0)).isTrue();
  }

  @Test
  void aNewLeaderKeepsTheLaterOfTwo() {
    assertThat(decide(RENEW, 1, 60_000)).isTrue();
    assertThat(decide(RENEW, 2, 1_000)).isTrue();
    assertThat(decide(RENEW, 1, 60_000)).isFalse();
  }

  @Test
  void claimsAreBoundedAndExpire() {
    for (int shard = 1; shard <= FanOutLimits.CLAIMS; shard++) {
      var _ = claims.decide(Claim.newBuilder().setShard(shard).build());
    }
    assertThatThrownBy(() -> decide(BEGIN, 1, 0)).hasMessageContaining("too many subscriptions");
    nowMillis = FanOutLimits.CLAIM_MILLIS + 1;
    assertThat(decide(BEGIN, 1, 0)).isTrue();
  }

  @Test
  void aPositionOutlastsItsSubscriptionAndIgnoresOneThatHasLost() {
    Claim.Builder claim = Claim.newBuilder().setStream(7).setConsumer("c:1");
    assertThat(claims.decide(claim.setId(1).setStep(RENEW).setNextNumber(5).build())).isTrue();
    assertThat(claims.decide(claim.setId(2).setStep(END).setNextNumber(99).build())).isFalse();
    assertThat(claims.decide(claim.setId(1).setStep(END).setNextNumber(8).build())).isTrue();
    assertThat(claims.decide(claim.setId(3).setStep(BEGIN).clearNextNumber().build())).isTrue();

    assertThat(claims.positions(Set.of(7L)))
        .extracting(ConsumerPosition::getNextNumber)
        .containsExactly(8L);
    assertThat(claims.positions(Set.of(6L))).isEmpty();
  }

  @Test
  void positionsOfDeregisteredConsumersDoNotPileUp() {
    Claim.Builder claim = Claim.newBuilder().setStream(7).setStep(END).setNextNumber(5);
    for (int registration = 1; registration <= 1_000; registration++) {
      assertThat(claims.decide(claim.setConsumer("c:" + registration).build())).isTrue();
    }

    assertThat(claims.positions(Set.of(7L)))
        .extracting(ConsumerPosition::getConsumer)
        .contains("c:1")
        .hasSizeLessThan(5);
  }

  private boolean decide(Claim.Step step, long id, long ageMillis) {
    return claims.decide(
        Claim.newBuilder().setStep(step).setId(id).setAgeMillis(ageMillis).build());
  }
}
