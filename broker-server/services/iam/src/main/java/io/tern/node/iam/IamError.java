package io.tern.node.iam;

import io.tern.protocols.ServiceError;

/** The errors that only IAM has. */
enum IamError implements ServiceError {
  NO_SUCH_ENTITY("NoSuchEntity", 404, "The entity cannot be found."),
  ALREADY_EXISTS("EntityAlreadyExists", 409, "The entity already exists."),
  DELETE_CONFLICT("DeleteConflict", 409, "The entity is in use."),
  LIMIT_EXCEEDED("LimitExceeded", 409, "A quota was exceeded."),
  INVALID_INPUT("InvalidInput", 400, "A parameter is invalid."),
  UNMODIFIABLE("UnmodifiableEntity", 400, "The entity is declared in an access file.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  IamError(String shape, int httpStatus, String text) {
    this.details = new Details(shape, httpStatus, text, null);
  }

  @Override
  public Details details() {
    return details;
  }
}
