package io.tern.node.sns;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.Pauses;
import io.tern.node.api.Replies;
import io.tern.proto.console.DeleteArchivedMessageRequest;
import io.tern.proto.console.DeleteArchivedMessageResult;
import io.tern.proto.console.PauseResult;
import io.tern.proto.console.PauseSubscriptionRequest;
import io.tern.proto.console.SearchArchiveRequest;
import io.tern.proto.console.SearchArchiveResult;
import io.tern.proto.peer.ArchiveCall;
import io.tern.protocols.MessageSearch;
import io.tern.state.ControlCommand;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import io.tern.state.TopicCommand;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicName;
import io.tern.state.catalogue.ArchivePolicy;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.GrpcLimits;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.topics.envelope.SubscriptionArn;
import io.tern.topics.policy.ArnChecks;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Pauses subscriptions, and searches and erases what topics have archived. */
record TopicControlApi(TopicConsoleApi.Ports ports, TopicDirectory directory) {

  void addTo(OperationHandlers table) {
    table.add("PauseSubscription", PauseSubscriptionRequest.class, this::pause);
    table.add("SearchArchive", SearchArchiveRequest.class, this::search);
    table.add("DeleteArchivedMessage", DeleteArchivedMessageRequest.class, this::delete);
  }

  static Map<String, String> auditFields(Message request) {
    return switch (request) {
      case PauseSubscriptionRequest pause ->
          Pauses.auditFields(pause.getPaused(), pause.getSeconds());
      case DeleteArchivedMessageRequest delete ->
          Map.of("number", Long.toString(delete.getNumber()));
      default -> Map.of();
    };
  }

  private CompletableFuture<PauseResult> pause(Caller caller, PauseSubscriptionRequest request) {
    SubscriptionArn arn = SubscriptionApi.named(request.getSubscriptionArn());
    long millis = Pauses.millis(request.getPaused(), request.getSeconds());
    Replies.requireLevel(ports.mirror(), FeatureLevel.QUEUE_CONTROLS);
    return new CatalogueEdits(ports.router(), ports.mirror(), _ -> {}, "the subscription")
        .edit(
            caller,
            () ->
                directory
                    .freshSubscription(caller, arn)
                    .thenApply(found ->
                        paused(found.orElseThrow(SnsErrors::subscriptionMissing), millis)));
  }

  private CatalogueEdits.Edit<PauseResult> paused(
      SubscriptionDefinition subscription, long millis) {
    if (subscription.protocol().equals(SubscriptionAttributes.SQS)) {
      throw Replies.invalid(
          "A subscription of a queue delivers at once, and keeps no messages. Pause the queue instead.");
    }
    if (subscription.subscription().isListed() || subscription.deliveryQueue() == null) {
      throw Replies.invalid(
          "A subscription cannot be paused while it is unconfirmed, or if it is a phone or a device in a subscriber list.");
    }
    long now = ports.clock().wallMillis();
    long until = millis == 0 || millis == ControlCommand.INDEFINITELY ? millis : now + millis;
    SortedMap<String, String> attributes = new TreeMap<>(subscription.attributes());
    attributes.put(SubscriptionAttributes.PAUSED_UNTIL, until == 0 ? "" : Long.toString(until));
    return new CatalogueEdits.Edit<>(
        new TopicDefinitionCommand.ReplaceSubscription(
            subscription.subscription(), subscription.revision(), attributes),
        Pauses.result(subscription.pausedUntilMillis(now), until));
  }

  private CompletableFuture<TopicDefinition> archived(Caller caller, String arn) {
    Replies.requireLevel(ports.mirror(), FeatureLevel.QUEUE_CONTROLS);
    TopicName name = SnsErrors.good(ArnChecks.topic("TopicArn", arn, caller.region()));
    return directory
        .freshTopic(caller, name)
        .thenApply(topic -> {
          if (ArchivePolicy.of(topic.attributes()) == null) {
            throw Replies.invalid("The topic has no archive.");
          }
          return topic;
        });
  }

  private CompletableFuture<SearchArchiveResult> search(
      Caller caller, SearchArchiveRequest request) {
    var _ = new MessageSearch(request.getContains());
    if (Integer.toUnsignedLong(request.getMaxMessages()) > GrpcLimits.PEEK_MESSAGES
        || request.getBeyond() + 1 <= 0) {
      throw Replies.invalid(
          "MaxMessages can be "
              + GrpcLimits.PEEK_MESSAGES
              + " at most, and Beyond must be the number of a message.");
    }
    return archived(caller, request.getTopicArn())
        .thenCompose(topic ->
            caller.bringHome(
                ports
                    .router()
                    .ask(
                        topic.partition(),
                        ArchiveSearch.CALL,
                        ArchiveCall.newBuilder()
                            .setTopic(topic.topic().number())
                            .setSearch(request)
                            .build())));
  }

  private CompletableFuture<DeleteArchivedMessageResult> delete(
      Caller caller, DeleteArchivedMessageRequest request) {
    return archived(caller, request.getTopicArn())
        .thenCompose(topic ->
            caller.bringHome(
                ports
                    .router()
                    .send(
                        topic.partition(),
                        new TopicCommand.DeleteArchived(topic.topic(), request.getNumber()))))
        .thenApply(reply -> {
          if (!(reply instanceof Reply.Done)) {
            throw Replies.unexpected(reply);
          }
          return DeleteArchivedMessageResult.getDefaultInstance();
        });
  }
}
