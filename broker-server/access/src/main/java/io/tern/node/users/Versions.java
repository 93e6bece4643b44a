package io.tern.node.users;

import io.tern.node.access.AccessNames;
import io.tern.node.access.RoleSession;
import io.tern.proto.access.AccessKind;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Marks each role, access key and identity provider so that sessions and console sign-ins can tell
 * it from another of the same name. The marks are in attributes that every release keeps when it
 * changes an object. For {@link AccessApi}.
 */
final class Versions {
  private Versions() {}

  /**
   * Adds the mark to a new object, and replaces it where a change makes the object another.
   *
   * @param before the stored attributes; empty for a new object
   * @param after the attributes that are about to be stored
   */
  static void mark(
      DeclaredObject object,
      Map<String, String> before,
      Map<String, String> after,
      long nowSeconds) {
    if (object.kind() == AccessKind.ROLE) {
      if (before.isEmpty()) {
        after.put(AccessNames.MADE, RoleSession.version(nowSeconds, SecretKeys.letters()));
      }
      after.put(
          AccessNames.ID,
          RoleSession.roleId(
              object.key().account(),
              after.getOrDefault(AccessNames.PATH, "/"),
              object.key().name(),
              after.getOrDefault(AccessNames.MADE, "")));
    }
    boolean isCredential = object.kind() == AccessKind.KEY || object.kind() == AccessKind.PROVIDER;
    if (isCredential
        && Stream.of(AccessNames.SECRET, AccessNames.ACCOUNT, AccessNames.USER, AccessNames.ISSUER)
            .anyMatch(name -> !Objects.equals(before.get(name), after.get(name)))) {
      after.put(AccessNames.ID, SecretKeys.letters());
    }
  }
}
