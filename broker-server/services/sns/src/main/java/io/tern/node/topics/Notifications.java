package io.tern.node.topics;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.ResourceMirror;
import io.tern.node.queues.NotificationRendering;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.state.Bytes;
import io.tern.state.SubscriptionId;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.topics.envelope.Envelope;
import io.tern.topics.envelope.LambdaEvent;
import io.tern.topics.envelope.Links;
import io.tern.topics.envelope.Notice;
import io.tern.topics.envelope.QueueRendering;
import io.tern.topics.envelope.Signer;
import io.tern.topics.envelope.SigningIdentity;
import io.tern.topics.envelope.SubscriptionArns;
import io.tern.topics.envelope.TextOf;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published messages as their subscribers see them, with the cluster's keys from this node's
 * mirror: rendered for receivers at the leader, and for the world by delivery. Made at the start;
 * the keys are there before anybody is served.
 */
public final class Notifications implements NotificationRendering {
  private static final String ANY_ID = "00000000-0000-0000-0000-000000000000";

  /** What signs, and all that depends on it. */
  private record Signing(
      String keyId, Envelope envelope, LambdaEvent lambdaEvent, QueueRendering rendering) {}

  private final CatalogueMirror mirror;
  private final Links links;
  private final boolean isGuess;
  private volatile @Nullable SubscriptionArns arns;
  private volatile @Nullable Signing signing;

  /**
   * @param baseUrl where subscribers reach the cluster
   */
  public Notifications(CatalogueMirror mirror, String baseUrl) {
    this(mirror, baseUrl, false);
  }

  /**
   * @param isGuess whether the node does not know its name, so that a subscriber's own is better
   */
  public Notifications(CatalogueMirror mirror, String baseUrl, boolean isGuess) {
    this.mirror = mirror;
    this.links = new Links(baseUrl);
    this.isGuess = isGuess;
  }

  /**
   * The addresses in documents and mails.
   *
   * @param reachedAt where the subscriber reached the cluster; may be empty
   */
  public Links links(String reachedAt) {
    return isGuess && !reachedAt.isEmpty() ? new Links(reachedAt) : links;
  }

  /** The addresses in the notifications of a subscription. */
  public Links links(SubscriptionDefinition subscription) {
    return links(subscription.attributes().getOrDefault(SubscriptionAttributes.BASE_URL, ""));
  }

  /** The documents that the world gets, signed with the newest key. */
  public Envelope envelope() {
    return signing().envelope();
  }

  /** What functions are invoked with, signed with the newest key. */
  public LambdaEvent lambdaEvent() {
    return signing().lambdaEvent();
  }

  /** It does not read the disk, so a member of a list gets the ARN made from its number. */
  public String arn(String topicArn, SubscriptionId subscription) {
    return mirror
        .subscriptions()
        .find(subscription)
        .map(found -> arn(topicArn, found))
        .orElseGet(() -> arns().of(topicArn, subscription));
  }

  public String arn(String topicArn, SubscriptionDefinition subscription) {
    return arns().of(topicArn, subscription);
  }

  private SubscriptionArns arns() {
    SubscriptionArns known = arns;
    if (known == null) {
      known = new SubscriptionArns(mirror.sealingKey().join());
      arns = known;
    }
    return known;
  }

  /** Where its deliveries go, with the password if there is one. */
  public String endpoint(SubscriptionDefinition subscription) {
    return mirror.keyring().definitions().openEndpoint(subscription.endpoint());
  }

  /** A notification whole, as its documents are made of it. */
  public Notice notice(NotificationContent content, TopicMessage message) {
    SubscriptionId subscription = new SubscriptionId(content.getSubscription());
    return Notice.of(content, message, arn(message.getTopicArn(), subscription));
  }

  /** The same for a subscription that is at hand, and may be the member of a list. */
  public Notice notice(NotificationContent content, SubscriptionDefinition subscription) {
    TopicMessage message = content.getMessage();
    return Notice.of(content, message, arn(message.getTopicArn(), subscription));
  }

  @Override
  public Bytes plain(NotificationContent notification) {
    return rendered(notification, notification.getMessage());
  }

  /** A FIFO queue shows the deduplication id, another one does not: it may always be there. */
  private Bytes rendered(NotificationContent content, TopicMessage message) {
    Notice notice = notice(content, message);
    return Bytes.of(rendering(notice).message(notice, true).toByteArray());
  }

  private QueueRendering rendering(Notice notice) {
    if (!isGuess || notice.raw()) {
      return signing().rendering();
    }
    return mirror
        .subscriptions()
        .find(notice.subscription())
        .map(subscription -> new QueueRendering(envelope().with(links(subscription))))
        .orElseGet(() -> signing().rendering());
  }

  /**
   * Whether a queue can take the message at all.
   *
   * @param maximumBytes of the queue's messages
   */
  public boolean fits(TopicMessage message, String protocol, boolean raw, int maximumBytes) {
    Notice notice =
        new Notice(
            message,
            0,
            new SubscriptionId(0),
            message.getTopicArn() + ":" + ANY_ID,
            raw,
            false,
            TextOf.protocol(message, protocol));
    return signing().rendering().fits(notice, maximumBytes);
  }

  /** The id under which a queue's receivers see the message. */
  public static UUID queueMessageId(TopicMessage message, SubscriptionId subscription) {
    return QueueRendering.messageId(message, subscription.number(), false);
  }

  /** Whether the signing key need neither be waited for nor read. */
  boolean hasKeyAtHand() {
    Signing known = signing;
    return known != null
        && mirror
            .resources()
            .signingKey()
            .filter(key -> key.id().equals(known.keyId()))
            .isPresent();
  }

  private Signing signing() {
    ResourceMirror resources = mirror.resources();
    SigningKey key = resources.signingKey().orElseGet(() -> resources.firstSigningKey().join());
    Signing known = signing;
    if (known == null || !known.keyId().equals(key.id())) {
      Signer signer =
          new SignatureCache(
              new FastestSigner(SigningIdentity.of(mirror.keyring().definitions().open(key))));
      Envelope envelope = new Envelope(signer, links);
      known =
          new Signing(
              key.id(), envelope, new LambdaEvent(signer, links), new QueueRendering(envelope));
      signing = known;
    }
    return known;
  }
}
