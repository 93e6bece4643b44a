package io.tern.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.functions.Lambda;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.firehose.FirehoseClient;
import software.amazon.awssdk.services.firehose.model.InvalidArgumentException;

/** Who may create delivery streams, and for how long they run. */
@ExtendWith(SharedNode.class)
class DeliveryStreamAccessTest {
  private static final String PLACEHOLDER = ClosedNode.ROLES + "placeholder";

  private final ClosedNode node;
  private final Lambda owner;

  DeliveryStreamAccessTest(ClosedNode node) {
    this.node = node;
    this.owner = Lambda.at(node.address().endpoint(), node.owner.credentials());
  }

  @Test
  void aSourceThatIsNotExactlyTheArnOfAStreamIsRefused() {
    String stream = owner.stream("hose_wages");
    Visitor user = node.user(ClosedNode.A, "hose_loader", "*", List.of("firehose:*"));

    assertThatThrownBy(() -> create(user, "wages", stream, PLACEHOLDER, ""))
        .hasMessageContaining("kinesis:GetRecords");
    assertThatThrownBy(() -> create(user, "wages", stream + "/" + stream, PLACEHOLDER, ""))
        .isInstanceOf(InvalidArgumentException.class);
  }

  private void create(Visitor who, String name, String stream, String role, String prefix) {
    firehose(who)
        .createDeliveryStream(r ->
            r.deliveryStreamName(name)
                .deliveryStreamType("KinesisStreamAsSource")
                .kinesisStreamSourceConfiguration(
                    source -> source.roleARN(role).kinesisStreamARN(stream))
                .extendedS3DestinationConfiguration(s3 ->
                    s3.roleARN(role)
                        .bucketARN("arn:aws:s3:::lake")
                        .prefix(prefix)
                        .errorOutputPrefix("errors/")
                        .bufferingHints(hints -> hints.sizeInMBs(1).intervalInSeconds(0))));
  }

  private FirehoseClient firehose(Visitor who) {
    return Lambda.client(FirehoseClient.builder(), node.address().endpoint(), who.credentials());
  }
}
