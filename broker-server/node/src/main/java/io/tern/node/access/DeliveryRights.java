package io.tern.node.access;

import io.tern.node.routing.QueueRights;
import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Policies;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import io.tern.state.Arn;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.QueueAttributes;
import java.util.List;
import java.util.Map;

/**
 * Lets topics deliver to queues of their own account, unless a policy forbids it, and to those of
 * others where a policy allows it. Strict clusters ask for the policy always, as AWS does.
 */
public final class DeliveryRights implements QueueRights {
  private static final String ACTION = "sqs:SendMessage";

  private final AccessDirectory directory;
  private final AccessNotes notes;
  private final boolean isStrict;
  private final ReadyPolicies policies = new ReadyPolicies();

  public DeliveryRights(AccessDirectory directory, AccessNotes notes, boolean isStrict) {
    this.directory = directory;
    this.notes = notes;
    this.isStrict = isStrict;
  }

  @Override
  public boolean mayDeliver(TopicName topic, QueueDefinition queue) {
    AccessMode mode = directory.mode();
    if (mode == AccessMode.OPEN) {
      return true;
    }
    Question question = question(topic, queue);
    String policy = queue.attributes().getOrDefault(QueueAttributes.POLICY, "");
    Verdict verdict =
        AccessRules.decide(
            question,
            new Policies(List.of(), null, null, policy.isEmpty() ? null : policies.of(policy)));
    boolean isOwn = topic.account().equals(queue.name().account());
    boolean may = verdict.isAllowed() || (isOwn && !isStrict && !verdict.isForbidden());
    if (!may) {
      notes.undelivered(question, verdict, mode == AccessMode.CLOSED);
    }
    return may || mode == AccessMode.LOG;
  }

  @Override
  public long changes() {
    return directory.changes();
  }

  private static Question question(TopicName topic, QueueDefinition queue) {
    return new Question(
        new Principal.Service("sns.amazonaws.com"),
        ACTION,
        Arn.of(topic.region(), queue.name()),
        queue.name().account(),
        Map.of(
            "aws:sourcearn", List.of(Arn.of(topic)),
            "aws:sourceaccount", List.of(topic.account()),
            // It never leaves the cluster.
            "aws:securetransport", List.of("true")));
  }
}
