package io.tern.state.catalogue;

import io.tern.state.SubscriptionId;

/**
 * A confirmed subscription in a subscriber list. Its delivery queue is the list's retry queue.
 *
 * @param sinceVersion the first version of the list that has it
 * @param region of its topic
 */
public record ListMember(
    SubscriptionDefinition definition, SubscriptionId list, long sinceVersion, String region) {
  public long number() {
    return definition.subscription().number();
  }
}
