package io.tern.example;

import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;

/** The errors that only this service has. */
enum CounterError implements ApiError {
  INVALID_ARN("InvalidArnException", "ResourceARN is not the ARN of a counter."),
  TOO_MANY("LimitExceededException", "There are " + CounterMachine.COUNTERS + " counters already.");

  private final String shape;
  private final String text;

  CounterError(String shape, String text) {
    this.shape = shape;
    this.text = text;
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
    return ErrorCode.INVALID_PARAMETER_VALUE;
  }
}
