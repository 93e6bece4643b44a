package io.tern.node.users;

import io.tern.node.access.AccessDirectory;
import io.tern.node.api.Caller;
import io.tern.node.routing.CatalogueMirror;
import io.tern.proto.access.CheckAccessRequest;
import io.tern.proto.access.CheckAccessResult;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.TopicAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers what somebody may do, before he tries. For {@link AccessApi}. */
final class AccessQuestions {

  private final AccessDirectory directory;
  private final CatalogueMirror mirror;
  private final String ownAccount;

  AccessQuestions(AccessDirectory directory, CatalogueMirror mirror, String ownAccount) {
    this.directory = directory;
    this.mirror = mirror;
    this.ownAccount = ownAccount;
  }

  CheckAccessResult answer(Caller caller, CheckAccessRequest request) {
    if (request.getAction().indexOf(':') < 1) {
      throw Declarations.wrong(
          "the action '" + request.getAction() + "' is not as sqs:SendMessage");
    }
    String resource = resource(caller, request);
    Map<String, List<String>> facts =
        request.getSourceIp().isEmpty()
            ? Map.of()
            : Map.of("aws:sourceip", List.of(request.getSourceIp()));
    AccessDirectory.Answer answer =
        directory
            .ask(
                request.getPrincipal(),
                ownAccount,
                request.getAction(),
                resource,
                owner(resource),
                policy(resource),
                facts)
            .orElseThrow(
                () -> Declarations.wrong("nobody is called '" + request.getPrincipal() + "'"));
    Question question = answer.question();
    Verdict verdict = answer.verdict();
    return CheckAccessResult.newBuilder()
        .setAllowed(verdict.isAllowed())
        .setReason(verdict.isAllowed() ? "" : verdict.refusal(question, question.action()))
        .setDecidedBy(verdict.decidedBy())
        .build();
  }

  /** A name alone is that of a queue or topic of the caller's account. */
  private static String resource(Caller caller, CheckAccessRequest request) {
    String text = request.getResource();
    if (text.isEmpty() || text.equals("*")) {
      return "*";
    }
    if (Arn.begins(text)) {
      return text;
    }
    return request.getAction().startsWith("sns:")
        ? Arn.of(new TopicName(caller.region(), caller.account(), text))
        : Arn.of(caller.region(), new QueueName(caller.account(), text));
  }

  private String owner(String arn) {
    return Arn.split(arn)
        .map(Arn::account)
        .filter(account -> !account.isEmpty())
        .orElse(ownAccount);
  }

  private @Nullable String policy(String arn) {
    Optional<QueueDefinition> queue = Arn.queue(arn).flatMap(mirror::find);
    Optional<TopicDefinition> topic = Arn.topic(arn).flatMap(mirror::topic);
    return queue
        .map(found -> found.attributes().getOrDefault(QueueAttributes.POLICY, ""))
        .or(() -> topic.map(found -> found.attributes().getOrDefault(TopicAttributes.POLICY, "")))
        .filter(policy -> !policy.isEmpty())
        .orElse(null);
  }
}
