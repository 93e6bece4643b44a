package io.tern.node.sns;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.raft.RaftFailure;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.CreateTopic;
import io.tern.state.TopicDefinitionCommand.Subscribe;
import io.tern.state.TopicDefinitionCommand.Unsubscribe;
import io.tern.state.TopicName;
import io.tern.state.catalogue.DirectMessages;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.topics.policy.Protocol;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The topic that messages to single devices and telephones go through, one for each account and
 * region: so they are stored before they are acknowledged, and tried again like others. Made when
 * the first such message is published. Its name is none that a caller can give, and no list has it.
 * Each platform application has its own subscription, so that none waits behind another.
 */
final class DirectTopics {
  /** How many of them an account has in a region. */
  static final int MOST = 1;

  private static final SortedMap<String, String> NOTHING = Collections.emptySortedMap();

  private final TopicDirectory directory;
  private final CatalogueEdits catalogue;

  DirectTopics(TopicDirectory directory, CatalogueEdits catalogue) {
    this.directory = directory;
    this.catalogue = catalogue;
  }

  /** The topic, with a subscription for the recipient. */
  CompletableFuture<TopicDefinition> topic(Caller caller, String protocol, String recipient) {
    TopicName name = new TopicName(caller.region(), caller.account(), DirectMessages.TOPIC);
    boolean isOwn =
        Arn.split(recipient).filter(arn -> arn.account().equals(caller.account())).isPresent();
    if (!isOwn) {
      return topic(caller, name, protocol, DirectMessages.SHARED);
    }
    return topic(caller, name, protocol, DirectMessages.endpointFor(recipient))
        .exceptionallyCompose(failure ->
            RaftFailure.causeOf(failure) instanceof TernException refusal
                    && refusal.code() == ErrorCode.SUBSCRIPTION_LIMIT_EXCEEDED
                ? topic(caller, name, protocol, DirectMessages.SHARED)
                : CompletableFuture.failedFuture(failure));
  }

  /** Removes the subscription of an application that has been deleted. */
  CompletableFuture<?> forget(Caller caller, ResourceKey application) {
    TopicName name =
        new TopicName(application.region(), application.account(), DirectMessages.TOPIC);
    String endpoint = DirectMessages.endpointFor("/" + application.name() + "/");
    return directory
        .freshTopicIfAny(caller, name)
        .thenCompose(topic ->
            topic
                .flatMap(found -> subscription(found, Protocol.APPLICATION.text(), endpoint))
                .map(own -> catalogue.run(caller, new Unsubscribe(own.subscription(), false)))
                .orElseGet(() -> CompletableFuture.completedFuture(new Reply.Done())));
  }

  private CompletableFuture<TopicDefinition> topic(
      Caller caller, TopicName name, String protocol, String endpoint) {
    return directory
        .mirror()
        .topic(name)
        .filter(topic -> subscription(topic, protocol, endpoint).isPresent())
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> make(caller, name, protocol, endpoint));
  }

  private Optional<SubscriptionDefinition> subscription(
      TopicDefinition topic, String protocol, String endpoint) {
    return directory
        .mirror()
        .subscriptions()
        .withEndpointLike(topic.topic(), endpoint)
        .filter(known -> known.protocol().equals(protocol) && known.endpoint().equals(endpoint))
        .findFirst();
  }

  private CompletableFuture<TopicDefinition> make(
      Caller caller, TopicName name, String protocol, String endpoint) {
    return catalogue
        .run(caller, new CreateTopic(name, NOTHING, new TreeMap<>()))
        .thenCompose(_ -> directory.freshTopic(caller, name))
        .thenCompose(topic ->
            catalogue.run(
                caller,
                new Subscribe(topic.topic(), protocol, endpoint, caller.account(), NOTHING, true)))
        .thenCompose(_ -> directory.freshTopic(caller, name));
  }
}
