package io.tern.node.firehose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tern.node.deliverystreams.FirehoseError;
import io.tern.proto.firehose.CreateDeliveryStreamRequest;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import org.junit.jupiter.api.Test;

class RequestChecksTest {
  private final RequestChecks checks =
      new RequestChecks(OperationTable.of(FirehoseGrpc.getServiceDescriptor()));

  @Test
  void aMalformedRoleHasItsOwnErrorEvenAfterAnotherViolation() {
    TernException refusal = refusal("a b", "not-an-arn");

    assertThat(refusal.code()).isEqualTo(FirehoseError.INVALID_ROLE);
    assertThat(refusal.detail()).isEqualTo("Invalid role ARN.");
  }

  @Test
  void otherViolationsAreValidationErrors() {
    String role = "arn:aws:iam::000000000000:role/r";

    assertThat(refusal("a b", role).code()).isEqualTo(ErrorCode.VALIDATION_EXCEPTION);
    assertThat(refusal("a", role + "r".repeat(512)).code())
        .isEqualTo(ErrorCode.VALIDATION_EXCEPTION);
  }

  private TernException refusal(String name, String role) {
    CreateDeliveryStreamRequest.Builder request =
        CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name);
    request
        .getExtendedS3DestinationConfigurationBuilder()
        .setRoleArn(role)
        .setBucketArn("arn:aws:s3:::b");
    return catchThrowableOfType(TernException.class, () -> checks.accept(request.build()));
  }
}
