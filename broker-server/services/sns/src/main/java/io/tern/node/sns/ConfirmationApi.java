package io.tern.node.sns;

import static io.tern.node.sns.SnsErrors.good;
import static io.tern.node.sns.SnsErrors.invalid;
import static io.tern.node.sns.SnsErrors.plain;
import static io.tern.node.sns.SnsErrors.require;

import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.config.WallClock;
import io.tern.proto.sns.ConfirmSubscriptionRequest;
import io.tern.proto.sns.ConfirmSubscriptionResult;
import io.tern.proto.sns.UnsubscribeRequest;
import io.tern.proto.sns.UnsubscribeResult;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionCommand.ConfirmSubscription;
import io.tern.state.TopicDefinitionCommand.Unsubscribe;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.topics.envelope.SubscriptionArn;
import io.tern.topics.policy.ArnChecks;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Confirming and ending subscriptions: what links in documents and mails lead to, too. */
final class ConfirmationApi {
  private final TopicDirectory directory;
  private final CatalogueEdits catalogue;
  private final ConfirmationTokens tokens;
  private final ConfirmationRequests questions;
  private final WallClock clock;

  ConfirmationApi(
      TopicDirectory directory,
      CatalogueEdits catalogue,
      ConfirmationTokens tokens,
      ConfirmationRequests questions,
      WallClock clock) {
    this.directory = directory;
    this.catalogue = catalogue;
    this.tokens = tokens;
    this.questions = questions;
    this.clock = clock;
  }

  void addTo(OperationHandlers table) {
    table.add("ConfirmSubscription", ConfirmSubscriptionRequest.class, this::confirmSubscription);
    table.add("Unsubscribe", UnsubscribeRequest.class, this::unsubscribe);
  }

  /** The token says which subscription; of the topic's ARN only region and account count. */
  CompletableFuture<ConfirmSubscriptionResult> confirmSubscription(
      Caller caller, ConfirmSubscriptionRequest request) {
    require(request.hasTopicArn(), "topicArn");
    require(request.hasToken(), "token");
    TopicName name =
        Arn.topic(request.getTopicArn())
            .filter(topic -> !caller.signed() || topic.region().equals(caller.region()))
            .filter(topic ->
                topic.account().equals(caller.account())
                    || directory.mirror().topic(topic).isPresent())
            .orElseThrow(() -> invalid("Topic"));
    if (!ConfirmationTokens.isToken(request.getToken())) {
      throw plain("Invalid token");
    }
    SubscriptionId subscription =
        tokens
            .open(request.getToken(), clock.wallMillis())
            .orElseThrow(() -> invalid("Token"))
            .subscription();
    boolean isProtected =
        caller.signed() && request.getAuthenticateOnUnsubscribe().equalsIgnoreCase("true");
    return directory
        .readFresh(caller, () -> topicOf(subscription))
        .thenCompose(topic -> {
          checkTopic(caller, topic.orElse(null), name);
          return catalogue.run(
              caller, new ConfirmSubscription(subscription, isProtected, isProtected));
        })
        .thenCompose(_ -> directory.readFresh(caller, () -> arnOf(subscription)))
        .thenApply(found ->
            found
                .map(arn -> ConfirmSubscriptionResult.newBuilder().setSubscriptionArn(arn).build())
                .orElseThrow(() -> invalid("Token")));
  }

  /**
   * Without a signature only the topic itself tells which region is right. With one, the caller's
   * permission was checked for the named topic, and says nothing about another account's.
   */
  private static void checkTopic(Caller caller, @Nullable TopicDefinition topic, TopicName named) {
    if (topic != null
        && (!topic.name().region().equals(named.region())
            || (caller.signed() && !topic.name().account().equals(named.account())))) {
      throw invalid("Topic");
    }
  }

  private Optional<String> arnOf(SubscriptionId subscription) {
    return directory
        .mirror()
        .recipients()
        .subscription(subscription)
        .flatMap(found -> directory.topicIfAny(found).map(topic -> directory.arn(topic, found)));
  }

  private Optional<TopicDefinition> topicOf(SubscriptionId subscription) {
    return directory
        .mirror()
        .recipients()
        .subscription(subscription)
        .flatMap(directory::topicIfAny);
  }

  CompletableFuture<UnsubscribeResult> unsubscribe(Caller caller, UnsubscribeRequest request) {
    SubscriptionArn arn =
        good(
            ArnChecks.subscription(
                "SubscriptionArn",
                request.hasSubscriptionArn() ? request.getSubscriptionArn() : null));
    return directory
        .freshSubscription(caller, arn)
        .thenCompose(found ->
            found
                .map(subscription -> end(caller, subscription))
                .orElseGet(() ->
                    CompletableFuture.completedFuture(UnsubscribeResult.getDefaultInstance())));
  }

  /** Whoever followed a link may not be the owner, who is asked and may take it back. */
  private CompletableFuture<UnsubscribeResult> end(
      Caller caller, SubscriptionDefinition subscription) {
    if (!caller.signed() && subscription.protectedUnsubscribe()) {
      throw new TernException(ErrorCode.AUTHORIZATION_ERROR);
    }
    TopicDefinition topic = directory.topicOf(subscription);
    return catalogue
        .run(caller, new Unsubscribe(subscription.subscription(), !caller.signed()))
        .thenApply(_ -> {
          if (!caller.signed()) {
            questions.askToRestore(caller, topic, subscription);
          }
          return UnsubscribeResult.getDefaultInstance();
        });
  }
}
