package io.tern.node.encryption;

import java.io.IOException;

/** A key outside of the cluster, which wraps that of its keyring. Calls may wait for a service. */
sealed interface MasterKey permits LocalKey, KmsKey, TransitKey {

  /** The same on all nodes, and no secret. Up to the first colon it tells the kind. */
  String name();

  byte[] wrap(byte[] key) throws IOException;

  byte[] unwrap(byte[] wrapped) throws IOException;
}
