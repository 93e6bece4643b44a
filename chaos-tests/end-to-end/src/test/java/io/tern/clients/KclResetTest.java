package io.tern.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tern.chaos.Concurrently;
import io.tern.commandline.Outcome;
import io.tern.conformance.PrintedCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.kinesis.KinesisClient;

/** Real KCL workers resume exactly where {@code tern stream reset} has put them. */
@Tag("streams")
class KclResetTest {

  /** By the version of KCL that runs them. */
  private static final Map<String, String> NAMES =
      Map.of("kcl2", "shop-kcl2-polling", "kcl3", "shop-kcl3-fan-out");

  private final PrintedCommands page = PrintedCommands.of("docs/streams/kinesis-applications.md");
  private final List<RewoundApplication> applications = new ArrayList<>();
  private final List<Process> workers = new ArrayList<>();
  private final ApplicationCluster cluster;
  private final KinesisClient kinesis;

  KclResetTest() throws Exception {
    ApplicationCluster.buildPrograms();
    cluster =
        new ApplicationCluster(
            page.block("## Permissions", "json", 1), page.block("## Permissions", "json", 2));
    kinesis = SdkSettings.kinesis(cluster.endpoint());
  }

  @AfterEach
  void stop() {
    workers.forEach(ApplicationCluster::kill);
    kinesis.close();
    cluster.close();
  }

  @Test
  void kclResumesFromAnEarlierTimeAcrossASplitAndAMerge() throws IOException {
    for (String name : NAMES.values()) {
      applications.add(new RewoundApplication(name, cluster, kinesis));
    }
    startWorkers("first");
    awaitCaughtUp(0, "first");
    Concurrently.forEach(
        applications,
        each ->
            assertThat(each.reset(1, "--failover-time=20s").err()).contains("Worker first holds"));

    // Back into the first shards, whose leases are gone.
    workers.forEach(ApplicationCluster::kill);
    applications.forEach(RewoundApplication::deleteFinishedLeases);
    reset(1, "--failover-time=5s");
    startWorkers("second");
    awaitCaughtUp(1, "second");

    // Back into one parent of the merge, while the workers run.
    applications.forEach(RewoundApplication::deleteFinishedLeases);
    reset(2, "--force");
    awaitCaughtUp(2, "second");
  }

  private void startWorkers(String worker) throws IOException {
    for (Map.Entry<String, String> each : NAMES.entrySet()) {
      String kcl = each.getKey();
      String main = kcl.replace("kcl", "Kcl") + "Worker";
      List<String> command =
          List.of(main, cluster.endpoint().toString(), worker, each.getValue(), each.getValue());
      workers.add(cluster.start(kcl + "-" + worker, ApplicationCluster.CONSUMER, kcl, command));
    }
  }

  private void reset(int phase, String option) {
    for (Outcome outcome : Concurrently.map(applications, each -> each.reset(phase, option))) {
      System.out.println(outcome.out());
      assertThat(outcome.exit()).as(outcome.err()).isZero();
    }
  }

  private void awaitCaughtUp(int phase, String worker) {
    await("the records from phase " + phase + " on; the logs are in " + cluster.folder)
        .atMost(KinesisApplicationsTest.WITHIN)
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> applications.forEach(each -> each.assertCaughtUpFrom(phase, worker)));
  }
}
