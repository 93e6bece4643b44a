package io.tern.node.users;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessNames;
import io.tern.node.access.AccessRequest;
import io.tern.node.access.Authorizer;
import io.tern.node.access.Origin;
import io.tern.node.access.RoleSession;
import io.tern.node.api.Caller;
import io.tern.node.api.ResourceResolvers;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.CheckAccessResult;
import io.tern.protocols.OperationTable;
import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Actions;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import java.util.List;
import java.util.Optional;

/** Answers what somebody may do, before he tries. For {@link AccessApi}. */
record AccessQuestions(
    AccessDirectory directory,
    Authorizer authorizer,
    CatalogueMirror mirror,
    String ownAccount,
    List<OperationTable> services,
    ResourceResolvers resolvers) {
  CheckAccessResult answer(Caller caller, CheckAccessRequest request) {
    Actions.Action known =
        Actions.deciding(request.getAction(), services)
            .orElseThrow(() ->
                Declarations.wrong(
                    "there is no action '"
                        + request.getAction()
                        + "'; the nearest is "
                        + Actions.nearest(request.getAction())));
    String account =
        Arn.identity(request.getPrincipal()).map(Arn::account).orElse(caller.account());
    Origin origin =
        new Origin(request.getSourceIp(), caller.identity().origin().isSecure(), "", List.of());
    String action = known.name();
    AccessRequest accessRequest =
        known.isAboutAccount() && !action.startsWith("tern:")
            ? AccessRequest.ofAccount(action, caller.region(), account)
            : accessRequest(
                caller, action, resource(action, request.getResource(), caller, account), account);
    String name = request.getPrincipal();
    Authorizer.Answer answer =
        authorizer
            .askFor(name, caller.account(), accessRequest, origin, caller.region())
            .or(() ->
                name.contains("/")
                    ? Optional.empty()
                    : authorizer.askFor(
                        roleArn(caller.account(), name),
                        caller.account(),
                        accessRequest,
                        origin,
                        caller.region()))
            .orElseThrow(() -> Declarations.wrong("there is no user or role '" + name + "'"));
    Verdict verdict = answer.verdict();
    return CheckAccessResult.newBuilder()
        .setAllowed(verdict.isAllowed())
        .setReason(verdict.isAllowed() ? "" : verdict.refusal(answer.question(), action))
        .setDecidedBy(
            verdict.isAllowed()
                ? AccessRules.allowedBy(answer.question(), answer.policies())
                : verdict.decidedBy())
        .build();
  }

  private String roleArn(String account, String name) {
    String path =
        directory.roleAttributes(account, name).map(role -> role.get(AccessNames.PATH)).orElse("/");
    return new RoleSession(account, path, name, "").principal().namedArn();
  }

  /** A name alone is that of a resource in the principal's account. */
  private String resource(String action, String text, Caller caller, String account) {
    String region = caller.region();
    if (text.isEmpty() || text.equals("*")) {
      return "*";
    }
    if (Arn.begins(text)) {
      return text;
    }
    if (action.equals(Authorizer.ACT_IN_ACCOUNT)) {
      return Arn.ofAccount(text);
    }
    if (action.startsWith("sts:")) {
      return roleArn(account, text);
    }
    String service = action.substring(0, action.indexOf(':'));
    String prefix = resolvers.arnPrefixes().getOrDefault(service, "");
    if (!prefix.isEmpty()) {
      String arn = Arn.of(service, region, account, prefix + text);
      return resolvers.byArn(action, caller, arn).map(AccessRequest::resource).orElse(arn);
    }
    return action.startsWith("sns:")
        ? Arn.of(new TopicName(region, account, text))
        : Arn.of(region, new QueueName(account, text));
  }

  private AccessRequest accessRequest(
      Caller caller, String action, String resource, String account) {
    if (action.startsWith("tern:")) {
      boolean isOfAccount = action.equals(Authorizer.ACT_IN_ACCOUNT);
      return AccessRequest.of(action, isOfAccount ? resource : Arn.CLUSTER, ownAccount);
    }
    Arn arn = Arn.split(resource).orElse(null);
    if (arn != null && action.startsWith("sns:") && action.contains("Endpoint")) {
      return AccessRequest.ofApplication(action, arn);
    }
    return arn == null
        ? AccessRequest.of(action, resource, account)
        : Arn.queue(resource)
            .flatMap(mirror::find)
            .map(queue -> AccessRequest.of(action, arn.region(), queue))
            .or(() ->
                Arn.topic(resource)
                    .flatMap(mirror::topic)
                    .map(topic -> AccessRequest.of(action, topic)))
            .or(() ->
                RoleSession.of(resource, "").map(role -> AccessRequest.of(action, role, directory)))
            .or(() ->
                resolvers
                    .byArn(action, caller, resource)
                    .filter(found -> found.resource().equals(resource)))
            .orElseGet(() -> AccessRequest.of(action, resource, arn.account()));
  }
}
