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
    AccessKey known = find(session, id);
    Declaration.Builder key =
        Declaration.newBuilder().addKeys(known.toBuilder().setDisabled(disabled));
    return Changes.answer(
        console, Changes.declare(session, key, force), _ -> disabled ? "disabled" : "enabled");
  }

  /** Among the keys of all accounts, or of the one that the command has chosen. */
  static AccessKey find(Session session, String id) {
    String where =
        session.otherAccount().isEmpty() ? "" : " in the account " + session.otherAccount();
    return session
        .access()
        .describeAccess(DescribeAccessRequest.getDefaultInstance())
        .getDeclared()
        .getKeysList()
        .stream()
        .filter(key -> key.getId().equals(id) && session.shows(key.getAccount()))
        .findFirst()
        .orElseThrow(() -> CommandFailure.refused("there is no access key " + id + where));
  }
}
