package io.tern.node.topics;

import io.tern.node.partition.LeaderTerm;
import io.tern.node.partition.Tenant;
import io.tern.node.secrets.Keyring;
import java.util.concurrent.Executor;

/**
 * Topics as the runtime sees them: a duty in each data partition. They join after the queues.
 *
 * @param matching the pool for matching
 * @param dropped told of each notification that no queue took
 * @param keyring opens what is read, and seals what is stored again
 */
public record TopicTenant(
    PublishMatcher matcher,
    Executor matching,
    ReplayTargets replays,
    Runnable dropped,
    Keyring keyring)
    implements Tenant {

  @Override
  public void join(LeaderTerm term) {
    if (!term.partition().isCatalogue()) {
      term.add(new TopicDuty(term, this));
    }
  }
}
