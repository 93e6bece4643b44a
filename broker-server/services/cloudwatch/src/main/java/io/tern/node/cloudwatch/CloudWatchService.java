package io.tern.node.cloudwatch;

import com.google.protobuf.Message;
import io.tern.disk.ServiceStorage;
import io.tern.node.alarms.Alarm;
import io.tern.node.alarms.AlarmName;
import io.tern.node.alarms.AlarmStore;
import io.tern.node.alarms.AlarmWork;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.api.ResourceResolver;
import io.tern.node.metricstore.MetricMachine;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.queues.QueueSampler;
import io.tern.node.series.CollectionSwitch;
import io.tern.node.series.Collector;
import io.tern.node.series.MetricReader;
import io.tern.node.series.MetricWriter;
import io.tern.node.series.OwnSeries;
import io.tern.node.series.WatchedSeries;
import io.tern.node.service.AlertRule;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.node.service.ResourceType;
import io.tern.node.service.ScanPool;
import io.tern.node.service.Service;
import io.tern.node.timers.Timers;
import io.tern.proto.cloudwatch.DeleteAlarmsRequest;
import io.tern.proto.cloudwatch.DisableAlarmActionsRequest;
import io.tern.proto.cloudwatch.EnableAlarmActionsRequest;
import io.tern.proto.cloudwatch.SetAlarmStateRequest;
import io.tern.protocols.RequestConstraints;
import io.tern.protocols.ServiceWire;
import io.tern.state.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/** CloudWatch: Tern's own metrics, custom metrics, and alarms on both. */
public final class CloudWatchService implements Service {
  private final ServiceWire wire = CloudWatchProtocol.wire();

  /** A slow read of metrics delays neither streams nor the operations on alarms. */
  private final ScanPool metricThreads = new ScanPool();

  private final ScanPool alarmThreads = new ScanPool();
  private final NodeContext node;
  private final Timers timers;
  private final Definitions<Alarm> alarms;
  private final CollectionSwitch collection;
  private final Collector collector;
  private final MetricApi metrics;
  private final AlarmStore store;

  /**
   * @param isMatched whether a rule of a bus wants an event
   */
  public CloudWatchService(
      NodeContext node,
      Timers timers,
      OwnSeries own,
      QueueSampler queues,
      BiPredicate<String, String> isMatched) {
    this.node = node;
    this.timers = timers;
    alarms = Alarm.definitions(node);
    collection = new CollectionSwitch(node);
    MetricWriter writer =
        new MetricWriter(
            node,
            new WatchedSeries(
                () -> alarms.all().stream().flatMap(Alarm::watches), timers::changes, own));
    collector = new Collector(node, timers, collection, writer, queues);
    MetricReader.Factory readers = new MetricReader.Factory(node, timers, collector, own);
    metrics = new MetricApi(readers, collection, writer, metricThreads);
    store = new AlarmStore(alarms, readers, alarmThreads, isMatched);
    timers.addOwners(alarms);
  }

  @Override
  public ServiceWire wire() {
    return wire;
  }

  @Override
  public List<ResourceType<?>> resourceTypes() {
    return List.of(new ResourceType<>(AlarmName.TYPE, alarms::list, new AlarmWork(store)));
  }

  @Override
  public Optional<ServiceStorage<?, ?, ?, ?>> storage() {
    return Optional.of(MetricMachine.STORAGE);
  }

  @Override
  public ResourceResolver resolver() {
    return new AlarmResolver(alarms);
  }

  @Override
  public Map<String, String> auditFields(Message request) {
    return switch (request) {
      case DeleteAlarmsRequest delete ->
          Map.of("alarmNames", String.join(", ", delete.getAlarmNamesList()));
      case DisableAlarmActionsRequest disable ->
          Map.of("alarmNames", String.join(", ", disable.getAlarmNamesList()));
      case EnableAlarmActionsRequest enable ->
          Map.of("alarmNames", String.join(", ", enable.getAlarmNamesList()));
      case SetAlarmStateRequest set -> Map.of("stateValue", set.getStateValue());
      default -> Map.of();
    };
  }

  @Override
  public List<LeaderComponent> components() {
    return List.of(metrics, store);
  }

  @Override
  public OperationHandlers operations(RequestAuthorizer authorizer, Bytes clusterKey) {
    OperationHandlers handlers = new OperationHandlers(wire.table().service());
    metrics.addTo(handlers);
    new AlarmApi(node, timers, alarms, store, collection, authorizer).addTo(handlers);
    return handlers
        .validated(MetricData::checkNamespace)
        .validated(NextTokens::check)
        .validated(new RequestConstraints(wire.table()));
  }

  @Override
  public List<AlertRule> alerts() {
    return MetricWriter.ALERTS;
  }

  @Override
  public void started() {
    collector.start();
  }

  @Override
  public void clockAdvanced() {
    collector.clockAdvanced();
  }

  @Override
  public long dueInMillis() {
    return collector.dueInMillis();
  }

  @Override
  public void reset() {
    collector.reset();
  }

  @Override
  public void stopping() {
    collector.flush();
  }

  @Override
  public void close() {
    collector.close();
    metricThreads.close();
    alarmThreads.close();
  }
}
