package io.tern.node.events;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors of EventBridge. */
public enum EventsError implements ServiceError {
  NOT_FOUND(
      "ResourceNotFoundException",
      400,
      "The resource does not exist.",
      ErrorCode.RESOURCE_NOT_FOUND),
  EXISTS(
      "ResourceAlreadyExistsException",
      400,
      "The resource already exists.",
      ErrorCode.INVALID_STATE),
  LIMIT(
      "LimitExceededException",
      400,
      "The requested resource exceeds the maximum number allowed.",
      ErrorCode.OVER_LIMIT),
  PATTERN(
      "InvalidEventPatternException",
      400,
      "Event pattern is not valid.",
      ErrorCode.INVALID_PARAMETER_VALUE),
  POLICY_LENGTH(
      "PolicyLengthExceededException",
      400,
      "Policy size would be larger than the maximum allowed.",
      ErrorCode.OVER_LIMIT);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  EventsError(String shape, int httpStatus, String text, ErrorCode equivalent) {
    this.details = new Details(shape, httpStatus, text, equivalent);
  }

  @Override
  public Details details() {
    return details;
  }
}
