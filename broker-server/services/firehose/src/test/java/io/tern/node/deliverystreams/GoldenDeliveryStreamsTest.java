package io.tern.node.deliverystreams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.readers.Buffering;
import io.tern.node.secrets.Keyring;
import io.tern.node.streams.StreamName;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.deliverystreams.DeliveryStreamDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * What the first version with Firehose stored means the same to this one. Never change the texts.
 */
class GoldenDeliveryStreamsTest {
  private final ResourceDefinition stored =
      new ResourceDefinition(
          ServiceDefinitions.key(3, "r", "1", "logs"),
          1,
          new TreeMap<>(
              Map.of(
                  "definition",
                  "CQcAAAAAAAAAEOgHGNAPIAIqCwoEdGVhbRIDdGVhMh4KHGFybjphd3M6a2luZXNpczpyOjE6c3RyZWFtL3M6EREJAAAAAAAAABgBIgQIABAF",
                  "secret",
                  "0:EiIKGgoTaHR0cHM6Ly9leGFtcGxlLmNvbRoDa2V5EgQIAhA8",
                  "tern:id",
                  "7")));

  @Test
  void aGrantKeepsItsBytes() {
    ConnectorGrant.Builder grant =
        ConnectorGrant.newBuilder().setAuthorArn("a").setAuthorId("i").addRoles("r");

    assertThat(
            HexFormat.of()
                .formatHex(
                    DeliveryStreamDefinition.newBuilder().setGrant(grant).build().toByteArray()))
        .isEqualTo("52090a01611201691a0172");
  }

  @Test
  void theDefinitionIsTheSame() {
    DeliveryStream stream = DeliveryStreamDirectory.parse(stored, new Keyring());

    assertThat(stream.name().arn()).isEqualTo("arn:aws:firehose:r:1:deliverystream/logs");
    assertThat(stream.version()).isEqualTo(2);
    assertThat(stream.definition().getTagsMap()).isEqualTo(Map.of("team", "tea"));
    assertThat(stream.stream()).isEqualTo(new StreamName("r", "1", "s"));
    assertThat(stream.definition().getStart().getNumbersMap()).isEqualTo(Map.of(0, 5L));
    assertThat(stream.destination().getHttp().getEndpointConfiguration().getAccessKey())
        .isEqualTo("key");
    assertThat(stream.buffering()).isEqualTo(new Buffering(10_000, 2 << 20, 60_000));
    assertThat(stream.attributes(new Keyring())).isEqualTo(stored.attributes());
  }

  @Test
  void theBufferHasTheSameName() {
    DeliveryStream stream = DeliveryStreamDirectory.parse(stored, new Keyring());
    StreamName buffer = stream.with(stream.definition().toBuilder().clearSource()).stream();

    assertThat(buffer.name()).isEqualTo("~firehose.logs.0000000000000007");
    assertThat(StreamName.ofArn(buffer.arn())).as("as callers of Kinesis name it").isEmpty();
  }
}
