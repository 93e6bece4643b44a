package io.tern.node.access;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.access.Account;
import io.tern.state.catalogue.AccountResources;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKind;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An account's name and limits, as the access file declares them. A limit of 0 is none.
 *
 * @param maxBytes of the messages in its queues
 */
public record DeclaredAccount(
    String id,
    String name,
    long callsPerSecond,
    long bytesPerSecond,
    long maxBytes,
    long maxStreamBytes,
    long maxResources) {

  /** An account that is not declared has no name and no limits. */
  public static DeclaredAccount of(CatalogueMirror mirror, String id) {
    return mirror
        .resource(AccessNames.global(ResourceKind.ACCOUNT, id))
        .map(DeclaredAccount::of)
        .orElseGet(() -> new DeclaredAccount(id, "", 0, 0, 0, 0, 0));
  }

  public static DeclaredAccount of(ResourceDefinition account) {
    Map<String, String> said = account.attributes();
    return new DeclaredAccount(
        account.key().name(),
        said.getOrDefault(AccessNames.NAME, ""),
        AccessNames.number(said, AccessNames.CALLS),
        AccessNames.number(said, AccessNames.BYTES),
        AccessNames.number(said, AccessNames.MAX_BYTES),
        AccessNames.number(said, AccessNames.MAX_STREAM_BYTES),
        AccessNames.number(said, AccountResources.MAXIMUM));
  }

  /** In the order of their IDs. */
  public static Stream<DeclaredAccount> all(CatalogueMirror mirror) {
    return mirror.resources().all(ResourceKind.ACCOUNT).map(DeclaredAccount::of);
  }

  public Account asDeclared() {
    return Account.newBuilder()
        .setId(id)
        .setName(name)
        .setCallsPerSecond((int) callsPerSecond)
        .setBytesPerSecond(bytesPerSecond)
        .setMaxBytes(maxBytes)
        .setMaxStreamBytes(maxStreamBytes)
        .setMaxResources((int) maxResources)
        .build();
  }

  /** What people call it. */
  public String label() {
    return name.isEmpty() ? id : name;
  }
}
