package io.tern.node.access;

import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.PolicyReader.Owner;
import io.tern.state.limits.AccessLimits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The policies of queues, topics and roles that were asked last, ready to be asked again. */
final class ReadyPolicies {
  private static final Logger LOG = LoggerFactory.getLogger(ReadyPolicies.class);

  /** In place of one that cannot be read: what it forbids is not known. */
  private static final PolicyDocument UNREADABLE =
      PolicyReader.read(
          "",
          "{\"Statement\":{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"*\"}}",
          Owner.RESOURCE);

  private final TextCache<PolicyDocument> ready =
      new TextCache<>(AccessLimits.READY_POLICY_CHARACTERS);

  /** Null for what has no policy. */
  @Nullable PolicyDocument of(@Nullable String text) {
    if (text == null || text.isEmpty()) {
      return null;
    }
    PolicyDocument known = ready.find(text);
    return known == null ? ready.keep(text, read(text)) : known;
  }

  private static PolicyDocument read(String text) {
    try {
      return PolicyReader.read("", text, Owner.RESOURCE);
    } catch (IllegalArgumentException unusable) {
      LOG.error(
          "the policy of a queue or topic shuts out all but its owner reason={}",
          unusable.getMessage());
      return UNREADABLE;
    }
  }

  @SuppressWarnings("ReferenceEquality") // A policy that says the same was read, and counts.
  static boolean isUnreadable(@Nullable PolicyDocument policy) {
    return policy == UNREADABLE;
  }
}
