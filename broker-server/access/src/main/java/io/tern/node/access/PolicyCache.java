package io.tern.node.access;

import io.tern.node.config.HeapBudget;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The policies of queues, topics and roles that were asked last, ready to be asked again. */
final class PolicyCache {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyCache.class);

  private final TextCache<PolicyDocument> ready =
      new TextCache<>(HeapBudget.ofThisNode().policyCharacters());

  /** The policy of what is asked for; null when it has none. */
  @Nullable PolicyDocument of(AccessRequest accessRequest) {
    String text = accessRequest.policy();
    if (text == null || text.isEmpty()) {
      return null;
    }
    PolicyDocument known = ready.find(text);
    return known == null ? ready.keep(text, read(text, accessRequest.resource())) : known;
  }

  private static PolicyDocument read(String text, String resource) {
    PolicyDocument policy = PolicyReader.readStored(text);
    if (!policy.isReadable()) {
      LOG.error(
          "a stored policy cannot be read and denies access to everyone except the"
              + " account's owner resource={} reason={}",
          DenialLog.word(resource),
          DenialLog.line(policy.problem()));
    }
    return policy;
  }
}
