package io.tern.example;

import io.tern.protocols.ServiceError;
import io.tern.state.limits.ErrorCode;

/** The errors that only this service has. */
enum CounterError implements ServiceError {
  INVALID_ARN("InvalidArnException", "ResourceARN is not the ARN of a counter."),
  TOO_MANY("LimitExceededException", "There are " + CounterMachine.COUNTERS + " counters already.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Details details;

  CounterError(String shape, String text) {
    this.details = new Details(shape, 400, text, ErrorCode.INVALID_PARAMETER_VALUE);
  }

  @Override
  public Details details() {
    return details;
  }
}
