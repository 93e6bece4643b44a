package io.tern.node.events;

import io.tern.node.api.Replies;
import io.tern.node.targets.RawJson;
import io.tern.proto.events.Condition;
import io.tern.proto.events.PutPermissionRequest;
import io.tern.proto.events.RemovePermissionRequest;
import io.tern.protocols.JsonValue;
import io.tern.state.Arn;
import java.util.ArrayList;
import java.util.List;

/** The edits that PutPermission and RemovePermission make to the policy of a bus. Empty is none. */
final class BusPolicies {
  private BusPolicies() {}

  static String with(String policy, String busArn, PutPermissionRequest request) {
    if (request.hasPolicy()) {
      if (request.hasStatementId() || request.hasAction() || request.hasPrincipal()) {
        throw Replies.invalid(
            "Parameter(s) Action, Principal and StatementId cannot be specified with Policy.");
      }
      return JsonValue.parseUnique(request.getPolicy())
          .map(_ -> request.getPolicy())
          .orElseThrow(() -> Replies.invalid("This policy contains invalid Json"));
    }
    if (!request.hasStatementId() || !request.hasAction() || !request.hasPrincipal()) {
      throw Replies.invalid(
          "Parameter(s) Action, Principal and StatementId must be specified, or Policy.");
    }
    String principal =
        request.getPrincipal().equals("*")
            ? "\"*\""
            : "{\"AWS\":" + RawJson.quoted(Arn.ofAccount(request.getPrincipal())) + "}";
    Condition given = request.getCondition();
    String condition =
        request.hasCondition()
            ? ",\"Condition\":{%s:{%s:%s}}"
                .formatted(
                    RawJson.quoted(given.getType()),
                    RawJson.quoted(given.getKey()),
                    RawJson.quoted(given.getValue()))
            : "";
    JsonValue statement =
        JsonValue.parseStored(
            "{\"Sid\":%s,\"Effect\":\"Allow\",\"Principal\":%s,\"Action\":%s,\"Resource\":%s%s}"
                .formatted(
                    RawJson.quoted(request.getStatementId()),
                    principal,
                    RawJson.quoted(request.getAction()),
                    RawJson.quoted(busArn),
                    condition));
    List<JsonValue> statements = statements(policy);
    statements.replaceAll(each -> hasId(each, request.getStatementId()) ? statement : each);
    if (!statements.contains(statement)) {
      statements.add(statement);
    }
    return document(statements);
  }

  static String without(String policy, RemovePermissionRequest request) {
    if (request.getRemoveAllPermissions()) {
      return "";
    }
    List<JsonValue> statements = statements(policy);
    if (!statements.removeIf(each -> hasId(each, request.getStatementId()))) {
      throw EventsError.NOT_FOUND.with("Statement with the provided id does not exist.");
    }
    return document(statements);
  }

  private static List<JsonValue> statements(String policy) {
    return new ArrayList<>(
        JsonValue.each(JsonValue.parseStored(policy).members().get("Statement")));
  }

  private static boolean hasId(JsonValue statement, String id) {
    return statement instanceof JsonValue.Members object
        && new JsonValue.Text(id).equals(object.members().get("Sid"));
  }

  private static String document(List<JsonValue> statements) {
    return statements.isEmpty()
        ? ""
        : "{\"Version\":\"2012-10-17\",\"Statement\":"
            + new JsonValue.Items(statements).toJson()
            + "}";
  }
}
