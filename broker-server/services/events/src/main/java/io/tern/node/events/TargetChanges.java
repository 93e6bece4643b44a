package io.tern.node.events;

import io.tern.node.api.Caller;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestAuthorizer;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.events.PutRuleRequest;
import io.tern.proto.events.PutTargetsRequest;
import io.tern.proto.events.RemoveTargetsRequest;
import io.tern.protocols.Needs;
import java.util.concurrent.CompletableFuture;

/**
 * The changes to targets that a PutRule includes, as the requests that they stand for. For {@link
 * RuleApi}.
 */
record TargetChanges(PutRuleRequest rule) {
  PutTargetsRequest additions() {
    return PutTargetsRequest.newBuilder()
        .setEventBusName(rule.getEventBusName())
        .setRule(rule.getName())
        .addAllTargets(rule.getPutTargetsList())
        .build();
  }

  RemoveTargetsRequest removals() {
    return RemoveTargetsRequest.newBuilder()
        .setEventBusName(rule.getEventBusName())
        .setRule(rule.getName())
        .addAllIds(rule.getRemoveTargetIdsList())
        .build();
  }

  private boolean isEmpty() {
    return rule.getPutTargetsCount() == 0 && rule.getRemoveTargetIdsCount() == 0;
  }

  /** Checks their permissions as if they had been sent separately. */
  CompletableFuture<Void> admit(RequestAuthorizer authorizer, Caller caller) {
    // A condition on the rule's tags would not see those that are not stored yet.
    if (!isEmpty() && rule.getTagsCount() > 0) {
      throw Replies.invalid("Tags cannot be combined with changes to targets.");
    }
    // The only unsigned caller that passes PutRule in a closed cluster is the node itself.
    if (!caller.signed()) {
      return RequestAuthorizer.PASSED;
    }
    CompletableFuture<Void> mayAdd =
        rule.getPutTargetsCount() == 0
            ? RequestAuthorizer.PASSED
            : authorizer.admit(Needs.of(EventsGrpc.getPutTargetsMethod()), caller, additions());
    return rule.getRemoveTargetIdsCount() == 0
        ? mayAdd
        : mayAdd.thenCompose(_ ->
            authorizer.admit(Needs.of(EventsGrpc.getRemoveTargetsMethod()), caller, removals()));
  }
}
