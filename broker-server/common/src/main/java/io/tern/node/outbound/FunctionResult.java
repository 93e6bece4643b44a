package io.tern.node.outbound;

import io.tern.state.Bytes;

/** How one synchronous call of a function ended; from {@link FunctionClient}. */
public sealed interface FunctionResult {
  /** The function succeeded, and returned this. */
  record Returned(Bytes payload) implements FunctionResult {}

  /**
   * The function failed, or nobody knows that it succeeded.
   *
   * @param status of HTTP, or 0 without a response
   * @param functionError as Lambda reports it, such as {@code Unhandled}; empty if it did not run
   * @param reason one line for people
   */
  record Failed(Cause cause, int status, String functionError, String reason)
      implements FunctionResult {}

  /** Why a call failed. */
  enum Cause {
    FUNCTION_ERROR,
    TIMEOUT,
    RESPONSE_TOO_LARGE,
    THROTTLED,
    UNAVAILABLE,
    FORBIDDEN,
    /** This node has reached a limit of its own, so the call is no attempt. */
    NO_ROOM;

    /** Whether the function got the payload, which may therefore be at fault. */
    public boolean ran() {
      return switch (this) {
        case FUNCTION_ERROR, TIMEOUT, RESPONSE_TOO_LARGE -> true;
        case THROTTLED, UNAVAILABLE, FORBIDDEN, NO_ROOM -> false;
      };
    }
  }
}
