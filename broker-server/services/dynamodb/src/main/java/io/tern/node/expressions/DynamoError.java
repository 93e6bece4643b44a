package io.tern.node.expressions;

import io.tern.protocols.ServiceError;
import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;

/** The errors of DynamoDB. All have the HTTP status 400. */
public enum DynamoError implements ServiceError {
  VALIDATION("ValidationException", "The request is invalid", ErrorCode.INVALID_PARAMETER_VALUE),
  NOT_FOUND(
      "ResourceNotFoundException", "Requested resource not found", ErrorCode.RESOURCE_NOT_FOUND),
  TABLE_NOT_FOUND("TableNotFoundException", "Table not found", ErrorCode.RESOURCE_NOT_FOUND),
  IN_USE("ResourceInUseException", "The resource is in use", ErrorCode.INVALID_STATE),
  LIMIT_EXCEEDED("LimitExceededException", "A limit was exceeded", ErrorCode.OVER_LIMIT),
  CONDITIONAL_CHECK_FAILED(
      "ConditionalCheckFailedException", "The conditional request failed", ErrorCode.INVALID_STATE),
  TRANSACTION_CANCELED(
      "TransactionCanceledException", "Transaction cancelled", ErrorCode.INVALID_STATE),
  TOKEN_MISMATCH(
      "IdempotentParameterMismatchException",
      "The client request token was used before with other parameters",
      ErrorCode.INVALID_PARAMETER_VALUE);

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  DynamoError(String shape, String text, ErrorCode equivalent) {
    this.details = new Details(shape, 400, text, equivalent);
  }

  /** A ValidationException with this message. */
  public static TernException invalid(String message) {
    return VALIDATION.with(message);
  }

  /** The same, after the words with which DynamoDB begins many of them. */
  public static TernException invalidParameter(String cause) {
    return invalid("One or more parameter values were invalid: " + cause);
  }

  /** A ValidationException for a constraint that the API's description cannot express. */
  public static TernException violation(String value, String member, String demand) {
    return invalid(
        "1 validation error detected: Value '%s' at '%s' failed to satisfy constraint: Member must %s"
            .formatted(value, member, demand));
  }

  @Override
  public Details details() {
    return details;
  }
}
