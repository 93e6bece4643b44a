package io.tern.node.raft.workarounds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.state.limits.ClusterLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Asks the kernel, from the threads on which Ratis runs its timeouts. */
@EnabledOnOs(OS.LINUX)
class RatisTimersTest {
  private static final long LATE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClusterLimits.LATE_TIMEOUT_MILLIS);

  private final Map<Thread, Long> slacks = new ConcurrentHashMap<>();

  @Test
  void each_thread_for_timeouts_may_wake_late_and_no_other() throws IOException {
    RatisTimers.relax();

    await()
        .untilAsserted(() -> {
          askTimers();
          assertThat(slacks.values())
              .hasSize(TimeoutExecutor.MAXIMUM_POOL_SIZE)
              .containsOnly(LATE_NANOS);
        });
    assertThat(slack()).isLessThan(LATE_NANOS);
  }

  private void askTimers() {
    for (int i = 0; i < TimeoutExecutor.MAXIMUM_POOL_SIZE; i++) {
      TimeoutExecutor.getInstance()
          .onTimeout(
              TimeDuration.valueOf(10, TimeUnit.MILLISECONDS),
              () -> slacks.put(Thread.currentThread(), slack()),
              _ -> slacks.remove(Thread.currentThread()));
    }
  }

  private static long slack() throws IOException {
    return Long.parseLong(Files.readString(RatisTimers.slackOfThisThread()).strip());
  }
}
