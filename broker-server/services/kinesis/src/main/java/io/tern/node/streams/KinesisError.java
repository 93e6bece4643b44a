package io.tern.node.streams;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors of Kinesis. All have the HTTP status 400. */
public enum KinesisError implements ServiceError {
  NOT_FOUND("ResourceNotFoundException", "Resource not found.", ErrorCode.RESOURCE_NOT_FOUND),
  IN_USE("ResourceInUseException", "The resource is in use.", ErrorCode.INVALID_STATE),
  INVALID_ARGUMENT(
      "InvalidArgumentException", "An argument is invalid.", ErrorCode.INVALID_PARAMETER_VALUE),
  VALIDATION("ValidationException", "The request is invalid.", ErrorCode.INVALID_PARAMETER_VALUE),
  LIMIT_EXCEEDED("LimitExceededException", "A limit was exceeded.", ErrorCode.OVER_LIMIT),
  THROUGHPUT_EXCEEDED(
      "ProvisionedThroughputExceededException", "Rate exceeded.", ErrorCode.THROTTLING),
  EXPIRED_ITERATOR(
      "ExpiredIteratorException", "Iterator expired.", ErrorCode.INVALID_PARAMETER_VALUE),
  EXPIRED_NEXT_TOKEN(
      "ExpiredNextTokenException", "NextToken expired.", ErrorCode.INVALID_PARAMETER_VALUE),
  DRY_RUN(
      "DryRunOperationException",
      "The request would have succeeded, but DryRun is set.",
      ErrorCode.INVALID_STATE);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  KinesisError(String shape, String text, ErrorCode equivalent) {
    this.details = new Details(shape, 400, text, equivalent);
  }

  @Override
  public Details details() {
    return details;
  }
}
