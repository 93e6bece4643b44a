package io.tern.node.deliverystreams;

import io.tern.node.raft.RaftFailure;
import io.tern.protocols.ServiceError;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;
import java.util.concurrent.CompletableFuture;

/** The errors of Firehose. */
public enum FirehoseError implements ServiceError {
  NOT_FOUND("ResourceNotFoundException", "Resource not found.", ErrorCode.RESOURCE_NOT_FOUND),
  IN_USE("ResourceInUseException", "The resource is in use.", ErrorCode.INVALID_STATE),
  INVALID_ARGUMENT(
      "InvalidArgumentException", "An argument is invalid.", ErrorCode.INVALID_PARAMETER_VALUE),
  INVALID_ROLE(
      "InvalidParameterValueException", "Invalid role ARN.", ErrorCode.INVALID_PARAMETER_VALUE),
  LIMIT_EXCEEDED("LimitExceededException", "A limit was exceeded.", ErrorCode.OVER_LIMIT),
  CONCURRENT_MODIFICATION(
      "ConcurrentModificationException", "The resource has been changed.", ErrorCode.INVALID_STATE),
  UNAVAILABLE(
      "ServiceUnavailableException",
      "The service is unavailable. Please try again.",
      ErrorCode.SERVICE_UNAVAILABLE);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  FirehoseError(String shape, String text, ErrorCode equivalent) {
    int httpStatus = equivalent == ErrorCode.SERVICE_UNAVAILABLE ? 503 : 400;
    this.details = new Details(shape, httpStatus, text, equivalent);
  }

  /** AWS words one error differently in some operations. Any other failure stays as it is. */
  public <T> CompletableFuture<T> worded(String message, CompletableFuture<T> result) {
    return result.exceptionallyCompose(failure ->
        CompletableFuture.failedFuture(
            RaftFailure.causeOf(failure) instanceof TernException error && error.code() == this
                ? with(message)
                : failure));
  }

  @Override
  public Details details() {
    return details;
  }
}
