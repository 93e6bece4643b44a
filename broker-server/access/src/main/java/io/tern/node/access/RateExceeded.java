package io.tern.node.access;

import io.tern.protocols.TernException;
import io.tern.state.limits.ErrorCode;

/** The refusal of a call that exceeds a rate limit. */
public final class RateExceeded extends TernException {
  private static final long serialVersionUID = 1L;

  private final boolean isOfAccount;
  private final boolean isFlood;

  RateExceeded(ErrorCode code, boolean isOfAccount, boolean isFlood) {
    super(code);
    this.isOfAccount = isOfAccount;
    this.isFlood = isFlood;
  }

  /** Otherwise the limit is that of a key, a user or a role. */
  public boolean isOfAccount() {
    return isOfAccount;
  }

  /** Whether the account is refused so often that the refusals themselves delay other callers. */
  public boolean isFlood() {
    return isFlood;
  }
}
