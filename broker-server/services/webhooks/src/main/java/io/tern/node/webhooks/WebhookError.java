package io.tern.node.webhooks;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors of the webhook API and of the route. */
enum WebhookError implements ServiceError {
  VALIDATION("ValidationException", 400, ErrorCode.INVALID_PARAMETER_VALUE),
  NOT_FOUND("ResourceNotFoundException", 404, ErrorCode.RESOURCE_NOT_FOUND),
  EXISTS("ResourceInUseException", 409, ErrorCode.QUEUE_NAME_EXISTS),
  LIMIT_EXCEEDED("LimitExceededException", 400, ErrorCode.OVER_LIMIT),
  UNAUTHORIZED("Unauthorized", 401, ErrorCode.INVALID_CLIENT_TOKEN_ID),
  METHOD_NOT_ALLOWED("MethodNotAllowed", 405, ErrorCode.UNSUPPORTED_OPERATION),
  INVALID_BODY("InvalidBody", 400, ErrorCode.INVALID_PARAMETER_VALUE),
  TARGET_MISSING("TargetNotFound", 404, ErrorCode.RESOURCE_NOT_FOUND);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  WebhookError(String shape, int httpStatus, ErrorCode equivalent) {
    this.details = new Details(shape, httpStatus, equivalent.text(), equivalent);
  }

  @Override
  public Details details() {
    return details;
  }
}
