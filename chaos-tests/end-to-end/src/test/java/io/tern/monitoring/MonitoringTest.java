package io.tern.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every query of every dashboard has an answer, and every alert fires: by a real event where a test
 * can bring one about, else by the figures that it would leave behind.
 */
@Tag("system")
class MonitoringTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Set<String> BY_FIGURES =
      Set.of(
          "TernFault",
          "TernMessagesExpiring",
          "TernMessagesExpired",
          "TernDeadLetters",
          "TernGroupBlocked",
          "TernPoisonMessage",
          "TernInFlightLimit",
          "TernNoConsumers",
          "TernConsumersBehind",
          "TernMessagesOld",
          "TernDeadLetterQueueMissing",
          "TernRedriveFailed",
          "TernMovesWaiting",
          "TernQueuePaused",
          "TernCertificateEnds",
          "TernMasterKeyUnusable",
          "TernBackupOverdue",
          "TernLogArchiveBehind",
          "TernLogArchiveGap",
          "TernReplicasMissing",
          "TernOptionsDiffer",
          "TernZoneHoldsMajority",
          "TernNoRoomForLostNode",
          "TernDiskFillsUp",
          "TernMemoryFillsUp",
          "TernStreamQuotaFillsUp",
          "TernTierFailing",
          "TernClusterPaused",
          "TernDestinationFailing",
          "TernDestinationThrottled",
          "TernWebhookRejects",
          "TernSchedulesLate",
          "TernMetricsDropped",
          "TernSegmentDamaged",
          "TernNodeStalled",
          "TernReplicaStalled",
          "TernStreamReaderBehind",
          "TernApplicationBehind",
          "TernMappingFailing",
          "TernResourceFailing",
          "TernBacklogThrottled",
          "TernPartitionSaturated",
          "TernRecordsDiscarded",
          "TernConnectorBehind",
          "TernLinkFailing",
          "TernAccountAtLimit",
          "TernLinkLoop",
          "TernStreamStuck",
          "TernFirehoseFailing",
          "TernDiskSlow",
          "TernLeadersChange",
          "TernReplicasDiffer");

  @TempDir Path folder;

  @BeforeAll
  static void needsPrometheus() {
    assumeTrue(Prometheus.isInstalled(), "no Prometheus here: apt-get install prometheus");
  }

  @Test
  @Tag("console")
  void dashboardsShowAClusterAndAlertsTellOfItsTroubles() throws IOException {
    Set<String> fired = new TreeSet<>(BY_FIGURES);
    Files.writeString(folder.resolve("rules.yaml"), MonitoringFiles.impatientRules());
    ClusterSpec spec = ClusterSpec.ofNodes("monitoring", 3).relaxed().deliversToLoopback();
    try (TernCluster cluster = TernCluster.start(spec);
        Prometheus prometheus = Prometheus.start(folder, cluster.nodes(), "rules.yaml");
        Traffic _ = new Traffic(cluster.node(0), "orders")) {
      Set<String> unanswered = new TreeSet<>(MonitoringFiles.queries("orders"));
      await("every query is answered; not " + unanswered.size() + " of them")
          .atMost(PATIENCE)
          .untilAsserted(() -> {
            unanswered.removeIf(query -> prometheus.series(query) > 0);
            assertThat(unanswered).isEmpty();
          });
      await("notifications are lost")
          .atMost(PATIENCE)
          .until(() -> prometheus.firing().contains("TernNotificationsLost"));
      fired.addAll(prometheus.firing());

      await("each partition has had a leader")
          .atMost(PATIENCE)
          .until(() ->
              prometheus.series("sum(tern_leaderships_total) >= max(tern_partitions_defined)") > 0);

      cluster.node(1).kill();
      cluster.node(2).kill();
      await("alerts")
          .atMost(PATIENCE)
          .untilAsserted(() -> {
            fired.addAll(prometheus.firing());
            assertThat(fired).isEqualTo(MonitoringFiles.alerts());
          });
    }
  }

  @Test
  void alertsFireOfFiguresThatNoTestCanBringAbout() throws IOException {
    Files.writeString(folder.resolve("rules.yaml"), MonitoringFiles.rules());
    Path figures = folder.resolve("figures.yaml");
    try (InputStream source = getClass().getResourceAsStream("figures.yaml")) {
      assertThat(source).isNotNull();
      Files.copy(source, figures);
    }
    assertThat(Files.readString(figures)).contains(BY_FIGURES);
    assertThat(Prometheus.testRules(figures)).isEmpty();
  }
}
