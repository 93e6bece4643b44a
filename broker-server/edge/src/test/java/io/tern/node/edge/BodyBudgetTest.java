package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.WallClock;
import io.tern.node.edge.BodyBudget.Upload;
import io.tern.state.limits.ConnectionLimits;
import io.tern.state.limits.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which body gives way when there is no room for all. */
class BodyBudgetTest {
  private static final int LARGE = Limits.REQUEST_BYTES;

  private final StoppedClock clock = new StoppedClock();
  private final BodyBudget budget = new BodyBudget(clock, Limits.REQUEST_BYTES_HELD);
  private final List<String> ended = new ArrayList<>();

  @Test
  void theOneThatStoppedFirstGivesWayToANewOne() {
    List<Upload> stalled = fill();
    clock.pass(ConnectionLimits.CROWDED_STEP_MILLIS);
    assertThat(begin("new").comes(LARGE, LARGE, LARGE)).isTrue();
    assertThat(ended).containsExactly("0");
    assertThat(stalled.getFirst().comes(1, 1, LARGE)).isFalse();
    assertThat(stalled.getFirst().complete()).isFalse();
    assertThat(stalled.get(1).complete()).isTrue();
  }

  @Test
  void thoseThatMakeProgressAreNotDisturbed() {
    fill();
    assertThat(begin("new").comes(LARGE, LARGE, LARGE)).isFalse();
    assertThat(budget.take(LARGE)).isFalse();
    assertThat(ended).isEmpty();
  }

  @Test
  void aWholeBodyIsHeldUntilItsRequestIsAnswered() {
    List<Upload> uploads = fill();
    uploads.forEach(upload -> assertThat(upload.complete()).isTrue());
    clock.pass(Limits.EXCHANGE_MILLIS);
    assertThat(budget.take(LARGE)).isFalse();
    uploads.getFirst().release();
    assertThat(budget.take(LARGE)).isTrue();
    assertThat(ended).isEmpty();
  }

  @Test
  void smallRequestsFindRoomBesideLargeOnes() {
    fill();
    int small = ConnectionLimits.SMALL_REQUEST_BYTES;
    assertThat(begin("small").comes(small, small, small)).isTrue();
    assertThat(budget.take(small)).isTrue();
  }

  @Test
  void aBodyThatComesTooSlowlyIsEnded() {
    Upload slow = begin("slow");
    Upload steady = begin("steady");
    long step = ConnectionLimits.UPLOAD_STEP_MILLIS / 2;
    for (int i = 0; i < 2; i++) {
      clock.pass(step);
      assertThat(slow.comes(1_000, 1_000, 1_000 * (i + 1))).isTrue();
      int much = ConnectionLimits.UPLOAD_STEP_BYTES;
      assertThat(steady.comes(much, much, much * (i + 1))).isTrue();
    }
    budget.endStalled();
    assertThat(ended).containsExactly("slow");
    steady.release();
    assertThat(budget.held()).isZero();
  }

  @Test
  void aStalledBodyGivesUpItsConnectionToo() {
    begin("silent");
    assertThat(budget.endSlowest()).isFalse();
    clock.pass(ConnectionLimits.CROWDED_STEP_MILLIS);
    assertThat(budget.endSlowest()).isTrue();
    assertThat(ended).containsExactly("silent");
  }

  private List<Upload> fill() {
    List<Upload> uploads = new ArrayList<>();
    long room = Limits.REQUEST_BYTES_HELD - ConnectionLimits.SMALL_REQUEST_BYTES_HELD;
    for (int i = 0; i < room / LARGE; i++) {
      Upload upload = begin(String.valueOf(i));
      assertThat(upload.comes(LARGE, LARGE, LARGE)).isTrue();
      uploads.add(upload);
    }
    return uploads;
  }

  private Upload begin(String name) {
    return budget.begin(() -> ended.add(name));
  }

  static final class StoppedClock implements WallClock {
    private long nanos;

    void pass(long millis) {
      nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public long wallMillis() {
      return 0;
    }

    @Override
    public long monotonicNanos() {
      return nanos;
    }
  }
}
