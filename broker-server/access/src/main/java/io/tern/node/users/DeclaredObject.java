package io.tern.node.users;

import io.tern.proto.access.AccessKind;
import io.tern.proto.access.AccessObject;
import io.tern.state.catalogue.ResourceKey;
import java.util.SortedMap;

/**
 * One object as it is declared.
 *
 * @param attributes what is said of it; what the cluster adds is not here
 * @param secret of an access key that is declared with one; empty for others
 */
record DeclaredObject(
    AccessKind kind,
    String account,
    ResourceKey key,
    SortedMap<String, String> attributes,
    String secret) {

  /** As answers name it. */
  AccessObject object() {
    return AccessObject.newBuilder().setKind(kind).setAccount(account).setName(key.name()).build();
  }

  /** Without the secret. */
  @Override
  public String toString() {
    return key.toString();
  }
}
