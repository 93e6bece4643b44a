package io.tern.node.streams;

import io.tern.protocols.TernException;
import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;

/** The errors of Kinesis. All have the HTTP status 400. */
public enum KinesisError implements ApiError {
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

  private final String shape;
  private final String text;
  private final ErrorCode equivalent;

  KinesisError(String shape, String text, ErrorCode equivalent) {
    this.shape = shape;
    this.text = text;
    this.equivalent = equivalent;
  }

  /** The error with this message. */
  public TernException with(String message) {
    return new TernException(this, message);
  }

  @Override
  public String shape() {
    return shape;
  }

  @Override
  public String text() {
    return text;
  }

  @Override
  public int httpStatus() {
    return 400;
  }

  @Override
  public ApiError equivalent() {
    return equivalent;
  }
}
