package io.tern.node.links;

import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.Permission;
import io.tern.node.catalogue.LinkKeys;
import io.tern.node.config.RandomIds;
import io.tern.node.metrics.Connector;
import io.tern.node.secrets.Keyring;
import io.tern.node.service.Definition;
import io.tern.node.service.ResourceType;
import io.tern.proto.connectors.ConnectorGrant;
import io.tern.proto.links.Link;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A link as the catalogue stores it.
 *
 * @param account of the local queue
 * @param epoch in which it was created or resumed; empty if an operator has paused it
 * @param id tells links of the same name apart
 * @param revision 0 until it is stored
 */
record LinkDefinition(
    Link link, String account, String epoch, long id, long revision, ConnectorGrant grant)
    implements Definition {

  static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "Tern::Links::Link", "link", "tern", "link/", "tern:DescribeLinks", "tern:DescribeLinks");

  private static final String KIND = "kind";
  private static final String REMOTE = "remote";
  private static final String REMOTE_QUEUE = "remoteQueue";
  private static final String EPOCH = "epoch";
  private static final String ID = "id";
  private static final String AUTHOR = "author";
  private static final String AUTHOR_ID = "authorId";
  private static final String ENDS_WITH_AUTHOR = "endsWithAuthor";

  /** A link that is not stored yet. */
  static LinkDefinition create(Link link, String account, String epoch, ConnectorGrant grant) {
    return new LinkDefinition(
        link, account, epoch, RandomIds.next().getLeastSignificantBits(), 0, grant);
  }

  /**
   * @param currentEpoch see {@link LinkKeys#EPOCH}
   */
  static LinkDefinition of(ResourceDefinition resource, String currentEpoch) {
    Map<String, String> stored = resource.attributes();
    QueueName queue = LinkKeys.localQueue(resource);
    String epoch = stored.getOrDefault(EPOCH, "");
    String name = LinkKeys.name(resource.key());
    Link link =
        Link.newBuilder()
            .setName(name)
            .setAccount(name.startsWith(queue.account() + ":") ? queue.account() : "")
            .setKind(Link.Kind.valueOf(stored.getOrDefault(KIND, "")))
            .setQueue(queue.name())
            .setRemote(stored.getOrDefault(REMOTE, ""))
            .setRemoteQueue(stored.getOrDefault(REMOTE_QUEUE, ""))
            .setPaused(epoch.isEmpty() || !epoch.equals(currentEpoch))
            .build();
    long id = Long.parseLong(stored.getOrDefault(ID, ""));
    ConnectorGrant grant =
        ConnectorGrant.newBuilder()
            .setAuthorArn(stored.getOrDefault(AUTHOR, ""))
            .setAuthorId(stored.getOrDefault(AUTHOR_ID, ""))
            .setEndsWithAuthor(stored.containsKey(ENDS_WITH_AUTHOR))
            .build();
    return new LinkDefinition(link, queue.account(), epoch, id, resource.revision(), grant);
  }

  @Override
  public SortedMap<String, String> attributes(Keyring keyring) {
    SortedMap<String, String> attributes = new TreeMap<>();
    attributes.put(ID, Long.toString(id));
    attributes.put(KIND, link.getKind().name());
    attributes.put(LinkKeys.ACCOUNT, account);
    attributes.put(LinkKeys.QUEUE, link.getQueue());
    attributes.put(REMOTE, link.getRemote());
    attributes.put(REMOTE_QUEUE, link.getRemoteQueue());
    attributes.put(EPOCH, epoch);
    if (!grant.getAuthorArn().isEmpty()) {
      attributes.put(AUTHOR, grant.getAuthorArn());
      attributes.put(AUTHOR_ID, grant.getAuthorId());
    }
    if (grant.getEndsWithAuthor()) {
      attributes.put(ENDS_WITH_AUTHOR, "true");
    }
    return ServiceDefinitions.identified(attributes, id);
  }

  @Override
  public String arn() {
    return TYPE.arn("", account, name());
  }

  @Override
  public String displayName() {
    return name();
  }

  LinkDefinition in(String newEpoch) {
    return new LinkDefinition(link, account, newEpoch, id, revision, grant);
  }

  LinkDefinition with(ConnectorGrant newGrant) {
    return new LinkDefinition(link, account, epoch, id, revision, newGrant);
  }

  String name() {
    return link.getName();
  }

  QueueName queue() {
    return new QueueName(account, link.getQueue());
  }

  Connector connector() {
    return new Connector("link", "", account, name());
  }

  /** What it does with its local queue. The buffer queue of a topic's link is the link's own. */
  ConnectorNeeds needs(String region) {
    List<String> actions =
        switch (link.getKind()) {
          case PULL -> List.of("sqs:SendMessage");
          case TOPIC -> List.of();
          default -> List.of("sqs:ReceiveMessage", "sqs:DeleteMessage");
        };
    return new ConnectorNeeds(
        TYPE.arn(region, account, name()),
        grant,
        List.of(),
        actions.stream().map(action -> Permission.of(action, Arn.of(region, queue()))).toList());
  }

  /** Whether it belongs to that account, in a cluster whose own account is the other. */
  boolean isOf(String asked, String ownAccount) {
    return asked.equals(link.getAccount().isEmpty() ? ownAccount : link.getAccount());
  }

  boolean isPull() {
    return link.getKind() == Link.Kind.PULL;
  }

  boolean isFifo() {
    return Arn.isFifo(link.getQueue());
  }

  boolean isPausedByRestore() {
    return link.getPaused() && !epoch.isEmpty();
  }

  /** What messages carry that have crossed it. It changes with every revision. */
  String mark() {
    return Long.toUnsignedString(id + revision, Character.MAX_RADIX);
  }
}
