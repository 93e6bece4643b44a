package io.tern.support.rpc;

import io.tern.proto.messaging.GetAccountRequest;
import java.util.Optional;

/** Tells an operator that a command has left out the queues of other accounts. */
public final class OtherAccounts {
  private OtherAccounts() {}

  /** Empty if there are none, or if the caller may not know of them. */
  public static Optional<String> note(Session session) {
    long queues =
        session.messaging().getAccount(GetAccountRequest.getDefaultInstance()).getOtherQueues();
    return Optional.of(
            "queues of other accounts that are left out: %d; choose an account with --account"
                .formatted(queues))
        .filter(_ -> queues > 0);
  }
}
