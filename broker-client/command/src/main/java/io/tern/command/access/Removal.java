package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.proto.access.AccessKind;
import io.tern.proto.access.AccessObject;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.RemoveAccessRequest;
import io.tern.proto.access.RemoveAccessResult;
import io.tern.support.rpc.Session;

/** Removes one object. */
final class Removal {
  private Removal() {}

  static Answer of(Console console, Session session, AccessKind kind, String name, boolean force) {
    if (kind == AccessKind.KEY && !session.otherAccount().isEmpty()) {
      // A key's ID is unique in the cluster, so the node would not compare its account.
      var _ = KeyState.find(session, name);
    }
    AccessObject object =
        AccessObject.newBuilder()
            .setKind(kind)
            .setAccount(session.otherAccount())
            .setName(name)
            .build();
    RemoveAccessResult result =
        session
            .access()
            .removeAccess(
                RemoveAccessRequest.newBuilder().setObject(object).setForce(force).build());
    return Changes.answer(
        console,
        ApplyAccessResult.newBuilder()
            .addAllChanges(result.getChangesList())
            .addAllWarnings(result.getWarningsList())
            .build());
  }
}
