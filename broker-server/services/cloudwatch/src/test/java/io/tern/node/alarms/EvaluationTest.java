package io.tern.node.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.proto.cloudwatch.MetricAlarm;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules for missing data, and the reasons. Points are oldest first: X breaches, 0 does not, and
 * - is missing.
 */
class EvaluationTest {
  private static final long END = Instant.parse("2026-12-28T00:06:00Z").getEpochSecond();

  @ParameterizedTest
  @CsvSource({
    "0----, 3, OK OK OK OK",
    "-----, 3, INSUFFICIENT_DATA kept ALARM OK",
    "--X--, 3, ALARM kept ALARM OK",
    "0-X-X, 2, ALARM ALARM ALARM ALARM",
    "0-X--, 2, OK OK ALARM OK",
    "----X, 3, INSUFFICIENT_DATA kept ALARM OK",
    "XX0XX, 3, OK OK OK OK",
    "00XXX, 3, ALARM ALARM ALARM ALARM"
  })
  void eachTreatmentOfMissingDataGivesItsState(String points, int needed, String states) {
    assertThat(Stream.of("missing", "ignore", "breaching", "notBreaching"))
        .map(treatment ->
            of(points, settings(3).setDatapointsToAlarm(needed).setTreatMissingData(treatment))
                .state("kept"))
        .containsExactly(states.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "60, 3, ALARM",
    "300, 3, ALARM",
    "600, 2, ALARM",
    "600, 3, INSUFFICIENT_DATA",
    "86400, 2, INSUFFICIENT_DATA"
  })
  void itLooksBackTenMinutesAtMost(int period, long periodsAgo, String state) {
    assertThat(
            new Evaluation(
                    settings(1).build(),
                    period,
                    END,
                    List.of(new Evaluation.Point(END - periodsAgo * period, 22)))
                .state("OK"))
        .isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({
    "000, 1, 1, true",
    "---, 1, 3, true",
    "---, 1, 5, true",
    "---, 1, 6, false",
    "000, 1, 4, false",
    "0-0-0, 1, 4, true",
    "000, 2, 1, false",
    "X00, 2, 1, true",
    "00X, 2, 1, false"
  })
  void droppedDataMattersIfItCouldHaveRaisedTheAlarm(
      String points, int needed, long minutesAgo, boolean matters) {
    assertThat(
            of(points, settings(3).setDatapointsToAlarm(needed))
                .dependsOn(Set.of(END - 60 * minutesAgo)))
        .isEqualTo(matters);
  }

  @Test
  void reasonsReadAsOnAws() {
    assertThat(of("X", settings(1)).reason("ALARM"))
        .isEqualTo(
            "Threshold Crossed: 1 datapoint [21.5 (28/12/26 00:05:00)] was greater than the threshold (21.0).");
    assertThat(of("", settings(2).setTreatMissingData("breaching")).reason("ALARM"))
        .isEqualTo(
            "Threshold Crossed: no datapoints were received for 2 periods and 2 missing datapoints were treated as [Breaching].");
    assertThat(of("XX000", settings(5).setDatapointsToAlarm(3)).reason("OK"))
        .startsWith("Threshold Crossed: 3 out of the last 5 datapoints [")
        .endsWith(
            "were not greater than the threshold (21.0) (minimum 3 datapoints for ALARM -> OK transition).");
    assertThat(of("", settings(1)).reason("INSUFFICIENT_DATA"))
        .isEqualTo("Insufficient Data: 1 datapoint was unknown.");
  }

  @Test
  void theTextsOfALongAlarmStayWithinAwsLengths() {
    Evaluation day = of("X".repeat(1_440), settings(1_440));

    assertThat(day.reason("ALARM")).hasSizeLessThan(1_024);
    assertThat(day.reasonData(1_000 * END, Map.of()))
        .hasSizeLessThan(4_000)
        .contains("2026-12-28T00:06:00.000+0000");
  }

  private static MetricAlarm.Builder settings(int periods) {
    return MetricAlarm.newBuilder()
        .setEvaluationPeriods(periods)
        .setThreshold(21)
        .setComparisonOperator("GreaterThanThreshold");
  }

  private static Evaluation of(String points, MetricAlarm.Builder settings) {
    return new Evaluation(
        settings.build(),
        60,
        END,
        IntStream.range(0, points.length())
            .filter(i -> points.charAt(i) != '-')
            .mapToObj(i ->
                new Evaluation.Point(
                    END - 60L * (points.length() - i), points.charAt(i) == 'X' ? 21.5 : 0))
            .toList()
            .reversed());
  }
}
