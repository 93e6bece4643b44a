package io.tern.node.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.api.Caller;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.service.NodeContext;
import io.tern.node.sqs.LinkedQueues;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.protocols.signature.Sha256;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.TopicName;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.SubscriptionState;
import io.tern.state.limits.QueueAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the link by which topics deliver to a remote queue. Notifications wait in an ordinary
 * queue, the link's buffer, so publishers never wait for the remote.
 */
final class TopicLinks {
  private static final int NAME_CHARACTERS = 56;
  private static final int DIGEST_CHARACTERS = 12;

  private final CatalogueMirror mirror;
  private final LinkDirectory directory;
  private final String account;

  TopicLinks(NodeContext node, LinkDirectory directory) {
    this.mirror = node.mirror();
    this.directory = directory;
    this.account = node.directory().ownAccount();
  }

  /** The remote that a topic would deliver to. Only the cluster's own account may use remotes. */
  Optional<String> remoteOf(TopicName topic, String queueArn) {
    if (!topic.account().equals(account) || Arn.queue(queueArn).isEmpty()) {
      return Optional.empty();
    }
    return SubscribedQueues.remote(mirror, queueArn);
  }

  /** Creates the buffer and the link, as far as they do not exist. Blocks. */
  void link(Caller caller, String remote, String queueArn) {
    QueueName buffer = new QueueName(account, bufferName(queueArn));
    Link link =
        Link.newBuilder()
            .setName(queueArn)
            .setKind(Link.Kind.TOPIC)
            .setQueue(buffer.name())
            .setRemote(remote)
            .setRemoteQueue(queueArn)
            .build();
    if (directory.link(queueArn).isEmpty()) {
      directory.checkNew(link);
    }
    if (mirror.find(buffer).isEmpty()) {
      directory.edit(caller, () -> LinkedQueues.creation(buffer, attributes(buffer)));
    }
    if (directory.link(queueArn).isEmpty()) {
      directory.create(caller, link, ConnectorGrant.getDefaultInstance());
    }
  }

  /** Links the queues of a remote that were subscribed before it was declared. Blocks. */
  void linkSubscribed(Caller caller, Remote remote) {
    if (remote.getQueueArnsCount() == 0) {
      return;
    }
    mirror
        .subscriptions()
        .all()
        .filter(each -> each.state() == SubscriptionState.CONFIRMED)
        .filter(each ->
            remote.getQueueArnsList().stream()
                .anyMatch(arns -> SubscribedQueues.covers(arns, each.endpoint())))
        .filter(each ->
            mirror
                .topic(each.topic())
                .flatMap(topic -> remoteOf(topic.name(), each.endpoint()))
                .isPresent())
        .map(SubscriptionDefinition::endpoint)
        .distinct()
        .forEach(queueArn -> link(caller, remote.getName(), queueArn));
  }

  /** Whether a topic delivers to the remote queue. */
  boolean isSubscribed(String queueArn) {
    return Arn.queue(queueArn).stream()
        .flatMap(mirror.subscriptions()::feeding)
        .anyMatch(each -> each.endpoint().equals(queueArn));
  }

  /** Tells which queue it is for, and differs for queues of the same name. */
  static String bufferName(String queueArn) {
    String name = Arn.queue(queueArn).orElseThrow().name().replace(QueueAttributes.FIFO_SUFFIX, "");
    return "link-%s-%s%s"
        .formatted(
            name.substring(0, Math.min(name.length(), NAME_CHARACTERS)),
            Sha256.digest(queueArn.getBytes(UTF_8)).substring(0, DIGEST_CHARACTERS),
            Arn.isFifo(queueArn) ? QueueAttributes.FIFO_SUFFIX : "");
  }

  private static Map<String, String> attributes(QueueName buffer) {
    Map<String, String> attributes = new HashMap<>();
    attributes.put(QueueAttributes.POLICY, policy(buffer));
    attributes.put(
        QueueAttributes.MESSAGE_RETENTION_PERIOD, Long.toString(LinkLimits.BUFFER_SECONDS));
    if (Arn.isFifo(buffer.name())) {
      attributes.put(QueueAttributes.FIFO_QUEUE, "true");
      attributes.put(QueueAttributes.DEDUPLICATION_SCOPE, QueueAttributes.SCOPE_GROUP);
    }
    return attributes;
  }

  /** A cluster with strict deliveries asks for a policy also within one account. */
  private static String policy(QueueName buffer) {
    return """
    {"Version":"2012-10-17","Statement":[{"Effect":"Allow",\
    "Principal":{"Service":"sns.amazonaws.com"},"Action":"sqs:SendMessage",\
    "Resource":"arn:*:sqs:*:%1$s:%2$s",\
    "Condition":{"StringEquals":{"aws:SourceAccount":"%1$s"}}}]}\
    """
        .formatted(buffer.account(), buffer.name());
  }
}
