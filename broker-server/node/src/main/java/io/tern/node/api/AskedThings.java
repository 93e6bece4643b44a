package io.tern.node.api;

import com.google.protobuf.Message;
import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessNames;
import io.tern.node.access.RoleSession;
import io.tern.node.routing.CatalogueMirror;
import io.tern.protocols.Needs.Right;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.TopicAttributes;
import io.tern.topics.policy.ArnChecks;
import io.tern.topics.policy.Checked;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds what a request is about, by the field that names it: the same thing that the operation will
 * find. For {@link RequestGate}.
 */
public final class AskedThings {
  private static final String ALL = "*";

  private final QueueDirectory queues;
  private final CatalogueMirror mirror;
  private final AccessDirectory access;

  public AskedThings(QueueDirectory queues, AccessDirectory access) {
    this.queues = queues;
    this.mirror = queues.mirror();
    this.access = access;
  }

  /** The account, or the cluster, as a whole. */
  AskedThing everything(Caller caller, String action) {
    return action.startsWith("tern:")
        // No other account's owner may do anything with it.
        ? new AskedThing(action, Arn.CLUSTER, queues.ownAccount(), null, Map.of())
        : new AskedThing(action, ALL, caller.account(), null, Map.of());
  }

  /**
   * What the right is asked for; empty when the request names nothing that could be had by it.
   * Fails as the operation would where there is no such queue.
   */
  CompletableFuture<Optional<AskedThing>> find(Right right, Caller caller, Message request) {
    String text = RequestFacts.text(request, right.of());
    return switch (right.of().substring(right.of().lastIndexOf('.') + 1)) {
      case "queue_url" -> queue(right, caller, queues.named(caller, text));
      case "queue_name" -> namedQueue(right, caller, request, text);
      case "source_arn", "destination_arn" -> queueArn(right, caller, text);
      case "task_handle" ->
          queueArn(right, caller, text.isEmpty() ? text : TaskHandle.parse(text).sourceArn());
      case "endpoint" -> endpoint(right, caller, request, text);
      case "topic_arn", "resource_arn" -> found(topic(right, good(topic(right, caller, text))));
      case "target_arn" ->
          found(
              Arn.topic(text)
                  .map(name -> topic(right, name))
                  .orElseGet(() -> plain(right, caller, text)));
      case "subscription_arn" ->
          found(topic(right, good(ArnChecks.subscription("SubscriptionArn", text)).topic()));
      case "name" -> found(topic(right, new TopicName(caller.region(), caller.account(), text)));
      case "phone_number" -> found(plain(right, caller, text));
      case "role_arn" -> found(role(right, caller, text));
      case "" -> found(everything(caller, right.action()));
      default -> throw new IllegalStateException("nobody knows what " + right.of() + " names");
    };
  }

  /** The queue as policies see it. */
  public static AskedThing of(Caller caller, QueueDefinition queue) {
    return new AskedThing(
        "",
        QueueDirectory.arn(caller, queue.name()),
        queue.name().account(),
        queue.attributes().get(QueueAttributes.POLICY),
        queue.tags());
  }

  private CompletableFuture<Optional<AskedThing>> queue(
      Right right, Caller caller, QueueName name) {
    return queues
        .find(caller, name)
        .thenApply(queue -> Optional.of(of(caller, queue).with(right.action())));
  }

  /** One that is to be made, or one that must be there. */
  private CompletableFuture<Optional<AskedThing>> namedQueue(
      Right right, Caller caller, Message request, String text) {
    String owner = RequestFacts.text(request, "queue_owner_aws_account_id");
    QueueName name = new QueueName(owner.isEmpty() ? caller.account() : owner, text);
    if (right.action().equals("sqs:GetQueueUrl")) {
      Replies.require(text, "QueueName");
      return queue(right, caller, name);
    }
    return found(
        mirror
            .find(name)
            .map(queue -> of(caller, queue).with(right.action()))
            .orElseGet(() ->
                new AskedThing(
                    right.action(),
                    QueueDirectory.arn(caller, name),
                    name.account(),
                    null,
                    Map.of())));
  }

  /** What names no queue is refused by the operation, which reads it in the same way. */
  private CompletableFuture<Optional<AskedThing>> queueArn(
      Right right, Caller caller, String text) {
    Optional<QueueName> arn = Arn.queue(text);
    return arn.isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : queues
            .upToDate(caller)
            .thenApply(_ ->
                Optional.of(
                    mirror
                        .find(arn.get())
                        .map(queue -> of(caller, queue).with(right.action()))
                        .orElseThrow(() ->
                            MoveTaskApi.noResource(
                                right.of().equals("destination_arn")
                                    ? "DestinationArn"
                                    : "SourceArn"))));
  }

  /** Whoever has a queue subscribed sends to it; other endpoints are no things of ours. */
  private CompletableFuture<Optional<AskedThing>> endpoint(
      Right right, Caller caller, Message request, String text) {
    Optional<AskedThing> queue =
        RequestFacts.text(request, "protocol").equals("sqs")
            ? Arn.queue(text)
                .flatMap(mirror::find)
                .map(found -> of(caller, found).with(right.action()))
            : Optional.empty();
    return CompletableFuture.completedFuture(queue);
  }

  private static Checked<TopicName> topic(Right right, Caller caller, String text) {
    return ArnChecks.topic(
        right.of().equals("topic_arn") ? "TopicArn" : "ResourceArn", text, caller.region());
  }

  private AskedThing topic(Right right, TopicName name) {
    return mirror
        .topic(name)
        .map(topic ->
            new AskedThing(
                right.action(),
                Arn.of(name),
                name.account(),
                topic.attributes().get(TopicAttributes.POLICY),
                topic.tags()))
        .orElseGet(
            () -> new AskedThing(right.action(), Arn.of(name), name.account(), null, Map.of()));
  }

  private static AskedThing plain(Right right, Caller caller, String name) {
    return new AskedThing(right.action(), name, caller.account(), null, Map.of());
  }

  /** A role is taken by those whom its own policy names. */
  private AskedThing role(Right right, Caller caller, String arn) {
    Optional<RoleSession> role = RoleSession.of(arn, "");
    return role.map(named ->
            new AskedThing(
                right.action(),
                arn,
                named.account(),
                access
                    .roleAttributes(named.account(), named.role())
                    .map(said -> said.get(AccessNames.TRUST))
                    .orElse(null),
                Map.of()))
        .orElseGet(() -> plain(right, caller, arn));
  }

  private static CompletableFuture<Optional<AskedThing>> found(AskedThing thing) {
    return CompletableFuture.completedFuture(Optional.of(thing));
  }

  private static <T> T good(Checked<T> checked) {
    return checked.orThrow(refusal -> new TernException(refusal.code(), refusal.text()));
  }
}
