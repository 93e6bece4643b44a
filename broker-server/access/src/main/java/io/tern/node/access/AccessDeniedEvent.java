package io.tern.node.access;

import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import java.util.Map;

/** Somebody lacked a right, or would have in a closed cluster. */
record AccessDeniedEvent(Identity who, Question question, Verdict verdict, AuditEvent.Types types)
    implements AuditEvent {
  @Override
  public Map<String, Object> members() {
    String[] action = question.action().split(":", 2);
    Map<String, Object> members = AuditEvent.of(who, action[0], action[action.length - 1]);
    members.put("authenticated", who.isAuthenticated());
    return withRefusal(members, question, verdict, types);
  }

  /** Adds what was refused, and why. */
  static Map<String, Object> withRefusal(
      Map<String, Object> members, Question question, Verdict verdict, AuditEvent.Types types) {
    members.put("errorCode", "AccessDenied");
    members.put("errorMessage", DenialLog.cut(verdict.refusal(question, question.action())));
    members.put("decidedBy", verdict.cause());
    members.put("resources", AuditEvent.resources(question.resource(), types));
    members.put(
        "missing",
        Map.of("action", question.action(), "resource", DenialLog.word(question.resource())));
    return members;
  }
}
