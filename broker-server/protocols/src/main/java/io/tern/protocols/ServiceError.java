package io.tern.protocols;

import io.tern.state.limits.ApiError;
import io.tern.state.limits.ErrorCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** For the enum in which a service declares its own errors. */
public interface ServiceError extends ApiError {
  /**
   * What {@link ApiError} asks of one error.
   *
   * @param equivalent null if no common error means the same
   */
  record Details(String shape, int httpStatus, String text, @Nullable ErrorCode equivalent) {}

  Details details();

  /** The error with this message. */
  default TernException with(String message) {
    return new TernException(this, message);
  }

  @Override
  default String shape() {
    return details().shape();
  }

  @Override
  default int httpStatus() {
    return details().httpStatus();
  }

  @Override
  default String text() {
    return details().text();
  }

  @Override
  default ApiError equivalent() {
    return Objects.requireNonNullElse(details().equivalent(), this);
  }
}
