package io.tern.state;

import io.tern.state.catalogue.ListMember;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;

/** One fact about the subscribers and platform endpoints that the catalogue stores in rows. */
public sealed interface RecipientChange extends TopicDefinitionChange {
  /** A member of a subscriber list is as given here. */
  record MemberStored(ListMember member) implements RecipientChange {}

  /** A subscription has left its list. */
  record MemberRemoved(ListMember member) implements RecipientChange {}

  /** Some rows of a list whose topic was deleted are gone. */
  record ListRowsFreed() implements RecipientChange {}

  /** A platform endpoint is as given here. */
  record EndpointStored(ResourceDefinition definition) implements RecipientChange {}

  /** That endpoint is gone, or all endpoints of that application are. */
  record EndpointsRemoved(ResourceKey key) implements RecipientChange {}
}
