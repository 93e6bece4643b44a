package io.tern.node.sns;

import com.google.protobuf.Message;
import io.tern.node.access.QueuePermissions;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.config.Member;
import io.tern.node.config.TernConfig;
import io.tern.node.delivery.ApplicationEvents;
import io.tern.node.delivery.CapturedMessages;
import io.tern.node.delivery.Deliveries;
import io.tern.node.delivery.DeliveryStreamWriter;
import io.tern.node.delivery.PushChecks;
import io.tern.node.metrics.SnsMetrics;
import io.tern.node.metrics.TopicMetrics;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.Recorder;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.node.topics.Notifications;
import io.tern.node.topics.TopicComponent;
import io.tern.node.topics.TopicMatcher;
import io.tern.protocols.ServiceWire;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.catalogue.SigningKey;
import io.tern.state.catalogue.TopicDefinition;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.TopologyLimits;
import io.tern.topics.envelope.Confirmation;
import io.tern.topics.envelope.SubscriptionArns;
import io.tern.topics.policy.Protocol;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * SNS: matching, rendering and delivering what is published. Its state shares a machine with that
 * of SQS. {@link SnsApi} lists the classes that handle its operations.
 */
public final class SnsService implements Service {
  private static final int MATCHERS = 2;
  private static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::SNS::Topic", "topic", "sns", "", "sns:ListTopics", "sns:GetTopicAttributes");

  private final ServiceWire wire = ServiceWire.sns();
  private final NodeContext node;
  private final CatalogueMirror mirror;
  private final ExecutorService matching =
      Executors.newFixedThreadPool(
          MATCHERS, Thread.ofPlatform().daemon().name("matching-", 0).factory());
  private final ExecutorService looking =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(TopologyLimits.WAITING_STEPS),
          Thread.ofPlatform().daemon().name("topic-looks").factory(),
          (_, _) -> {
            throw new TernException(ErrorCode.THROTTLING);
          });
  private final Notifications notifications;
  private final TopicMetrics metrics;
  private final TopicMatcher matcher;
  private final Deliveries deliveries;
  private final SigningKeys signingKeys;
  private final RemoteQueues remoteQueues;

  /**
   * @param permissions says which queues a topic may deliver to
   * @param signingKey what notifications are signed with; null for one that the cluster generates
   * @param slowWork where that key is generated
   * @throws IOException if a file that the delivery options name cannot be used
   */
  public SnsService(
      NodeContext node,
      QueueRoutes routes,
      QueuePermissions permissions,
      DeliveryStreamWriter deliveryStreams,
      RemoteQueues remoteQueues,
      Recorder recorder,
      @Nullable SigningKey signingKey,
      Executor slowWork)
      throws IOException {
    this.node = node;
    this.remoteQueues = remoteQueues;
    this.mirror = node.mirror();
    this.notifications =
        new Notifications(mirror, baseUrl(node.config()), lacksName(node.config()));
    this.metrics = node.metrics().topics();
    this.matcher =
        new TopicMatcher(
            mirror,
            node.barrier(),
            notifications,
            permissions,
            metrics,
            node.metrics().tracing(),
            recorder,
            node.clock());
    boolean isTest = node.config().testMode();
    this.deliveries =
        new Deliveries(
            node.config().delivery(),
            deliveryStreams,
            isTest,
            node.vertx(),
            node.clock(),
            node.timer(),
            mirror,
            routes,
            notifications,
            matcher,
            recorder,
            node.metrics(),
            command -> node.router().send(PartitionId.CATALOGUE, command),
            this::publishEvent);
    this.signingKeys = new SigningKeys(signingKey, mirror, slowWork, node.clock().real());
  }

  private CompletableFuture<Reply> publishEvent(TopicDefinition topic, String message) {
    Caller sns =
        Caller.ofService(ApplicationEvents.SENDER, topic.name().account(), topic.name().region());
    OutgoingPublish.Parts parts =
        new OutgoingPublish.Parts(message, "", false, List.of(), "", null);
    return node.router()
        .send(
            topic.partition(),
            new OutgoingPublish(node.clock(), mirror.keyring()).toTopic(sns, topic, parts));
  }

  /** Makes ids of subscriptions for a mirror. */
  public static LongFunction<UUID> subscriptionIds(Bytes sealingKey) {
    SubscriptionArns arns = new SubscriptionArns(sealingKey);
    return number -> arns.id(new SubscriptionId(number));
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(
        new ResourceType<>(TYPE, this::list, new SubscriptionRoutes(mirror, new StoredFilters())));
  }

  private List<Resource.WithTraffic> list(Caller caller) {
    return mirror.topics().list(caller.region(), caller.account(), "", Integer.MAX_VALUE).stream()
        .map(SubscriptionRoutes::resource)
        .toList();
  }

  @Override
  public ResourceResolver resolver() {
    return new TopicResolver(node.directory());
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(
        signingKeys,
        new TopicComponent(matcher, matching, matcher, metrics::dropped, mirror.keyring()),
        deliveries,
        new ArchiveSearch(node));
  }

  @Override
  public Map<String, String> auditFields(Message request) {
    return TopicControlApi.auditFields(request);
  }

  @Override
  public List<MetricSet> metricSets() {
    return List.of(
        MetricSet.exclusive(
            "AWS/SNS",
            "TopicName",
            TYPE,
            SnsMetrics.ALL,
            (region, account, after, most) ->
                mirror.topics().list(region, account, after, most).stream()
                    .map(each -> new MetricSet.Entry(each.name().name(), each.topic().number()))
                    .toList()));
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    return SnsApi.table(
            new SnsApi.Ports(
                node.router(),
                mirror,
                node.barrier(),
                this::confirm,
                remoteQueues,
                new PushChecks(node.config().delivery().providers()),
                lacksName(node.config()),
                matching,
                node.clock()),
            authorizer.policyChecks(),
            node.directory().protections(),
            clusterKey)
        .checked(_ -> signingKeys.needed());
  }

  @Override
  public void started() {
    signingKeys.serving();
  }

  @Override
  public void clockAdvanced() {
    deliveries.confirmations().clockAdvanced();
  }

  @Override
  public long dueInMillis() {
    return deliveries.confirmations().dueInMillis();
  }

  @Override
  public void reset() {
    mirror.subscriptions().orphans().clear();
    deliveries.reset();
  }

  /** The SMS and emails that a node in test mode has not sent. */
  public CapturedMessages captured() {
    return deliveries.captured();
  }

  /** Renders notifications for the queues that receive them. */
  public Notifications notifications() {
    return notifications;
  }

  /** The console's operations on topics; asked for once the cluster exists. */
  public OperationHandlers consoleOperations(
      RequestAuthorizer authorizer, TopicConsoleApi.QueueCounting queues) {
    return TopicConsoleApi.table(
        new TopicConsoleApi.Ports(
            node.router(),
            mirror,
            node.barrier(),
            authorizer,
            matcher,
            deliveries,
            queues,
            looking,
            node.clock()),
        mirror.sealingKey().resultNow());
  }

  private void confirm(Protocol protocol, String endpoint, Confirmation request) {
    // The outcome is logged; the subscription stays pending either way.
    var _ = deliveries.confirmations().send(protocol, endpoint, request);
  }

  /** The certificate of that id, of any key that was ever used. */
  public Optional<String> certificate(String id) {
    return mirror.resources().signingKey(id).map(SigningKey::certificate);
  }

  /**
   * Where subscribers reach the cluster, as documents and mails tell them. A node that listens on
   * every interface and knows no name of its own is reached from its machine for certain.
   */
  private static String baseUrl(TernConfig config) {
    String chosen = config.identity().baseUrl();
    if (!chosen.isEmpty()) {
      return chosen;
    }
    String host = config.self().host();
    return config.security().tls().scheme()
        + (Member.isWildcard(host) ? "localhost" : host)
        + ":"
        + config.listen().port();
  }

  private static boolean lacksName(TernConfig config) {
    return config.identity().baseUrl().isEmpty()
        && (Member.isWildcard(config.self().host()) || config.identity().behindProxy());
  }

  @Override
  public void close() {
    deliveries.close();
    matching.shutdownNow();
    looking.shutdownNow();
  }
}
