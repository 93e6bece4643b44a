package io.tern.node.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.GetTopologyResult;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.Place;
import io.tern.proto.console.ResourceSummary;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The topology and the overview, with a type of connector that no service has. */
class ConnectorViewsTest {
  private final GetTopologyResult topics =
      TextFormat.parse(
          """
          places { kind: TOPIC arn: 'arn:events' name: 'events' severity: BAD note: '1 lost' }
          places { arn: 'arn:jobs' name: 'jobs' }
          places { kind: ENDPOINT name: 'arn:lake' }
          links { to: 1 } links { to: 2 }
          """,
          GetTopologyResult.class);
  private final ListResourcesResult pumps =
      TextFormat.parse(
          """
          resources { noun: 'pump' arn: 'arn:lake' name: 'lake' routes { source: 'Direct put' target: 'bucket' } }
          resources { noun: 'pump' arn: 'arn:stuck' name: 'stuck' routes { source: 'arn:jobs' target: 'function' }
                      status { severity: BAD state: 'Failing' } }
          """,
          ListResourcesResult.class);

  ConnectorViewsTest() throws TextFormat.ParseException {}

  @Test
  void oneGraphLeadsFromTheTopicToEveryDestination() {
    ConnectorGraph graph =
        new ConnectorGraph(topics, pumps, address -> Place.newBuilder().setName(address).build());
    assertThat(links(graph.everything()))
        .containsExactlyInAnyOrder(
            "events jobs", "jobs stuck", "stuck function", "events lake", "lake bucket");
    assertThat(links(graph.around("arn:jobs", 1, false)))
        .containsExactly("events jobs", "jobs stuck", "stuck function");
    assertThat(links(graph.around("function", 1, false)))
        .containsExactly("jobs stuck", "stuck function");
    assertThatThrownBy(() -> graph.around("other", 1, false)).hasMessageContaining("Around must");
  }

  @ParameterizedTest
  @CsvSource({
    "true, TernNotificationsLost, LOOK, The topic events has lost",
    "true, TernNoLeader, BAD, Condition",
    "true, TernNodeAway, LOOK, Condition",
    "true, TernDiskFillsUp, BAD, Condition",
    "false, TernRecordsDiscarded, LOOK, Condition",
    "false, TernDiskSlow, LOOK, The pump stuck is failing."
  })
  void lossComesFirstUnlessTheClusterIsInTrouble(
      boolean withTopics, String alert, String severity, String headline)
      throws TextFormat.ParseException {
    GetOverviewResult queues =
        TextFormat.parse(
            """
            sentence: 'Condition' conditions { name: '%s' severity: %s sentence: 'Condition' }
            care { name: 'dead' severity: BAD reasons { alert: 'TernDeadLetters' } }
            """
                .formatted(alert, severity),
            GetOverviewResult.class);
    GetOverviewResult.Builder all =
        Problems.added(
            queues,
            withTopics ? topics : GetTopologyResult.getDefaultInstance(),
            pumps.getResourcesList(),
            Stream.empty());
    assertThat(all.getSentence()).startsWith(headline);
    assertThat(all.getAboutFirstProblem()).isEqualTo(!headline.equals("Condition"));
    assertThat(all.getProblemsList()).extracting(Place::getName).endsWith("stuck", "dead");
    assertThat(all.getConditions(0).getRepeatedCause())
        .isEqualTo(alert.equals("TernNotificationsLost"));
  }

  @ParameterizedTest
  @CsvSource({
    "jobs, TernPoisonMessage, 1",
    "jobs, TernMessagesOld, 2",
    "other, TernPoisonMessage, 2"
  })
  void aFailingConsumerAndItsReturningMessagesAreOneProblem(
      String queue, String alert, int problems) throws TextFormat.ParseException {
    GetOverviewResult queues =
        TextFormat.parse(
            "care_total: 1 care { name: '%s' reasons { alert: '%s' text: 'is sick' } }"
                .formatted(queue, alert),
            GetOverviewResult.class);
    ResourceSummary.Builder pump = pumps.getResources(1).toBuilder();
    pump.getRoutesBuilder(0).setSource("arn:aws:sqs:us-east-1:000000000000:jobs");

    GetOverviewResult.Builder all =
        Problems.added(
            queues, GetTopologyResult.getDefaultInstance(), List.of(pump.build()), Stream.empty());

    assertThat(List.of(all.getProblemsCount(), all.getProblemsTotal())).containsOnly(problems);
    assertThat(all.getProblems(0).getNote().endsWith("Its queue jobs is sick."))
        .isEqualTo(problems == 1);
  }

  private static Stream<String> links(GetTopologyResult graph) {
    return graph.getLinksList().stream()
        .map(link ->
            graph.getPlaces(link.getFrom()).getName()
                + " "
                + graph.getPlaces(link.getTo()).getName());
  }
}
