package io.tern.node.users;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.Gate;
import io.tern.node.access.Origin;
import io.tern.node.access.RoleSession;
import io.tern.node.access.Wish;
import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.CheckAccessResult;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import java.util.List;
import java.util.Locale;

/** Answers what somebody may do, before he tries. For {@link AccessApi}. */
record AccessQuestions(
    AccessDirectory directory, Gate gate, CatalogueMirror mirror, String ownAccount) {
  CheckAccessResult answer(Caller caller, CheckAccessRequest request) {
    if (request.getAction().indexOf(':') < 1) {
      throw Declarations.wrong(
          "the action '" + request.getAction() + "' is not as sqs:SendMessage");
    }
    String account = Arn.identity(request.getPrincipal()).map(Arn::account).orElse(ownAccount);
    Origin origin =
        new Origin(request.getSourceIp(), caller.identity().origin().isSecure(), "", List.of());
    String action = request.getAction().toLowerCase(Locale.ROOT);
    Wish wish =
        wish(action, resource(action, request.getResource(), caller.region(), account), account);
    Gate.Answer answer =
        gate.askFor(request.getPrincipal(), ownAccount, wish, origin, caller.region())
            .orElseThrow(
                () -> Declarations.wrong("nobody is called '" + request.getPrincipal() + "'"));
    Verdict verdict = answer.verdict();
    return CheckAccessResult.newBuilder()
        .setAllowed(verdict.isAllowed())
        .setReason(
            verdict.isAllowed() ? "" : verdict.refusal(answer.question(), request.getAction()))
        .setDecidedBy(verdict.decidedBy())
        .build();
  }

  /** A name alone is that of a queue or topic of his account. */
  private static String resource(String action, String text, String region, String account) {
    if (text.isEmpty() || text.equals("*")) {
      return "*";
    }
    if (Arn.begins(text)) {
      return text;
    }
    return action.startsWith("sns:")
        ? Arn.of(new TopicName(region, account, text))
        : Arn.of(region, new QueueName(account, text));
  }

  private Wish wish(String action, String resource, String account) {
    if (action.startsWith("tern:")) {
      return Wish.of(action, Arn.CLUSTER, ownAccount);
    }
    Arn arn = Arn.split(resource).orElse(null);
    return arn == null
        ? Wish.of(action, resource, account)
        : Arn.queue(resource)
            .flatMap(mirror::find)
            .map(queue -> Wish.of(action, arn.region(), queue))
            .or(() ->
                Arn.topic(resource).flatMap(mirror::topic).map(topic -> Wish.of(action, topic)))
            .or(() -> RoleSession.of(resource, "").map(role -> Wish.of(action, role, directory)))
            .orElseGet(() -> Wish.of(action, resource, arn.account()));
  }
}
