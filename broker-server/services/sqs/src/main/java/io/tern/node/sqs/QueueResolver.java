package io.tern.node.sqs;

import com.google.protobuf.Message;
import io.tern.node.access.AccessRequest;
import io.tern.node.api.Caller;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequestConditionKeys;
import io.tern.node.api.RequiredParameters;
import io.tern.node.api.ResourceResolver;
import io.tern.node.api.Resources;
import io.tern.node.api.TaskHandle;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.proto.sqs.GetQueueUrlRequest;
import io.tern.proto.sqs.StartMessageMoveTaskRequest;
import io.tern.protocols.Needs.Right;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.catalogue.QueueDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the queues that a request is about. One that the mirror lacks may have been created on
 * another node a moment ago, with a policy, so a miss waits for the catalogue and looks again.
 */
public final class QueueResolver implements ResourceResolver {
  private static final String SQS_SERVICE = "sqs.amazonaws.com";

  private final QueueDirectory queues;
  private final CatalogueMirror mirror;

  public QueueResolver(QueueDirectory queues) {
    this.queues = queues;
    this.mirror = queues.mirror();
  }

  @Override
  public CompletableFuture<Resources> resolve(Right right, Caller caller, Message request) {
    CompletableFuture<Resources> found = byField(right, caller, request);
    // The caller starts a move task; SQS then reads and sends the messages on the caller's behalf.
    return request instanceof StartMessageMoveTaskRequest
            && !right.action().equals("sqs:StartMessageMoveTask")
        ? found.thenApply(QueueResolver::viaSqs)
        : found;
  }

  @Override
  public Optional<AccessRequest> byArn(String action, Caller caller, String arn) {
    return Arn.queue(arn).map(queue -> known(action, caller, queue));
  }

  private static Resources viaSqs(Resources found) {
    return new Resources(
        found.toCheck().stream().map(each -> each.via(SQS_SERVICE)).toList(), found.isRecognized());
  }

  private CompletableFuture<Resources> byField(Right right, Caller caller, Message request) {
    String action = right.action();
    String text = right.named(request);
    return switch (right.field()) {
      case "queue_url" -> {
        QueueName name = queues.named(caller, text);
        QueueDefinition known = mirror.find(name).orElse(null);
        if (known != null) {
          yield Resources.found(AccessRequest.of(action, caller.region(), known));
        }
        RequiredParameters.check(request);
        yield queue(action, caller, name);
      }
      case "queue_name" -> namedQueue(action, caller, request, text);
      case "source_arn" -> moved(action, caller, text, "SourceArn");
      case "destination_arn" ->
          text.isEmpty() && request instanceof StartMessageMoveTaskRequest start
              ? origins(action, caller, start.getSourceArn())
              : moved(action, caller, text, "DestinationArn");
      case "task_handle" ->
          text.isEmpty()
              ? Resources.NONE
              : moved(action, caller, TaskHandle.parse(text).sourceArn(), "SourceArn");
      case "attributes", "attribute_value" ->
          RequestConditionKeys.deadLetterQueue(request)
              .map(name -> target(action, caller, name))
              .orElse(Resources.NONE);
      // Whoever subscribes a queue sends to it. Other kinds of endpoints are not ours.
      case "endpoint" ->
          Arn.queue(text)
              .map(name -> subscribed(action, caller, text, name))
              .orElse(Resources.NONE);
      default -> Resources.UNRECOGNIZED;
    };
  }

  private CompletableFuture<Resources> queue(String action, Caller caller, QueueName name) {
    return queues
        .find(caller, name)
        .thenApply(
            queue -> Resources.of(List.of(AccessRequest.of(action, caller.region(), queue))));
  }

  /** One that must be there, or one that is to be made. */
  private CompletableFuture<Resources> namedQueue(
      String action, Caller caller, Message request, String text) {
    if (request instanceof GetQueueUrlRequest get) {
      Replies.require(text, "QueueName");
      String owner = get.getQueueOwnerAwsAccountId();
      return queue(action, caller, new QueueName(owner.isEmpty() ? caller.account() : owner, text));
    }
    return Resources.found(known(action, caller, new QueueName(caller.account(), text)));
  }

  private CompletableFuture<Resources> moved(
      String action, Caller caller, String arn, String parameter) {
    QueueName name = Arn.queue(arn).orElse(null);
    return name == null
        ? Resources.NONE
        : queues.resolve(
            caller,
            mirror.find(name).isPresent(),
            () ->
                AccessRequest.of(
                    action,
                    caller.region(),
                    mirror.find(name).orElseThrow(() -> Replies.noResource(parameter))));
  }

  /** A task without a destination sends to the queues that the dead letters came from. */
  private CompletableFuture<Resources> origins(String action, Caller caller, String arn) {
    QueueName name = Arn.queue(arn).orElse(null);
    return name == null
        ? Resources.NONE
        : queues
            .upToDate(caller)
            .thenApply(_ ->
                Resources.of(
                    mirror.deadLetterSources(name, "", mirror.queues()).stream()
                        .map(source -> known(action, caller, source))
                        .toList()));
  }

  /**
   * A remote's queue counts as the cluster's own account's, and is not the local one of its name.
   */
  private CompletableFuture<Resources> subscribed(
      String action, Caller caller, String arn, QueueName name) {
    return SubscribedQueues.buffer(mirror, arn).isPresent()
            || SubscribedQueues.remote(mirror, arn).isPresent()
        ? Resources.found(AccessRequest.of(action, arn, queues.ownAccount()))
        : target(action, caller, name);
  }

  /** A queue that will get messages, also if it is made only later. */
  private CompletableFuture<Resources> target(String action, Caller caller, QueueName name) {
    return queues.resolve(
        caller,
        mirror.find(name).isPresent(),
        () ->
            // Nothing is delivered to an unknown account, but the caller's policies still apply.
            mirror.find(name).isPresent() || queues.isAccount(name.account())
                ? known(action, caller, name)
                : AccessRequest.of(action, QueueDirectory.arn(caller, name), caller.account()));
  }

  private AccessRequest known(String action, Caller caller, QueueName name) {
    return mirror
        .find(name)
        .map(queue -> AccessRequest.of(action, caller.region(), queue))
        .orElseGet(
            () -> AccessRequest.of(action, QueueDirectory.arn(caller, name), name.account()));
  }
}
