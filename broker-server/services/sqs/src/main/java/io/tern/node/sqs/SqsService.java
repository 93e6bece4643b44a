package io.tern.node.sqs;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.CatalogueEdits;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.queues.BacklogMonitor;
import io.tern.node.queues.NotificationRendering;
import io.tern.node.queues.OldestMessages;
import io.tern.node.queues.PartUpkeep;
import io.tern.node.queues.QueueComponent;
import io.tern.node.queues.QueueObserver;
import io.tern.node.queues.QueueRouter;
import io.tern.node.queues.QueueRoutes;
import io.tern.node.queues.Recorder;
import io.tern.node.queues.SqsMetrics;
import io.tern.node.service.MetricSet;
import io.tern.node.service.NodeContext;
import io.tern.node.service.Resource;
import io.tern.node.service.ResourceType;
import io.tern.node.service.Service;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * SQS. Its state is in {@code PartitionMachine} itself, which it shares with SNS so that a publish
 * fills queues in the same log entry. {@link SqsApi} lists the classes that handle its operations.
 */
public final class SqsService implements Service {
  private static final ResourceType.Names TYPE =
      new ResourceType.Names(
          "AWS::SQS::Queue", "queue", "sqs", "", "sqs:ListQueues", "sqs:GetQueueAttributes");

  private final ServiceWire wire = ServiceWire.sqs();
  private final NodeContext node;
  private final QueueRouter queues;
  private final QueueComponent component;
  private final BacklogMonitor backlogs;
  private volatile @Nullable SqsApi api;

  /**
   * @param notifications renders what topics have delivered to a queue
   * @param observer is given the statistics of the queues that this node leads
   */
  public SqsService(
      NodeContext node,
      QueueRoutes routes,
      OldestMessages oldest,
      NotificationRendering notifications,
      QueueObserver observer,
      Recorder recorder) {
    this.node = node;
    this.queues =
        new QueueRouter(node.router(), node.mirror(), node::upToDate, node.timer(), recorder);
    this.backlogs = new BacklogMonitor(node);
    this.component =
        new QueueComponent(
            queues, node.mirror(), routes, notifications, oldest, observer, node.metrics());
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(new ResourceType<>(TYPE, this::list, new RedriveRoutes(node.mirror())));
  }

  private List<Resource.WithTraffic> list(Caller caller) {
    return node.mirror().ofAccount(caller.account()).values().stream()
        .map(queue -> RedriveRoutes.resource(caller.region(), queue))
        .toList();
  }

  @Override
  public ResourceResolver resolver() {
    return new QueueResolver(node.directory());
  }

  @Override
  public Map<String, String> auditFields(Message request) {
    return ControlApi.auditFields(request);
  }

  public BacklogMonitor backlogs() {
    return backlogs;
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(component, backlogs);
  }

  @Override
  public List<MetricSet> metricSets() {
    return List.of(SqsMetrics.declare(TYPE, node.mirror()));
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    SqsApi made =
        SqsApi.of(
            node.router(),
            queues,
            node.directory(),
            authorizer,
            node.metrics().resourceSamples(),
            node.memory().connectors(),
            clusterKey,
            node.config().relaxed(),
            node.config().testMode());
    api = made;
    return made.table();
  }

  @Override
  public void started() {
    backlogs.start();
    new PartUpkeep(node).start();
  }

  @Override
  public void endWaits() {
    queues.answerPolls();
  }

  @Override
  public void stopping() {
    queues.answerPolls();
  }

  /** Adds the console's operations on whole queues to its table. */
  public void addControlsTo(OperationHandlers console, RequestAuthorizer authorizer) {
    CatalogueEdits catalogue =
        new CatalogueEdits(node.router(), node.mirror(), _ -> {}, "the queue");
    new ControlApi(node.directory(), catalogue, authorizer).addTo(console);
    new PlacementApi(node.router(), queues, node.directory()).addTo(console);
  }

  public QueueRouter queues() {
    return queues;
  }

  /** What gRPC streams and the console use; there once {@link #operations} was called. */
  public SqsApi api() {
    return Objects.requireNonNull(api);
  }
}
