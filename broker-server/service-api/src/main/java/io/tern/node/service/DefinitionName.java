package io.tern.node.service;

import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceKey;

/** Names one definition in the catalogue, and words the errors about it as its API does. */
public interface DefinitionName {
  ResourceKey key();

  String arn();

  TernException notFound();

  TernException alreadyExists();
}
