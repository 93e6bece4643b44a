package io.tern.state.catalogue;

import io.tern.state.Bytes;
import io.tern.state.SubscriptionId;

/** A secret of the catalogue that no resource holds; {@code SealSecret} names one. */
public sealed interface Secret {
  /** Of a sealing key that lies open; a keyring is longer. */
  int OPEN_KEY_BYTES = 32;

  /**
   * The keys of the cluster.
   *
   * @param before the keyring that is to be replaced; empty for a sealing key that lies open
   */
  record OfCluster(Bytes before) implements Secret {}

  /** The private part of a signing key. */
  record OfSigningKey(String id) implements Secret {}

  /** The endpoint of a subscription, which has a password in it. */
  record OfSubscription(SubscriptionId subscription) implements Secret {}

  /** The keyring that the catalogue has as its sealing key; empty if that lies open. */
  static Bytes keyringIn(Bytes sealingKey) {
    return sealingKey.size() > OPEN_KEY_BYTES ? sealingKey : Bytes.EMPTY;
  }
}
