package io.tern.node.sqs;

import static io.tern.node.api.Replies.unexpected;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.PolicyChecks;
import io.tern.node.api.QueueDirectory;
import io.tern.node.api.Replies;
import io.tern.node.api.RequiredParameters;
import io.tern.node.queues.QueueCounts;
import io.tern.node.queues.QueueRouter;
import io.tern.proto.sqs.CreateQueueRequest;
import io.tern.proto.sqs.CreateQueueResult;
import io.tern.proto.sqs.DeleteQueueRequest;
import io.tern.proto.sqs.DeleteQueueResult;
import io.tern.proto.sqs.GetQueueAttributesRequest;
import io.tern.proto.sqs.GetQueueAttributesResult;
import io.tern.proto.sqs.GetQueueUrlRequest;
import io.tern.proto.sqs.GetQueueUrlResult;
import io.tern.proto.sqs.PurgeQueueRequest;
import io.tern.proto.sqs.PurgeQueueResult;
import io.tern.proto.sqs.SetQueueAttributesRequest;
import io.tern.proto.sqs.SetQueueAttributesResult;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.FeatureLevel;
import io.tern.state.QueueName;
import io.tern.state.Reply;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The operations on queues themselves: create, find, describe, change, purge, delete. */
final class QueueApi {
  /** Two are enough unless the queue's attributes change at the same time. */
  private static final int SPREAD_TRIES = 5;

  private final QueueRouter queues;
  private final QueueDirectory directory;
  private final CatalogueEdits catalogue;
  private final PolicyChecks policies;
  private final long ruleMillis;
  private final boolean keepsDeleted;
  private final QueueEncryption encryption;
  private final QueueRegions regions;

  /**
   * Makes the operations.
   *
   * @param relaxed true turns off the 60-second rules of purge and re-create
   */
  QueueApi(
      QueueRouter queues,
      QueueDirectory directory,
      CatalogueEdits catalogue,
      PolicyChecks policies,
      boolean relaxed,
      boolean isTestMode) {
    this.keepsDeleted = !isTestMode;
    this.queues = queues;
    this.directory = directory;
    this.catalogue = catalogue;
    this.policies = policies;
    this.ruleMillis = relaxed ? 0 : Limits.PURGE_INTERVAL_MILLIS;
    this.encryption = new QueueEncryption(directory.protections());
    this.regions = new QueueRegions(directory, relaxed);
  }

  /** Enters the operations. */
  void addTo(OperationHandlers table) {
    table.add("CreateQueue", CreateQueueRequest.class, this::createQueue);
    table.add("DeleteQueue", DeleteQueueRequest.class, this::deleteQueue);
    table.add("GetQueueUrl", GetQueueUrlRequest.class, this::getQueueUrl);
    table.add("GetQueueAttributes", GetQueueAttributesRequest.class, this::getQueueAttributes);
    table.add("SetQueueAttributes", SetQueueAttributesRequest.class, this::setQueueAttributes);
    table.add("PurgeQueue", PurgeQueueRequest.class, this::purgeQueue);
  }

  CompletableFuture<CreateQueueResult> createQueue(Caller caller, CreateQueueRequest request) {
    Replies.require(request.getQueueName(), "QueueName");
    QueueNames.check(request.getQueueName(), request.getAttributesMap());
    QueueName name = new QueueName(caller.account(), request.getQueueName());
    Optional<QueueDefinition> existing = directory.mirror().find(name);
    Map<String, String> given =
        existing
            .map(queue -> QueueAttributeViews.alike(queue, request.getAttributesMap()))
            .orElse(request.getAttributesMap());
    SortedMap<String, String> attributes =
        encryption.ofCreation(
            existing.orElse(null), QueueAttributeViews.normalised(name.name(), given));
    TagChecks.checkLimits(
        request.getTagsMap(), existing.map(QueueDefinition::tags).orElseGet(TreeMap::new));
    TagChecks.check(name.name(), request.getTagsMap());
    checkPolicies(
        caller,
        name,
        existing.map(QueueDefinition::attributes).orElseGet(TreeMap::new),
        attributes);
    return catalogue
        .run(
            caller,
            new Command.CreateQueue(
                name,
                regions.withRegion(caller, attributes),
                new TreeMap<>(request.getTagsMap()),
                ruleMillis))
        .thenApply(done ->
            CreateQueueResult.newBuilder().setQueueUrl(directory.url(caller, name)).build());
  }

  CompletableFuture<DeleteQueueResult> deleteQueue(Caller caller, DeleteQueueRequest request) {
    return directory
        .fresh(caller, directory.named(caller, request.getQueueUrl()))
        .thenApply(queue -> regions.requireAtHome(caller, queue))
        .thenCompose(queue -> caller.bringHome(deletion(queue)))
        .thenCompose(command -> catalogue.run(caller, command))
        .thenApply(done -> DeleteQueueResult.getDefaultInstance());
  }

  /** A queue is kept for an undelete unless it is known to be empty. */
  private CompletableFuture<Command.CatalogueCommand> deletion(QueueDefinition queue) {
    if (!keepsDeleted || !FeatureLevel.QUEUE_CONTROLS.in(directory.mirror().cluster().logic())) {
      return CompletableFuture.completedFuture(new Command.DeleteQueue(queue.queue()));
    }
    return queues
        .inspect(queue)
        .exceptionally(_ -> Optional.empty())
        .thenApply(counts -> {
          long messages =
              counts.map(each -> each.visible() + each.inFlight() + each.delayed()).orElse(0L);
          return counts.isPresent() && messages == 0
              ? new Command.DeleteQueue(queue.queue())
              : new ControlCommand.DeleteAndKeep(queue.queue(), messages);
        });
  }

  CompletableFuture<GetQueueUrlResult> getQueueUrl(Caller caller, GetQueueUrlRequest request) {
    Replies.require(request.getQueueName(), "QueueName");
    String owner =
        request.getQueueOwnerAwsAccountId().isEmpty()
            ? caller.account()
            : request.getQueueOwnerAwsAccountId();
    // Another node may just have deleted the queue.
    return directory
        .recent(caller, new QueueName(owner, request.getQueueName()))
        .thenApply(queue ->
            GetQueueUrlResult.newBuilder()
                .setQueueUrl(directory.url(caller, queue.name()))
                .build());
  }

  CompletableFuture<GetQueueAttributesResult> getQueueAttributes(
      Caller caller, GetQueueAttributesRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    List<String> wanted = request.getAttributeNamesList();
    return directory
        .fresh(caller, name)
        .thenCompose(queue -> {
          QueueAttributeViews.checkWanted(wanted);
          if (!QueueAttributeViews.wantsCounts(wanted)) {
            return CompletableFuture.completedFuture(
                QueueAttributeViews.view(
                    queue,
                    QueueDirectory.arn(caller, name),
                    new QueueCounts(0, 0, 0, List.of()),
                    wanted));
          }
          return caller
              .bringHome(queues.inspect(queue))
              .thenApply(counts ->
                  QueueAttributeViews.view(
                      queue,
                      QueueDirectory.arn(caller, name),
                      counts.orElseThrow(
                          () -> new TernException(ErrorCode.QUEUE_DOES_NOT_EXIST, "")),
                      wanted));
        })
        .thenApply(attributes ->
            GetQueueAttributesResult.newBuilder()
                .putAllAttributes(encryption.reported(attributes))
                .build());
  }

  CompletableFuture<SetQueueAttributesResult> setQueueAttributes(
      Caller caller, SetQueueAttributesRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    RequiredParameters.check(request);
    return directory
        .fresh(caller, name)
        .thenCompose(queue -> {
          SortedMap<String, String> changes =
              QueueAttributeViews.changes(queue, request.getAttributesMap());
          encryption.checkChange(queue, changes);
          checkPolicies(caller, name, queue.attributes(), changes);
          return change(caller, queue, changes, SPREAD_TRIES);
        })
        .thenApply(done -> SetQueueAttributesResult.getDefaultInstance());
  }

  private void checkPolicies(
      Caller caller, QueueName name, Map<String, String> stored, Map<String, String> given) {
    QueueDirectory.requireRegionOfArn(
        directory.mirror(),
        caller,
        given.getOrDefault(QueueAttributes.REDRIVE_POLICY, ""),
        Replies::invalid);
    policies.check(
        QueueDirectory.arn(caller, name),
        stored.get(QueueAttributes.POLICY),
        given.get(QueueAttributes.POLICY),
        QueuePolicies::unusable);
  }

  /**
   * Changes the attributes. A queue that is to be spread over more partitions is so after two steps
   * or more of the same command: its new parts must be there before messages go to them.
   */
  private CompletableFuture<Void> change(
      Caller caller, QueueDefinition queue, SortedMap<String, String> attributes, int tries) {
    CompletableFuture<Void> done =
        catalogue
            .run(caller, new Command.SetQueueAttributes(queue.queue(), attributes))
            .thenAccept(_ -> {});
    String partitions = attributes.getOrDefault(QueueAttributes.PARTITIONS, "");
    if (partitions.isEmpty()) {
      return done;
    }
    return done.thenCompose(_ -> directory.fresh(caller, queue.name()))
        .thenCompose(now -> {
          if (partitions.equals(Integer.toString(now.declaredParts()))) {
            return CompletableFuture.completedFuture(null);
          }
          return tries > 1
              ? change(caller, queue, attributes, tries - 1)
              : CompletableFuture.failedFuture(new TernException(ErrorCode.SERVICE_UNAVAILABLE));
        });
  }

  CompletableFuture<PurgeQueueResult> purgeQueue(Caller caller, PurgeQueueRequest request) {
    QueueName name = directory.named(caller, request.getQueueUrl());
    return directory
        .recent(caller, name)
        .thenApply(queue -> regions.requireAtHome(caller, queue))
        .thenCompose(queue -> caller.bringHome(queues.purge(queue, ruleMillis)))
        .thenApply(reply ->
            switch (reply) {
              case Reply.Done _ -> PurgeQueueResult.getDefaultInstance();
              case Reply.Rejected rejected
                  when rejected.code() == ErrorCode.PURGE_QUEUE_IN_PROGRESS ->
                  throw new TernException(
                      rejected.code(),
                      "Only one PurgeQueue operation on "
                          + name.name()
                          + " is allowed every 60 seconds.");
              default -> throw unexpected(reply);
            });
  }
}
