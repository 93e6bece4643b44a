package io.tern.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.state.QueueId;
import io.tern.state.TopicId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NewcomersTest {
  private static final TopicId HANGING = new TopicId(1);
  private static final TopicId HEALTHY = new TopicId(2);
  private static final QueueId NEW_LANE = new QueueId(100);

  private final Newcomers newcomers = new Newcomers(4);

  @Test
  void theWavesOfOneTopicLeaveRoomForAnother() {
    assertThat(trialsOfWaves()).isEqualTo(2);

    newcomers.arrived(HEALTHY, NEW_LANE);
    assertThat(newcomers.admits(HEALTHY, NEW_LANE, true, 1)).isTrue();
  }

  @Test
  void aLaterWaveDoesNotDisplaceTheNewcomerOfAnotherTopic() {
    assertThat(trialsOfWaves()).isEqualTo(2);

    newcomers.arrived(HEALTHY, NEW_LANE);
    newcomers.arrived(HANGING, new QueueId(50));
    assertThat(newcomers.admits(HEALTHY, NEW_LANE, true, 1)).isTrue();
  }

  @Test
  void anEndedTrialMakesRoomForTheNext() {
    assertThat(trialsOfWaves()).isEqualTo(2);

    newcomers.release(HANGING, 1);
    assertThat(trialsOfWaves()).isEqualTo(1);
  }

  /** Each lane of the hanging topic asks before the next one arrives. */
  private long trialsOfWaves() {
    return IntStream.rangeClosed(1, 6)
        .mapToObj(QueueId::new)
        .filter(lane -> {
          newcomers.arrived(HANGING, lane);
          return newcomers.admits(HANGING, lane, true, 1);
        })
        .count();
  }
}
