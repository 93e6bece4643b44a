package io.tern.node.access;

import java.util.Map;

/** Says who sends when one of the node's services calls the handlers of another. */
public final class ServiceIdentities {
  private ServiceIdentities() {}

  /**
   * It has no credentials, so it passes no permission check: the service calls without one.
   *
   * @param name what receivers see as the sender
   */
  public static Identity of(String name, String account, String region) {
    return new Identity(
        name,
        account,
        region,
        "",
        Origin.of(""),
        Identity.Proof.NONE,
        () -> of(name, account, region));
  }

  /** The root user of an account, for views that the node gathers for itself. */
  public static Identity root(String account, String region) {
    KnownKey key = new KnownKey("tern", "", PolicyHolder.root(account));
    return new Identity(
        key.id(),
        account,
        region,
        key.id(),
        Origin.of(""),
        new Identity.Proof(key, null, "", null, Map.of(), -1),
        () -> root(account, region));
  }
}
