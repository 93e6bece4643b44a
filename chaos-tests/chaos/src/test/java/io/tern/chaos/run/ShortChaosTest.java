package io.tern.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.Security;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.Machine;
import io.tern.chaos.nemesis.Nemeses;
import io.tern.chaos.nemesis.Nemesis;
import io.tern.chaos.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The short suites: every workload, and every fault once, one after the other. The first cluster
 * has authentication, TLS and encryption.
 */
@Tag("alone")
@Tag("faults")
class ShortChaosTest {
  private static final int CLUSTERS = 2;
  private static final int HOLD_MILLIS = 2_000;

  private static final Machine MACHINE = Machine.probe();

  @BeforeAll
  static void everyFaultIsPossible() {
    assumeTrue(MACHINE.missing().isEmpty(), String.join("; ", MACHINE.missing().values()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void everyNemesisOnceAndEveryWorkload(int which) {
    List<Nemesis> mine = new ArrayList<>();
    List<Nemesis> possible = Nemeses.possible(MACHINE);
    for (int i = which; i < possible.size(); i += CLUSTERS) {
      mine.add(possible.get(i));
    }
    staysGreen("each-" + which, which, mine, which == 0 ? Security.ALL : Security.NONE);
  }

  private static void staysGreen(String name, long seed, List<Nemesis> nemeses, Security security) {

    RunPlan plan =
        RunPlan.each(
            name, seed, nemeses, Workloads.names(), RunPlan.OPERATIONS_PER_SECOND, HOLD_MILLIS);
    ChaosRun.Result result =
        ChaosRun.execute(MACHINE, ClusterOptions.of(plan.name()).withSecurity(security), plan);
    String report = Reports.write(result);
    assertThat(result.isGreen()).as(report).isTrue();
  }
}
