package io.tern.protocols.signature;

import io.tern.state.limits.AccessLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keys that were derived once, by access key and scope; for {@link SignatureV4}. Only those of
 * proven signatures: whoever does not know a secret fills no memory.
 */
final class ScopedKeys {
  record Owner(String accessKey, SignatureScope scope) {}

  /** The secret tells whether the access key has another one by now. */
  record Derived(Owner owner, String secretKey, SigningKey key, boolean isKept) {
    @Override
    public String toString() {
      return owner.toString();
    }
  }

  private final Map<Owner, Derived> known = new ConcurrentHashMap<>();

  /** The key of the claim's scope, derived when it is not known. */
  Derived find(SignatureClaim claim, String secretKey) {
    Owner owner = new Owner(claim.accessKey(), claim.scope());
    Derived derived = known.get(owner);
    return derived != null && derived.secretKey().equals(secretKey)
        ? derived
        : new Derived(owner, secretKey, claim.scope().key(secretKey), false);
  }

  void clear() {
    known.clear();
  }

  /** Keeps the key of a proven claim. */
  void keep(Derived derived) {
    if (derived.isKept()) {
      return;
    }
    if (known.size() >= AccessLimits.SCOPED_KEYS) {
      // Most of them are of days that are over.
      known.clear();
    }
    known.put(
        derived.owner(), new Derived(derived.owner(), derived.secretKey(), derived.key(), true));
  }
}
