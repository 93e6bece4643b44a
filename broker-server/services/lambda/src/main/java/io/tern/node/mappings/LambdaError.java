package io.tern.node.mappings;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors of Lambda. */
public enum LambdaError implements ServiceError {
  INVALID_PARAMETER(
      "InvalidParameterValueException",
      400,
      "A parameter is not valid.",
      ErrorCode.INVALID_PARAMETER_VALUE),
  NOT_FOUND(
      "ResourceNotFoundException",
      404,
      "The resource you requested does not exist.",
      ErrorCode.RESOURCE_NOT_FOUND),
  CONFLICT(
      "ResourceConflictException", 409, "The resource already exists.", ErrorCode.INVALID_STATE);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  LambdaError(String shape, int httpStatus, String text, ErrorCode equivalent) {
    this.details = new Details(shape, httpStatus, text, equivalent);
  }

  /** Throws an InvalidParameterValueException with the message unless the condition holds. */
  public static void require(boolean holds, String message) {
    if (!holds) {
      throw INVALID_PARAMETER.with(message);
    }
  }

  @Override
  public Details details() {
    return details;
  }
}
