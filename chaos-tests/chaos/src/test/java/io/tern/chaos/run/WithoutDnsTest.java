package io.tern.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.Machine;
import io.tern.chaos.container.NameServer;
import io.tern.chaos.nemesis.Nemeses;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three nodes that know each other by name keep serving while their name server is silent. The
 * property {@code tern.dns.outageSeconds} says for how long at least.
 */
@Tag("alone")
@Tag("faults")
class WithoutDnsTest {
  private static final Duration OUTAGE =
      Duration.ofSeconds(Long.getLong("tern.dns.outageSeconds", 20));
  private static final int HOLD_MILLIS = 3_000;

  /** Long enough for the lookups that a change of leader causes to time out. */
  private static final int CALM_MILLIS = 11_000;

  private static final int OPERATIONS_PER_SECOND = 20;

  private final Machine machine = Machine.probe();

  @Test
  void leadersChangeAndANodeDiesAndAMovedNodeIsFoundAfterwards() {
    assumeTrue(machine.missing().isEmpty(), String.join("; ", machine.missing().values()));
    Duration half = OUTAGE.dividedBy(2);
    Step newLeader = step("partition-minority", HOLD_MILLIS, CALM_MILLIS);
    Step kill = step("silent-name-server", (int) half.toMillis(), 0);
    Step move = step("vanished-machine", HOLD_MILLIS, 0);
    RunPlan plan =
        new RunPlan(
            "without-dns",
            1,
            List.of(newLeader, kill, move),
            List.of("standard", "fifo"),
            OPERATIONS_PER_SECOND);

    ChaosRun.Result result =
        ChaosRun.execute(
            machine,
            ClusterOptions.of(plan.name()).withPartitions(3),
            plan,
            (cluster, faults) -> {
              cluster.nameServer().switchTo(NameServer.Mode.SILENT);
              long end = System.nanoTime() + half.toNanos();
              do {
                faults.pass(newLeader);
              } while (System.nanoTime() < end);
              // The name server answers again at the end of this step.
              faults.pass(kill);
              faults.pass(move);
              return List.of();
            });

    assertThat(result.isGreen()).as(Reports.writePageOnly(result)).isTrue();
  }

  private Step step(String nemesis, int holdMillis, int calmMillis) {
    return new Step(Nemeses.possible(machine, List.of(nemesis)), holdMillis, calmMillis);
  }
}
