package io.tern.node;

import io.tern.node.access.AccessNames;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.TernConfig;
import io.tern.state.catalogue.ResourceKind;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues belong to an account. A node that was started with another one shows none of them, which
 * looks as if they were lost; {@link TernNode} has it told when it starts.
 */
final class AccountCheck {
  private static final Logger LOG = LoggerFactory.getLogger(AccountCheck.class);

  private AccountCheck() {}

  static void tell(TernConfig.Identity identity, CatalogueMirror mirror) {
    other(identity.account(), mirror)
        .ifPresent(account ->
            LOG.warn(
                "The cluster has queues of the account {}, which this node does not show: it was"
                    + " started with --account {}",
                account,
                identity.account()));
  }

  private static boolean isDeclared(String account, CatalogueMirror mirror) {
    return mirror.resource(AccessNames.global(ResourceKind.ACCOUNT, account)).isPresent();
  }

  /** An account besides this one that has queues, and is not declared. */
  static Optional<String> other(String own, CatalogueMirror mirror) {
    return mirror.allQueues().stream()
        .map(queue -> queue.name().account())
        .filter(account -> !account.equals(own) && !isDeclared(account, mirror))
        .findFirst();
  }
}
