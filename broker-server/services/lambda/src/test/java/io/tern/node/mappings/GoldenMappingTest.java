package io.tern.node.mappings;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.secrets.Keyring;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.mappings.MappingDefinition;
import io.tern.proto.readers.ReaderStart;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The definition of a mapping as the catalogue holds it. Every later version must read it. */
class GoldenMappingTest {
  private static final Map<String, String> STORED =
      Map.of(
          "tern:id",
          "7",
          "definition",
          "CQcAAAAAAAAAEqMCCgF1Ejxhcm46YXdzOmxhbWJkYTp1cy1lYXN0LTE6MDAwMDAwMDAwMDAwOmV2ZW50"
              + "LXNvdXJjZS1tYXBwaW5nOnUaL2Fybjphd3M6a2luZXNpczp1cy1lYXN0LTE6MDAwMDAwMDAwMDAwOnN0"
              + "cmVhbS9zIhBodHRwOi8vZnVuY3Rpb24vKgdFbmFibGVkMgtVc2VyIGFjdGlvbjgCSGRQA1oGCgQKAnt9"
              + "YhkKF1JlcG9ydEJhdGNoSXRlbUZhaWx1cmVzagwKCkV2ZW50Q291bnRyAggFegQIAhAGgAEBigESEhAK"
              + "DmFybjphd3M6czM6OjpikAH///////////8BmAEBoAH///////////8BqAEAsgEMQVRfVElNRVNUQU1Q"
              + "uAEEGgYKAWESAWIiAggEKAE=");

  @Test
  void aGrantKeepsItsBytes() {
    ConnectorGrant.Builder grant =
        ConnectorGrant.newBuilder().setAuthorArn("a").setAuthorId("i").addRoles("r");

    assertThat(
            HexFormat.of()
                .formatHex(MappingDefinition.newBuilder().setGrant(grant).build().toByteArray()))
        .isEqualTo("32090a01611201691a0172");
  }

  @Test
  void aDefinitionKeepsItsBytes() {
    EventSourceMappingConfiguration.Builder settings =
        StreamMappingTest.settings()
            .setState(Mapping.ENABLED)
            .setStateTransitionReason("User action")
            .setLastModified(2)
            .setMaximumBatchingWindowInSeconds(3)
            .setBisectBatchOnFunctionError(true)
            .setTumblingWindowInSeconds(0)
            .setStartingPosition("AT_TIMESTAMP")
            .setStartingPositionTimestamp(4);
    settings.getFilterCriteriaBuilder().addFiltersBuilder().setPattern("{}");
    settings.getMetricsConfigBuilder().addMetrics("EventCount");
    settings.getScalingConfigBuilder().setMaximumConcurrency(5);
    settings.getProvisionedPollerConfigBuilder().setMinimumPollers(2).setMaximumPollers(6);
    Mapping mapping =
        new Mapping(
            MappingDefinition.newBuilder()
                .setId(7)
                .setConfiguration(settings)
                .putTags("a", "b")
                .setStart(ReaderStart.newBuilder().setFromMillis(4))
                .setCreatedMillis(1)
                .build());

    assertThat(mapping.attributes(new Keyring())).isEqualTo(STORED);
    assertThat(
            MappingDirectory.parse(
                new ResourceDefinition(
                    ServiceDefinitions.key(4, "r", "a", "n"), 1, new TreeMap<>(STORED))))
        .isEqualTo(mapping);
  }
}
