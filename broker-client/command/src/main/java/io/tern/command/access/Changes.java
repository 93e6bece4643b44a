package io.tern.command.access;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Value;
import io.tern.proto.access.AccessChange;
import io.tern.proto.access.AccessKey;
import io.tern.proto.access.AccessObject;
import io.tern.proto.access.ApplyAccessRequest;
import io.tern.proto.access.ApplyAccessResult;
import io.tern.proto.access.Declaration;
import io.tern.support.rpc.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Shows what a command changed, and the keys that the cluster made: once, and never again. */
final class Changes {
  private Changes() {}

  /** Declares single objects; all others stay as they are. */
  static ApplyAccessResult declare(Session session, Declaration.Builder some, boolean force) {
    return session
        .access()
        .applyAccess(ApplyAccessRequest.newBuilder().setDeclaration(some).setForce(force).build());
  }

  /** For changes that were made. */
  static Answer answer(Console console, ApplyAccessResult result) {
    return answer(console, result, Changes::done);
  }

  /** The same, with the verb that begins the line of each change. */
  static Answer answer(
      Console console, ApplyAccessResult result, Function<AccessChange, String> verb) {
    result.getWarningsList().forEach(warning -> console.err().println("tern: " + warning));
    List<String> lines = new ArrayList<>();
    List<Value> values = new ArrayList<>();
    for (AccessChange change : result.getChangesList()) {
      AccessObject object = change.getObject();
      String kind = object.getKind().name().toLowerCase(Locale.ROOT);
      lines.add(verb.apply(change) + " " + kind + " " + object.getName() + in(object.getAccount()));
      values.add(
          Value.fields()
              .with("change", done(change))
              .with("kind", kind)
              .with("name", object.getName())
              .with("account", object.getAccount()));
    }
    if (lines.isEmpty()) {
      lines.add("nothing to change");
    }
    List<Value> keys = new ArrayList<>();
    for (AccessKey key : result.getMadeList()) {
      lines.add("AWS_ACCESS_KEY_ID=" + key.getId());
      lines.add("AWS_SECRET_ACCESS_KEY=" + key.getSecret());
      keys.add(
          Value.fields()
              .with("accessKey", key.getId())
              .with("secretKey", key.getSecret())
              .with("user", key.getUser()));
    }
    return new Answer(lines, Value.fields().with("changes", values).with("keys", keys));
  }

  /** For changes that a dry run only found. */
  static Answer dryRun(Console console, ApplyAccessResult result) {
    Answer answer = answer(console, result, Changes::planned);
    return result.getChangesCount() == 0 ? answer : answer.andLine("dry run: nothing was changed");
  }

  /** What follows the name of something in another account than the cluster's own. */
  static String in(String account) {
    return account.isEmpty() ? "" : " in account " + account;
  }

  private static String done(AccessChange change) {
    return change.getChange().name().toLowerCase(Locale.ROOT);
  }

  private static String planned(AccessChange change) {
    return switch (change.getChange()) {
      case CREATED -> "would create";
      case REMOVED -> "would remove";
      case CHANGED, CHANGE_UNSPECIFIED, UNRECOGNIZED -> "would change";
    };
  }
}
