package io.tern.node.catalogue;

import io.tern.disk.StoreClosed;
import io.tern.node.raft.RaftFailure;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicId;
import io.tern.state.catalogue.ListMember;
import io.tern.state.catalogue.RecipientRows;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.catalogue.SubscriberLists;
import io.tern.state.catalogue.SubscriptionDefinition;
import io.tern.state.index.IndexFailure;
import io.tern.state.index.MemoryRows;
import io.tern.state.limits.BroadcastLimits;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds subscriptions and platform endpoints in the mirror and on this node's disk. The finders
 * block, so run them through {@link #read}. They look in memory first: what moves to a row is
 * written there before it leaves the mirror.
 */
public final class StoredRecipients {
  private static final int THREADS = 2;

  private final SubscriptionMirror subscriptions;
  private final ResourceMirror resources;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(BroadcastLimits.WAITING_READS),
          Thread.ofPlatform().daemon().name("recipients-", 0).factory());
  private volatile RecipientRows rows = new RecipientRows(new MemoryRows());
  private volatile Consumer<Throwable> diskFailed = _ -> {};

  StoredRecipients(SubscriptionMirror subscriptions, ResourceMirror resources) {
    this.subscriptions = subscriptions;
    this.resources = resources;
    threads.allowCoreThreadTimeOut(true);
  }

  void opened(RecipientRows newRows) {
    rows = newRows;
  }

  /** The listener hears of a row that cannot be read. */
  public void onFailure(Consumer<Throwable> listener) {
    diskFailed = listener;
  }

  /** Runs work that reads the disk. If it cannot, the error is one that callers may retry. */
  public <T> CompletableFuture<T> read(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(() -> watched(work), threads);
    } catch (RejectedExecutionException full) {
      return CompletableFuture.failedFuture(
          RaftFailure.unavailable("Too many reads are waiting for the disk of this node"));
    }
  }

  /** Of every state. */
  public Optional<SubscriptionDefinition> withChosenId(TopicId topic, String id) {
    return subscriptions
        .withChosenId(topic, id)
        .or(() -> watched(() -> rows.memberWithChosenId(topic, id)).map(ListMember::definition));
  }

  /** Of every state. It does not block. */
  public CompletableFuture<Optional<SubscriptionDefinition>> find(SubscriptionId id) {
    return id.isListed()
        ? read(() -> subscription(id))
        : CompletableFuture.completedFuture(subscriptions.find(id));
  }

  public Optional<SubscriptionDefinition> subscription(SubscriptionId id) {
    return subscriptions
        .find(id)
        .or(() ->
            watched(() -> rows.member(id))
                .filter(member -> subscriptions.find(member.list()).isPresent())
                .map(ListMember::definition));
  }

  /** The member of one of the topic's lists that has this endpoint. */
  public Optional<SubscriptionDefinition> member(TopicId topic, String protocol, String endpoint) {
    return SubscriberLists.namesFor(protocol, endpoint).stream()
        .flatMap(name -> subscriptions.withEndpointLike(topic, name))
        .filter(list -> SubscriberLists.isBroadcasts(list) && list.protocol().equals(protocol))
        .flatMap(list -> rows.member(list.subscription(), endpoint).stream())
        .findFirst()
        .map(ListMember::definition);
  }

  /** See {@link RecipientRows#members}. */
  public List<ListMember> members(
      SubscriptionId list, long after, long upTo, int most, boolean isDescending) {
    return watched(() -> rows.members(list, after, upTo, most, isDescending));
  }

  /** The topic's confirmed and pending subscriptions by number, without stand-ins. */
  public List<SubscriptionDefinition> subscriptions(TopicId topic, long afterNumber, int most) {
    TreeMap<SubscriptionId, SubscriptionDefinition> found = new TreeMap<>();
    List<SubscriptionDefinition> inMemory = subscriptions.list(topic, 0, Integer.MAX_VALUE);
    inMemory.stream()
        .filter(each -> !SubscriberLists.isList(each) && each.subscription().number() > afterNumber)
        .limit(most)
        .forEach(each -> found.put(each.subscription(), each));
    inMemory.stream()
        .filter(SubscriberLists::isBroadcasts)
        .flatMap(list ->
            members(
                list.subscription(), afterNumber, Long.MAX_VALUE, most, /* isDescending= */ false)
                .stream())
        .forEach(member -> found.put(member.definition().subscription(), member.definition()));
    return found.values().stream().limit(most).toList();
  }

  /** An account's members of lists by number, including those of a topic that was just deleted. */
  public List<SubscriptionId> ownedBy(String region, String owner, long afterNumber, int most) {
    return rows.ownedBy(region, owner, afterNumber, most);
  }

  public Optional<ResourceDefinition> endpoint(ResourceKey key) {
    return resources.find(key).or(() -> watched(() -> rows.endpoint(key)));
  }

  /** The application's endpoints by name, after the one given. */
  public List<ResourceDefinition> endpoints(ResourceKey application, String after, int most) {
    TreeMap<ResourceKey, ResourceDefinition> found = new TreeMap<>();
    endpointsInMemory(application, after, most).forEach(each -> found.put(each.key(), each));
    rows.endpoints(application, after, most).forEach(each -> found.put(each.key(), each));
    return found.values().stream().limit(most).toList();
  }

  public Optional<ResourceDefinition> endpointWithToken(ResourceKey application, String token) {
    return endpointsInMemory(application, "", Integer.MAX_VALUE).stream()
        .filter(each -> token.equals(each.attributes().get("Token")))
        .findFirst()
        .or(() -> rows.endpointWithToken(application, token));
  }

  private List<ResourceDefinition> endpointsInMemory(
      ResourceKey application, String after, int most) {
    return resources.list(
        ResourceKind.PLATFORM_ENDPOINT,
        application.region(),
        application.account(),
        application.name() + "/",
        after,
        most);
  }

  private <T> T watched(Supplier<T> work) {
    try {
      return work.get();
    } catch (IndexFailure failure) {
      if (!(failure.getCause() instanceof StoreClosed)) {
        diskFailed.accept(failure);
      }
      throw RaftFailure.unavailable("This node cannot read its catalogue at the moment");
    }
  }
}
