package io.tern.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.accounts.AccountMetric;
import io.tern.node.applications.LagMetric;
import io.tern.node.firehose.FirehoseMeters;
import io.tern.node.links.LinkMetric;
import io.tern.node.mappings.MappingMetric;
import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.MetricName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.metrics.Sample;
import io.tern.node.series.MetricWriter;
import io.tern.node.service.AlertRule;
import io.tern.node.streams.StreamMetric;
import io.tern.node.timers.TimerMeters;
import io.tern.node.webhooks.WebhookMetric;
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

  private final List<AlertRule> ofServices =
      Stream.of(
              StreamMetric.ALERTS,
              LagMetric.ALERTS,
              FirehoseMeters.ALERTS,
              MappingMetric.ALERTS,
              WebhookMetric.ALERTS,
              TimerMeters.ALERTS,
              MetricWriter.ALERTS,
              LinkMetric.ALERTS,
              AccountMetric.ALERTS)
          .flatMap(List::stream)
          .toList();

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
            Stream.concat(
                    Stream.of(Alert.values())
                        .map(each -> each.text() + " " + each.about("", "").getSeverity()),
                    Stream.concat(
                            Stream.concat(Alert.RULES.stream(), ofServices.stream())
                                .map(AlertRule::name),
                            ofQueues())
                        .map(name -> name + " LOOK"))
                .toList());
    assertThat(alerts)
        .contains(
            "tern_disk_size_bytes{NODES} < " + NodeAlerts.LEAST_FREE_DISK + "\n  for: 5m",
            "tern_index_limit_bytes{NODES} > " + NodeAlerts.MOST_MEMORY + "\n  for: 5m",
            "tern_stream_quota_bytes{NODES} > " + NodeAlerts.MOST_STREAM_QUOTA + "\n  for: 5m",
            "kinesis_iterator_age_ratio{NODES}) > 0.8\n  for: 5m",
            "kinesis_application_lag_ratio{NODES}) > 0.5\n  for: 5m",
            "tern_raft_flush_p99_seconds{NODES}) > "
                + NodeAlerts.SLOW_FLUSH_SECONDS
                + "\n  for: 10m",
            "retention_ratio{NODES}) > 0.5\n  for: 1m",
            "behind_seconds{NODES}) > " + NodeAlerts.LOG_ARCHIVE_SECONDS + "\n  for: 5m",
            "tern_raft_term{NODES}[15m])) > " + NodeAlerts.ELECTIONS + "\n",
            "tern_certificate_expiry_seconds{NODES} < " + NodeAlerts.CERTIFICATE_DAYS + " * 86400");
  }

  @Test
  void prometheusListsTheAlertsInTheOrderOfTheOverview() {
    assertThat(Pattern.compile("- alert: (\\w+)").matcher(alerts).results().map(it -> it.group(1)))
        .startsWith(Urgency.ALERTS.toArray(String[]::new));
    assertThat(ofQueues())
        .allSatisfy(name ->
            assertThat(alerts)
                .containsPattern(
                    "- alert: " + name + "\n.*tern_queue_condition.*\"" + name + "\""));
  }

  private static Stream<String> ofQueues() {
    return QueueHealthRule.ALL.stream().map(QueueHealthRule::alert).filter(name -> !name.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "DISK_FREE, 19, 0, 300, TernDiskFillsUp",
    "DISK_FREE, 19, 0, 295, ''",
    "DISK_FREE, 20, 0, 300, ''",
    "INDEX_BYTES, 81, 0, 300, TernMemoryFillsUp",
    "STREAM_QUOTA_USED, 81, 0, 300, TernStreamQuotaFillsUp",
    "STREAM_QUOTA_USED, 80, 0, 300, ''",
    "tern_tier_failing, 1, 0, 60, TernTierFailing",
    "tern_tier_failing, 1, 0, 55, ''",
    "SEGMENTS_DAMAGED, 1, 0, 600, TernSegmentDamaged",
    "STALLED, 1, 0, 60, TernNodeStalled",
    "REPLICAS_STALLED, 1, 0, 0, TernReplicaStalled",
    "SEGMENTS_DAMAGED, 1, 0, 595, ''",
    "kinesis_iterator_age_ratio, 0.81, 0, 300, TernStreamReaderBehind",
    "kinesis_iterator_age_ratio, 0.8, 0, 300, ''",
    "kinesis_application_lag_ratio, 0.51, 0, 300, TernApplicationBehind",
    "kinesis_application_lag_ratio, 0.5, 0, 300, ''",
    "lambda_mapping_failing, 1, 0, 300, TernMappingFailing",
    "lambda_mapping_failing, 1, 0, 295, ''",
    "tern_link_failing, 1, 0, 300, TernLinkFailing",
    "tern_link_failing, 1, 0, 295, ''",
    "CONNECTOR_DISCARDED, 1, 0, 595, TernRecordsDiscarded",
    "CONNECTOR_DISCARDED, 1, 0, 600, ''",
    "CONNECTOR_RETENTION_RATIO, 0.51, 0, 60, TernConnectorBehind",
    "CONNECTOR_RETENTION_RATIO, 0.5, 0, 60, ''",
    "tern_account_limit_ratio, 1, 0, 0, TernAccountAtLimit",
    "tern_account_limit_ratio, 0.9, 0, 600, ''",
    "tern_link_looping, 1, 0, 0, TernLinkLoop",
    "kinesis_stream_updating, 1, 0, 600, TernStreamStuck",
    "kinesis_stream_updating, 1, 0, 595, ''",
    "firehose_failing, 1, 0, 300, TernFirehoseFailing",
    "firehose_failing, 1, 0, 295, ''",
    "BACKLOG_THROTTLED, 1, 0, 0, TernBacklogThrottled",
    "PARTITION_BUSY, 0.71, 0, 300, TernPartitionSaturated",
    "PARTITION_BUSY, 0.71, 0, 295, ''",
    "PARTITION_BUSY, 0.7, 0, 300, ''",
    "CLUSTER_PAUSED, 1, 0, 0, TernClusterPaused",
    "RESOURCE_FAILING, 1, 0, 0, TernResourceFailing",
    "RAFT_FLUSH_P99, 0.6, 0, 600, TernDiskSlow",
    "REPLICAS_DIFFERING, 1, 0, 0, TernReplicasDiffer",
    "CERTIFICATE_EXPIRY, 604799, 0, 0, TernCertificateEnds",
    "MASTER_KEY_USABLE, 0, 0, 0, TernMasterKeyUnusable",
    "MASTER_KEY_USABLE, 1, 0, 600, ''",
    "BACKUP_AGE, 101, 0, 600, TernBackupOverdue",
    "BACKUP_AGE, Infinity, 0, 600, TernBackupOverdue",
    "BACKUP_AGE, 101, 0, 595, ''",
    "BACKUP_AGE, 100, 0, 600, ''",
    "LOG_READER_BEHIND, 61, 0, 300, TernLogArchiveBehind",
    "LOG_READER_BEHIND, 60, 0, 300, ''",
    "LOG_READER_GAPS, 1, 0, 0, TernLogArchiveGap",
    "MAJORITY_ZONES, 1, 0, 600, TernZoneHoldsMajority",
    "NODES_IRREPLACEABLE, 1, 0, 600, TernNoRoomForLostNode",
    "NODES_IRREPLACEABLE, 1, 0, 595, ''",
    "ACCESS_MODE, 1, 0, 0, TernOpen",
    "ACCESS_MODE, 2, 0, 0, ''",
    "DESTINATION_FAILING, 1, 0, 60, TernDestinationFailing",
    "DESTINATION_FAILING, 1, 0, 55, ''",
    "DESTINATION_THROTTLED, 1, 0, 60, TernDestinationThrottled",
    "DROPPED, 1, 0, 595, TernNotificationsLost",
    "DROPPED, 1, 0, 600, ''",
    "tern_webhook_rejected, 1, 0, 595, TernWebhookRejects",
    "tern_webhook_rejected, 1, 0, 600, ''",
    "NOT_REDRIVEN, 1, 0, 0, TernNotificationsLost",
    "RAFT_TERM, 40, 1, 25, ''",
    "RAFT_TERM, 40, 1, 30, TernLeadersChange"
  })
  void aMeterBringsItsCondition(String metric, double first, int rise, int seconds, String name) {
    NodeAlerts signs = new NodeAlerts("n1", false);
    MetricName meter =
        signs.watch(ofServices, List.of()).stream()
            .filter(each -> each.text().equals(metric) || each.toString().equals(metric))
            .findAny()
            .orElseThrow();
    for (int reading = 0; reading * 5 <= seconds; reading++) {
      MeterName whole =
          Map.<MetricName, MeterName>of(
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
        signs.read(metrics.samples(signs.watch(List.of(), List.of())), millis);
      }
      assertThat(names(signs)).isEqualTo("TernRequestsRefused");
      metrics.requests().done("SendMessage", ErrorCode.INTERNAL_FAILURE, 0);
      signs.read(metrics.samples(signs.watch(List.of(), List.of())), 45_000);
      assertThat(names(signs)).isEqualTo("TernFault");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "70, Opted-out phone numbers take 70",
    "30, 'The partitions'' queues, messages and streams take 60'"
  })
  void fullMemoryIsReportedAtOnceWithItsLargestUser(int optOuts, String user) {
    NodeAlerts signs = new NodeAlerts("n1", true);
    var _ = signs.watch(List.of(), List.of());
    signs.read(
        List.of(
            new Sample(MeterName.INDEX_BYTES, Map.of(), 100),
            new Sample(MeterName.INDEX_LIMIT, Map.of(), 100),
            new Sample(MeterName.DEFINITION_BYTES, Map.of("kind", "queues"), 10),
            new Sample(MeterName.DEFINITION_BYTES, Map.of("kind", "opt_outs"), optOuts)),
        0);

    assertThat(signs.conditions().getFirst().getSentence())
        .isEqualTo("The memory of n1 is 100 % full. " + user + " % of what is used.");
  }

  @Test
  void labelsAreFilledInAsText() {
    NodeAlerts signs = new NodeAlerts("n1", true);
    var _ = signs.watch(List.of(), List.of());
    signs.read(
        List.of(
            new Sample(
                MeterName.CONNECTOR_DISCARDED,
                Map.of("kind", "delivery_stream", "connector", "$1{kind}"),
                1)),
        0);
    assertThat(signs.conditions())
        .extracting(Condition::getAbout)
        .containsExactly("delivery stream $1{kind}");
  }

  private static String names(NodeAlerts signs) {
    return signs.conditions().stream().map(Condition::getName).collect(Collectors.joining(" "));
  }
}
