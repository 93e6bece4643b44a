package io.tern.node.scheduler;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors of Scheduler. */
public enum SchedulerError implements ServiceError {
  VALIDATION(
      "ValidationException", 400, "A parameter is not valid.", ErrorCode.INVALID_PARAMETER_VALUE),
  QUOTA("ServiceQuotaExceededException", 402, "A quota is exceeded.", ErrorCode.OVER_LIMIT),
  NOT_FOUND(
      "ResourceNotFoundException",
      404,
      "The resource does not exist.",
      ErrorCode.RESOURCE_NOT_FOUND),
  CONFLICT("ConflictException", 409, "The resource already exists.", ErrorCode.INVALID_STATE),
  THROTTLED("ThrottlingException", 429, "Please try again.", ErrorCode.REQUEST_THROTTLED);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  SchedulerError(String shape, int httpStatus, String text, ErrorCode equivalent) {
    this.details = new Details(shape, httpStatus, text, equivalent);
  }

  @Override
  public Details details() {
    return details;
  }
}
