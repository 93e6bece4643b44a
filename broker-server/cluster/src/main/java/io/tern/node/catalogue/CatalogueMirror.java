package io.tern.node.catalogue;

import io.tern.node.secrets.Keyring;
import io.tern.proto.keys.KeyringContent;
import io.tern.state.AppliedEntry;
import io.tern.state.Bytes;
import io.tern.state.CatalogueImage;
import io.tern.state.Change;
import io.tern.state.MembershipChange;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import io.tern.state.RecipientChange;
import io.tern.state.ReplicatedMachine;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionChange;
import io.tern.state.TopicId;
import io.tern.state.TopicName;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.DeletedQueue;
import io.tern.state.catalogue.Placement;
import io.tern.state.catalogue.QueueDefinition;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.Secret;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.crossing.CrossingImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The catalogue as this node's replica knows it. Written by the catalogue's apply thread, read by
 * requests without a network call; one that must not miss anything passes a barrier first.
 */
public final class CatalogueMirror {

  private final ConcurrentSkipListMap<QueueName, QueueDefinition> byName =
      new ConcurrentSkipListMap<>();
  private final DeadLetterSources deadLetterSources = new DeadLetterSources(byName::containsKey);
  private final QueueSpread spread = new QueueSpread();
  private final MovedQueues moved = new MovedQueues();
  private final StoppedQueues stopped = new StoppedQueues();
  private final SettledOutboxes outboxes = new SettledOutboxes();

  private final AtomicLong queueChanges = new AtomicLong();

  private final CompletableFuture<Bytes> sealingKey = new CompletableFuture<>();
  private final Keyring keyring = new Keyring();
  private volatile Bytes storedKey = Bytes.EMPTY;
  private final TopicMirror topics = new TopicMirror();
  private final SubscriptionMirror subscriptions = new SubscriptionMirror();
  private final ResourceMirror resources = new ResourceMirror();
  private final ClusterMirror cluster = new ClusterMirror();

  private final StoredRecipients recipients = new StoredRecipients(subscriptions, resources);
  private volatile long index;

  /** Of the entry that is being applied; only its thread knows it. */
  private long wallMillis;

  private final Function<Bytes, LongFunction<UUID>> subscriptionIds;

  /**
   * @param subscriptionIds makes, of the sealing key, what gives a subscription's number the id in
   *     its ARN
   */
  public CatalogueMirror(Function<Bytes, LongFunction<UUID>> subscriptionIds) {
    this.subscriptionIds = subscriptionIds;
  }

  /** Called by the catalogue's apply thread after a start and when a checkpoint was installed. */
  public void opened(ReplicatedMachine machine) {
    if (machine instanceof CatalogueMachine catalogue) {
      recipients.opened(catalogue.topics().rows());
      load(catalogue.image());
    }
  }

  /** Called by the catalogue's apply thread after each entry, on every node. */
  public void entryApplied(AppliedEntry applied) {
    for (Change change : applied.changes()) {
      note(change);
    }
    topics.entryEnded();
  }

  /** Called by the catalogue's apply thread before the mirror shows that entry or checkpoint. */
  public void reaches(long newIndex) {
    index = Math.max(0, newIndex);
  }

  /** The mirror shows nothing of a later entry than this. */
  public long index() {
    return index;
  }

  /** What seals and opens; it gets its keys from whoever has the master key. */
  public Keyring keyring() {
    return keyring;
  }

  /** The keyring as the catalogue has it, wrapped; empty for a cluster without a master key. */
  public Bytes storedKeyring() {
    return Secret.keyringIn(storedKey);
  }

  /** The master key has opened the cluster's keys. */
  public void unwrapped(KeyringContent keys) {
    keyring.take(keys);
    offerSealingKey();
  }

  /** Completed once the cluster has a feature level that this version serves. */
  public CompletableFuture<Void> hasServedLevel() {
    return cluster.hasServedLevel();
  }

  /** Completed once the cluster is initialized, and its keyring is open if it has one. */
  public CompletableFuture<Bytes> sealingKey() {
    return sealingKey;
  }

  public Optional<QueueDefinition> find(QueueName name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** The newest version of a definition that was found earlier; that one if the queue is gone. */
  public QueueDefinition newest(QueueDefinition queue) {
    QueueDefinition known = byName.get(queue.name());
    return known != null && known.queue().equals(queue.queue()) ? known : queue;
  }

  public StoppedQueues stoppedQueues() {
    return stopped;
  }

  public MovedQueues movedQueues() {
    return moved;
  }

  /** Queues of the account whose names begin with the prefix, by name, after the one given. */
  public List<QueueDefinition> list(String account, String prefix, String after, int most) {
    return list(account, prefix, after, most, _ -> true);
  }

  /** The same for the queues that pass a test. */
  public List<QueueDefinition> list(
      String account, String prefix, String after, int most, Predicate<QueueDefinition> isWanted) {
    List<QueueDefinition> found = new ArrayList<>();
    String from = after.compareTo(prefix) > 0 ? after : prefix;
    for (QueueDefinition queue :
        byName.tailMap(new QueueName(account, from), !from.equals(after)).values()) {
      QueueName name = queue.name();
      if (found.size() == most
          || !name.account().equals(account)
          || !name.name().startsWith(prefix)) {
        break;
      }
      if (isWanted.test(queue)) {
        found.add(queue);
      }
    }
    return found;
  }

  /** Whether any queue has this one as its dead-letter queue. */
  public boolean isDeadLetterQueue(QueueName queue) {
    return deadLetterSources.isTarget(queue);
  }

  /** Queues that have this one as their dead-letter queue, by name, after the one given. */
  public List<QueueName> deadLetterSources(QueueName queue, String after, int most) {
    return deadLetterSources.of(queue, new QueueName(queue.account(), after), most);
  }

  /** Queues that name a dead-letter queue which is not there. */
  public List<QueueName> withoutDeadLetterQueue(int most) {
    return deadLetterSources.orphans(most);
  }

  /** The queues of an account as they come and go; {@link #queuesOf} counts them faster. */
  public NavigableMap<QueueName, QueueDefinition> ofAccount(String account) {
    return Collections.unmodifiableNavigableMap(
        byName.subMap(new QueueName(account, ""), new QueueName(account + '\0', "")));
  }

  public long queuesOf(String account) {
    return spread.of(account);
  }

  /** The queues of the account that others name for their dead letters, in no order. */
  public Stream<QueueName> deadLetterQueues(String account) {
    return deadLetterSources.targets(account);
  }

  public TopicMirror topics() {
    return topics;
  }

  public SubscriptionMirror subscriptions() {
    return subscriptions;
  }

  public StoredRecipients recipients() {
    return recipients;
  }

  public ResourceMirror resources() {
    return resources;
  }

  /** Nodes, placements and settings, as they stand now. */
  public KnownCluster cluster() {
    return cluster.now();
  }

  /** Where the replicas of the partition are. */
  public Placement placement(PartitionId partition) {
    return cluster().membership().placement(partition);
  }

  /** Counts changes of queues, so that whoever keeps what he found knows when to look again. */
  public long queueChanges() {
    return queueChanges.get();
  }

  public Optional<TopicDefinition> topic(TopicName name) {
    return topics.find(name);
  }

  public Optional<TopicDefinition> topic(TopicId topic) {
    return topics.find(topic);
  }

  /** By the last part of its ARN; of every state. */
  public Optional<SubscriptionDefinition> subscription(UUID id) {
    return subscriptions.find(id);
  }

  public Optional<ResourceDefinition> resource(ResourceKey key) {
    return resources.find(key);
  }

  /** Those of the kind whose names begin with the prefix, by name, after the one given. */
  public List<ResourceDefinition> resources(
      ResourceKind kind, String region, String account, String prefix, String after, int most) {
    return resources.list(kind, region, account, prefix, after, most);
  }

  /** Every queue, by name, as they come and go. */
  public Collection<QueueDefinition> allQueues() {
    return Collections.unmodifiableCollection(byName.values());
  }

  public int queues() {
    return byName.size();
  }

  /** Queues that live in the partition. */
  public long queuesIn(PartitionId partition) {
    return spread.in(partition);
  }

  /** Completed when the destination has taken the catalogue's outbox up to that number. */
  public CompletableFuture<Void> settled(PartitionId destination, long number) {
    return outboxes.reached(destination, number);
  }

  private void note(Change change) {
    switch (change) {
      case Change.QueueDefined defined -> define(defined.definition());
      case Change.QueueUndefined undefined -> undefine(undefined.name());
      case Change.ClusterInitialized initialized -> {
        cluster.initialized(initialized.dataPartitions());
        initialized(initialized.sealingKey());
      }
      case Change.KeyringReplaced replaced -> initialized(replaced.keyring());
      case Change.OutboxSettled done -> outboxes.settle(done.destination(), done.upTo());
      case TopicDefinitionChange topic -> note(topic);
      case MembershipChange membership -> cluster.changed(membership);
      case Change.LogicAdvanced advanced -> cluster.advanced(advanced.level());
      case Change.DeletionForgotten _, Change.NumbersSkipped _ -> {}
      case Change.ClockAdvanced clock -> {
        wallMillis = clock.time().wallMillis();
        if (stopped.clockAdvanced(clock.time())) {
          queueChanges.incrementAndGet();
        }
      }
      case Change.OutboxAppended _, Change.InboxAdvanced _ -> {}
      case Change.PartitionChange _ -> {}
    }
  }

  private void note(TopicDefinitionChange change) {
    switch (change) {
      case TopicDefinitionChange.TopicDefined c -> topics.define(c.definition());
      case TopicDefinitionChange.TopicUndefined c -> {
        topics.find(c.topic()).ifPresent(topic -> subscriptions.undefine(topic, wallMillis));
        topics.undefine(c.topic());
      }
      case TopicDefinitionChange.SubscriptionDefined c -> define(c.definition());
      case TopicDefinitionChange.SubscriptionUndefined c -> {
        subscriptions.undefine(c.subscription());
        topics.touched(c.topic(), c.subscription());
      }
      case TopicDefinitionChange.ResourceDefined c -> resources.define(c.definition());
      case TopicDefinitionChange.ResourceUndefined c -> resources.undefine(c.key());
      case TopicDefinitionChange.SigningKeyAdded c -> resources.add(c.key());
      case RecipientChange _ -> {}
    }
  }

  private void define(SubscriptionDefinition subscription) {
    topics.find(subscription.topic()).ifPresent(topic -> subscriptions.define(topic, subscription));
    topics.touched(subscription.topic(), subscription.subscription());
  }

  private void initialized(Bytes key) {
    storedKey = key;
    offerSealingKey();
  }

  private void offerSealingKey() {
    Bytes stored = storedKey;
    Bytes key = Secret.keyringIn(stored).size() > 0 ? keyring.sealingKey() : stored;
    if (key.size() > 0 && !sealingKey.isDone()) {
      subscriptions.identify(subscriptionIds.apply(key));
      sealingKey.complete(key);
    }
  }

  private void define(QueueDefinition definition) {
    stopped.define(definition);
    if (DeletedQueue.isDeleted(definition)) {
      return;
    }
    QueueDefinition before = byName.put(definition.name(), definition);
    deadLetterSources.replace(before, definition);
    spread.replace(before, definition);
    queueChanges.incrementAndGet();
    moved.replace(before, definition);
  }

  private void undefine(QueueName name) {
    stopped.undefine(name);
    QueueDefinition before = byName.remove(name);
    deadLetterSources.replace(before, null);
    spread.replace(before, null);
    queueChanges.incrementAndGet();
    moved.replace(before, null);
  }

  private void load(CatalogueImage image) {
    // First of all: who sees the cluster's key sees also who may do what.
    resources.load(image.resources(), image.signingKeys());
    Map<QueueName, QueueDefinition> known = new HashMap<>();
    for (QueueDefinition definition : image.queues()) {
      define(definition);
      known.put(definition.name(), definition);
    }
    for (QueueName name : byName.keySet()) {
      if (!known.containsKey(name)) {
        undefine(name);
      }
    }
    stopped.retainDeleted(known.keySet());
    cluster.load(image);
    if (image.sealingKey().size() > 0) {
      initialized(image.sealingKey());
    }
    loadTopics(image);
    for (CrossingImage.OutboxImage outbox : image.crossing().outboxes()) {
      long upTo =
          outbox.waiting().isEmpty()
              ? outbox.lastNumber()
              : outbox.waiting().getFirst().number() - 1;
      outboxes.settle(outbox.destination(), upTo);
    }
  }

  /** Topics come last: who sees a version of one sees no older subscriptions. */
  private void loadTopics(CatalogueImage image) {
    Map<TopicId, TopicDefinition> known = new HashMap<>();
    image.topics().forEach(topic -> known.put(topic.topic(), topic));
    Set<SubscriptionId> left = new HashSet<>();
    for (SubscriptionDefinition subscription : image.subscriptions()) {
      TopicDefinition topic = known.get(subscription.topic());
      if (topic != null) {
        left.add(subscription.subscription());
        subscriptions.define(topic, subscription);
      }
    }
    subscriptions.retain(left);
    topics.load(image.topics());
    topics.entryEnded();
  }
}
