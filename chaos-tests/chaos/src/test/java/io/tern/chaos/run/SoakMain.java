package io.tern.chaos.run;

import io.tern.chaos.Security;
import io.tern.chaos.container.Capability;
import io.tern.chaos.container.ClusterOptions;
import io.tern.chaos.container.Machine;
import io.tern.chaos.nemesis.Nemeses;
import io.tern.chaos.nemesis.Nemesis;
import io.tern.chaos.report.Trend;
import io.tern.chaos.workload.Workloads;
import io.tern.setup.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What {@code make soak} calls. The system properties are {@code chaos.minutes}, {@code
 * chaos.seed}, {@code chaos.rate}, {@code chaos.heap}, and the lists {@code chaos.workloads} and
 * {@code chaos.nemeses}. Ends with 1 when the run was red.
 */
public final class SoakMain {
  private static final int CALLS_PER_SECOND = 133;
  private static final int FAULT_MILLIS = 8_000;

  /** Streams retain their records for the whole run. */
  private static final long DISK_BYTES = 4L << 30;

  /** These follow the gray failures. No fault of either list restarts a spared node. */
  private static final List<String> CLEAN_FAULTS =
      List.of(
          "kill-leader", "stop", "pause", "partition-one", "partition-one-way", "partition-bridge");

  private SoakMain() {}

  public static void main(String[] unused) throws IOException {
    Machine machine = Machine.probe();
    List<Nemesis> faults =
        Stream.concat(
                Nemeses.gray().stream(),
                Nemeses.all().stream().filter(each -> CLEAN_FAULTS.contains(each.name())))
            .filter(each -> ChaosMain.chosen("chaos.nemeses", each.name()))
            .toList();
    List<String> workloads =
        Workloads.namesForSoak().stream()
            .filter(name -> ChaosMain.chosen("chaos.workloads", name))
            .toList();
    if (faults.isEmpty() || workloads.isEmpty()) {
      System.out.println("chaos.nemeses or chaos.workloads names nothing that the soak has.");
      System.exit(2);
    }
    if (!machine.has(Capability.DOCKER) || !Nemeses.needs(faults).stream().allMatch(machine::has)) {
      System.out.println("This machine cannot run the soak: " + machine.missing());
      System.exit(2);
    }
    long seed = Long.getLong("chaos.seed", 1);
    int rounds = (int) Math.ceilDiv(Long.getLong("chaos.minutes", 90), Soak.ROUND.toMinutes());
    RunPlan plan =
        RunPlan.each(
            "soak-" + seed,
            seed,
            IntStream.range(0, rounds * Soak.FAULTS_IN_A_ROUND)
                .mapToObj(step -> faults.get(step % faults.size()))
                .toList(),
            workloads,
            Integer.getInteger("chaos.rate", CALLS_PER_SECOND),
            FAULT_MILLIS);
    ClusterOptions options =
        ClusterOptions.of(plan.name())
            .withPartitions(0)
            .withDiskBytes(DISK_BYTES)
            .withSecurity(Security.ALL)
            .withJvmFlag("-Xmx" + System.getProperty("chaos.heap", "512m"))
            .withJvmFlag("-XX:TieredStopAtLevel=4");
    Soak soak = new Soak(plan, Files.createTempDirectory(Checkout.tests("target"), "soak-"));
    ChaosRun.Result result = ChaosRun.execute(machine, options, plan, soak);
    List<Trend> trends = soak.trends(result.history());
    trends.forEach(trend -> System.out.println("  " + trend.summary()));
    System.out.println("  " + result.history().operations().size() + " operations");
    System.out.println(Reports.writePageOnly(result, trends));
    System.exit(result.isGreen() ? 0 : 1);
  }
}
