package io.tern.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.Sample;
import io.tern.proto.console.Condition;
import io.tern.state.limits.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conditions of the overview and the alerts for Prometheus say the same. */
class AlertTest {
  private final String alerts = Files.readString(Path.of("../../deploy/helm/tern/alerts.yaml"));

  AlertTest() throws IOException {}

  @Test
  void namesSeveritiesAndThresholdsAreThoseOfTheAlerts() {
    assertThat(
            Pattern.compile("(?s)- alert: (\\w+).*?severity: (\\w+)")
                .matcher(alerts)
                .results()
                .map(alert ->
                    alert.group(1) + (alert.group(2).equals("critical") ? " BAD" : " LOOK")))
        .hasSameElementsAs(
            Stream.of(Alert.values())
                .map(each -> each.text() + " " + each.about("", "").getSeverity())
                .toList());
    assertThat(alerts)
        .contains(
            "tern_disk_size_bytes{NODES} < " + NodeAlerts.LEAST_FREE_DISK + "\n  for: 5m",
            "tern_index_limit_bytes{NODES} > " + NodeAlerts.MOST_MEMORY + "\n  for: 5m",
            "tern_stream_quota_bytes{NODES} > " + NodeAlerts.MOST_STREAM_QUOTA + "\n  for: 5m",
            "kinesis_iterator_age_ratio{NODES}) > " + NodeAlerts.MOST_ITERATOR_AGE + "\n  for: 5m",
            "kinesis_application_lag_ratio{NODES}) > "
                + NodeAlerts.MOST_APPLICATION_LAG
                + "\n  for: 5m",
            "tern_raft_flush_p99_seconds{NODES}) > "
                + NodeAlerts.SLOW_FLUSH_SECONDS
                + "\n  for: 10m",
            "retention_ratio{NODES}) > " + NodeAlerts.MOST_CONNECTOR_LAG + "\n  for: 1m",
            "behind_seconds{NODES}) > " + NodeAlerts.LOG_ARCHIVE_SECONDS + "\n  for: 5m",
            "tern_raft_term{NODES}[15m])) > " + NodeAlerts.ELECTIONS + "\n",
            "tern_certificate_expiry_seconds{NODES} < " + NodeAlerts.CERTIFICATE_DAYS + " * 86400");
  }

  @ParameterizedTest
  @CsvSource({
    "DISK_FREE, 19, 0, 300, TernDiskFillsUp",
    "DISK_FREE, 19, 0, 295, ''",
    "DISK_FREE, 20, 0, 300, ''",
    "INDEX_BYTES, 81, 0, 300, TernMemoryFillsUp",
    "STREAM_QUOTA_USED, 81, 0, 300, TernStreamQuotaFillsUp",
    "STREAM_QUOTA_USED, 80, 0, 300, ''",
    "TIER_FAILING, 1, 0, 60, TernTierFailing",
    "TIER_FAILING, 1, 0, 55, ''",
    "SEGMENTS_DAMAGED, 1, 0, 600, TernSegmentDamaged",
    "SEGMENTS_DAMAGED, 1, 0, 595, ''",
    "ITERATOR_AGE_RATIO, 0.81, 0, 300, TernStreamReaderBehind",
    "ITERATOR_AGE_RATIO, 0.8, 0, 300, ''",
    "APPLICATION_LAG_RATIO, 0.51, 0, 300, TernApplicationBehind",
    "APPLICATION_LAG_RATIO, 0.5, 0, 300, ''",
    "MAPPING_FAILING, 1, 0, 300, TernMappingFailing",
    "MAPPING_FAILING, 1, 0, 295, ''",
    "LINK_FAILING, 1, 0, 300, TernLinkFailing",
    "LINK_FAILING, 1, 0, 295, ''",
    "CONNECTOR_DISCARDED, 1, 0, 595, TernRecordsDiscarded",
    "CONNECTOR_DISCARDED, 1, 0, 600, ''",
    "CONNECTOR_RETENTION_RATIO, 0.51, 0, 60, TernConnectorBehind",
    "CONNECTOR_RETENTION_RATIO, 0.5, 0, 60, ''",
    "LINK_LOOPING, 1, 0, 0, TernLinkLoop",
    "STREAM_UPDATING, 1, 0, 600, TernStreamStuck",
    "STREAM_UPDATING, 1, 0, 595, ''",
    "FIREHOSE_FAILING, 1, 0, 300, TernFirehoseFailing",
    "FIREHOSE_FAILING, 1, 0, 295, ''",
    "RAFT_FLUSH_P99, 0.6, 0, 600, TernDiskSlow",
    "REPLICAS_DIFFERING, 1, 0, 0, TernReplicasDiffer",
    "CERTIFICATE_EXPIRY, 604799, 0, 0, TernCertificateEnds",
    "MASTER_KEY_USABLE, 0, 0, 600, TernMasterKeyUnusable",
    "MASTER_KEY_USABLE, 0, 0, 595, ''",
    "MASTER_KEY_USABLE, 1, 0, 600, ''",
    "BACKUP_AGE, 101, 0, 600, TernBackupOverdue",
    "BACKUP_AGE, Infinity, 0, 600, TernBackupOverdue",
    "BACKUP_AGE, 101, 0, 595, ''",
    "BACKUP_AGE, 100, 0, 600, ''",
    "LOG_READER_BEHIND, 61, 0, 300, TernLogArchiveBehind",
    "LOG_READER_BEHIND, 60, 0, 300, ''",
    "LOG_READER_GAPS, 1, 0, 0, TernLogArchiveGap",
    "ACCESS_MODE, 1, 0, 0, TernOpen",
    "ACCESS_MODE, 2, 0, 0, ''",
    "DROPPED, 1, 0, 595, TernNotificationsLost",
    "DROPPED, 1, 0, 600, ''",
    "WEBHOOK_REJECTED, 1, 0, 595, TernWebhookRejects",
    "WEBHOOK_REJECTED, 1, 0, 600, ''",
    "NOT_REDRIVEN, 1, 0, 0, TernNotificationsLost",
    "RAFT_TERM, 40, 1, 25, ''",
    "RAFT_TERM, 40, 1, 30, TernLeadersChange"
  })
  void aMeterBringsItsCondition(MeterName meter, double first, int rise, int seconds, String name) {
    NodeAlerts signs = new NodeAlerts("n1", false);
    for (int reading = 0; reading * 5 <= seconds; reading++) {
      MeterName whole =
          Map.of(
                  MeterName.DISK_FREE,
                  MeterName.DISK_SIZE,
                  MeterName.BACKUP_AGE,
                  MeterName.BACKUP_MAX_AGE,
                  MeterName.STREAM_QUOTA_USED,
                  MeterName.STREAM_QUOTA)
              .getOrDefault(meter, MeterName.INDEX_LIMIT);
      signs.read(
          List.of(
              new Sample(meter, Map.of(), first + rise * reading),
              new Sample(whole, Map.of(), 100)),
          reading * 5_000L);
    }
    assertThat(names(signs)).isEqualTo(name);
  }

  @Test
  void refusalsCountWhenTheyLastAndAnOpenNodeOnLoopbackIsWell() {
    NodeAlerts signs = new NodeAlerts("n1", true);
    try (NodeMetrics metrics = new NodeMetrics()) {
      metrics.gauge(MeterName.ACCESS_MODE, () -> 0);
      for (long millis = 0; millis <= 30_000; millis += 5_000) {
        assertThat(names(signs)).isEmpty();
        metrics.requests().done("SendMessage", ErrorCode.SERVICE_UNAVAILABLE, 0);
        signs.read(metrics.samples(NodeAlerts.METERS), millis);
      }
      assertThat(names(signs)).isEqualTo("TernRequestsRefused");
      metrics.requests().done("SendMessage", ErrorCode.INTERNAL_FAILURE, 0);
      signs.read(metrics.samples(NodeAlerts.METERS), 45_000);
      assertThat(names(signs)).isEqualTo("TernFault");
    }
  }

  private static String names(NodeAlerts signs) {
    return signs.conditions().stream().map(Condition::getName).collect(Collectors.joining(" "));
  }
}
