package io.tern.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tern.proto.peer.PeerAnswer;
import io.tern.state.limits.ClusterLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** What goes into one message between nodes, and how often an event loop is woken for it. */
class BundlerTest {
  private final List<Runnable> loop = new ArrayList<>();
  private final List<PeerAnswer> written = new ArrayList<>();
  private final Bundler<PeerAnswer> bundler =
      new Bundler<>(
          loop::add, all -> PeerAnswer.newBuilder().addAllBundle(all).build(), written::add);

  @Test
  void whatGathersGoesAsOneMessageInOrder() {

    write(1, 1, 1);

    assertThat(loop).hasSize(1);
    assertThat(written).hasSize(1);
    assertThat(written.getFirst().getBundleList())
        .extracting(PeerAnswer::getId)
        .containsExactly(0L, 1L, 2L);
  }

  @Test
  void aLargeOneGoesAlone() {

    write(1, 1, ClusterLimits.BUNDLE_BYTES, 1, 1, 1);

    assertThat(written).extracting(PeerAnswer::getBundleCount).containsExactly(2, 0, 3);
  }

  @Test
  void aBurstWakesALoopOnceAtItsEndAndAFaultStopsNobodyElse() {
    Executor gathering = Burst.gathering(loop::add);
    List<Integer> answered = new ArrayList<>();

    Burst.of(() -> {
      for (String caller : List.of("1", "no number", "3")) {
        gathering.execute(() -> answered.add(Integer.valueOf(caller)));
      }
      assertThat(loop).isEmpty();
    });
    loop.forEach(Runnable::run);

    assertThat(loop).hasSize(1);
    assertThat(answered).containsExactly(1, 3);
  }

  private void write(int... sizes) {
    for (int id = 0; id < sizes.length; id++) {
      bundler.add(
          PeerAnswer.newBuilder().setId(id).setNamed(ByteString.copyFrom(new byte[sizes[id]]))
              ::build);
    }
    loop.forEach(Runnable::run);
  }
}
