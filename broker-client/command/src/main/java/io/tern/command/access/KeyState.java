package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.Declaration;
import io.tern.proto.access.DescribeAccessRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;

/** Disables and enables access keys. */
final class KeyState {
  private KeyState() {}

  static Answer set(Console console, Session session, String id, boolean disabled, boolean force) {
    AccessKey known =
        session
            .access()
            .describeAccess(DescribeAccessRequest.getDefaultInstance())
            .getDeclared()
            .getKeysList()
            .stream()
            .filter(key -> key.getId().equals(id))
            .findFirst()
            .orElseThrow(() -> CommandFailure.refused("there is no access key " + id));
    Declaration.Builder key =
        Declaration.newBuilder().addKeys(known.toBuilder().setDisabled(disabled));
    return Changes.answer(
        console, Changes.declare(session, key, force), _ -> disabled ? "disabled" : "enabled");
  }
}
