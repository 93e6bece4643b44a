package io.tern.node.mappings;

import com.google.protobuf.Empty;
import io.tern.node.kinesis.ConsumerName;
import io.tern.node.metrics.Connector;
import io.tern.node.metrics.ConnectorMeters;
import io.tern.node.metrics.ConnectorMeters.State;
import io.tern.node.metrics.FunctionMetrics;
import io.tern.node.metrics.Metric;
import io.tern.node.metrics.ResourceMeters;
import io.tern.node.metrics.ResourceMeters.Reading;
import io.tern.node.metrics.ResourceMeters.Value;
import io.tern.node.outbound.FunctionClient;
import io.tern.node.partition.Codec;
import io.tern.node.partition.LeaderCall;
import io.tern.node.partition.LeaderComponent;
import io.tern.node.partition.LeaderTerm;
import io.tern.node.queues.QueueRouter;
import io.tern.node.readers.StreamReaders;
import io.tern.node.service.NodeContext;
import io.tern.node.sqs.Consuming;
import io.tern.node.streams.Streams;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.streams.ShardDefinition;
import io.tern.state.PartitionId;
import io.tern.state.QueueName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** The parts of a node that run event source mappings, wired together. */
public final class Mappings implements LeaderComponent, AutoCloseable {
  private final NodeContext node;
  private final Streams streams;
  private final MappingDirectory directory;
  private final FunctionClient client;
  private final FunctionCalls functions;
  private final FailureDestinations destinations;
  private final QueueMappings ofQueues;
  private final StreamMappings ofStreams;
  private final ResourceMeters meters;
  private final LeaderCall<Empty, Empty> followCall;

  public Mappings(NodeContext node, QueueRouter queues, Streams streams) throws IOException {
    this.node = node;
    this.streams = streams;
    this.directory = new MappingDirectory(node);
    this.client =
        new FunctionClient(
            node.vertx(),
            node.config().delivery(),
            node.clock().real(),
            new FunctionMetrics(node.metrics().resourceSamples()));
    this.functions =
        new FunctionCalls(client::invoke, new MappingCounts(node.metrics().resourceSamples()));
    this.destinations = new FailureDestinations(node);
    this.ofQueues = new QueueMappings(node, queues, directory);
    this.ofStreams =
        new StreamMappings(
            streams,
            directory,
            new StreamMapping.Ports(
                functions,
                functions.counts().cloudWatch().counting(destinations),
                this::refusal,
                node.clock()));
    this.meters =
        node.metrics()
            .resources(List.of("region", "account", "mapping"), MappingLimits.METERED_MAPPINGS);
    node.metrics().connectors().addQueueSources(this::queueSources);
    this.followCall =
        LeaderCall.of(
            "lambda.follow",
            Codec.of(Empty.parser()),
            Codec.of(Empty.parser()),
            (_, nothing, _) ->
                node.barrier()
                    .get()
                    .thenRunAsync(this::follow, node.timer())
                    .thenApply(_ -> nothing));
  }

  /** A consumer's policy is deleted with it, which must not end a Deny. */
  private Optional<String> refusal(Mapping mapping) {
    boolean isDeregistered =
        node.connectors().isEnforced()
            && ConsumerName.parse(mapping.sourceArn())
                .filter(
                    name -> streams.directory().known(name.stream()).flatMap(name::find).isEmpty())
                .isPresent();
    return isDeregistered
        ? Optional.of("The consumer " + mapping.sourceArn() + " has been deregistered.")
        : node.connectors().refusal(mapping::needs);
  }

  public MappingDirectory directory() {
    return directory;
  }

  public FunctionClient client() {
    return client;
  }

  public FailureDestinations destinations() {
    return destinations;
  }

  public Streams streams() {
    return streams;
  }

  public StreamReaders readers() {
    return ofStreams.readers();
  }

  public List<LeaderComponent> components() {
    return List.of(ofQueues, readers(), this);
  }

  /** Queues can be read from now on. */
  public void start(Consuming consuming) {
    ofQueues.start(consuming, client, functions);
  }

  /** Has everything that runs on this node follow the mirror now. */
  public void follow() {
    ofQueues.follow();
    readers().follow();
  }

  /**
   * Waits until the leaders that run the mapping have followed its last change. It never fails,
   * because a leader that does not answer follows by itself.
   */
  public CompletableFuture<?> awaitLeaders(Mapping mapping) {
    Stream<PartitionId> ofQueue =
        mapping
            .queue()
            .flatMap(node.mirror()::find)
            .map(node.mirror().cluster()::runnerOf)
            .stream();
    Stream<PartitionId> ofStream =
        mapping.stream().flatMap(streams.directory()::known).stream()
            .flatMap(stream -> stream.definition().getShardsList().stream())
            .map(ShardDefinition::getPartition)
            .map(PartitionId::new);
    return node.askLeaders(
        Stream.concat(ofQueue, ofStream),
        followCall,
        Empty.getDefaultInstance(),
        MappingLimits.ASK_MILLIS);
  }

  /** Lag and last error by the mapping's id, from the leaders that answer in time. */
  public CompletableFuture<Map<Long, ReaderStats>> stats(List<Mapping> mappings, Executor home) {
    Map<Long, ReaderStats> stats = new ConcurrentHashMap<>();
    List<StreamMapping> readers = new ArrayList<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (Mapping mapping : mappings) {
      if (mapping.queue().isPresent()) {
        answers.add(ofQueues.stats(mapping).thenAccept(each -> stats.put(mapping.id(), each)));
      } else {
        readers.add(ofStreams.reader(mapping));
      }
    }
    answers.add(readers().stats(readers, home).thenAccept(stats::putAll));
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApplyAsync(_ -> stats, home);
  }

  @Override
  public void join(LeaderTerm term) {}

  @Override
  public List<LeaderCall<?, ?>> calls() {
    return List.of(followCall);
  }

  @Override
  public void read() {
    Map<Long, ReaderStats> running = new HashMap<>(ofQueues.localStats());
    running.putAll(readers().localStats());
    Map<Long, Map<Metric, Long>> counts = functions.counts().take();
    ConnectorMeters connectors = node.metrics().connectors();
    for (Mapping mapping : directory.all()) {
      Map<Metric, Long> own = counts.get(mapping.id());
      if (own != null && mapping.queue().isPresent()) {
        connectors.add(
            mapping.connector(), State.DELIVERED, own.getOrDefault(MappingMetric.PROCESSED, 0L));
        connectors.add(
            mapping.connector(), State.FILTERED, own.getOrDefault(MappingMetric.FILTERED, 0L));
      }
    }
    meters.show(
        directory.all().stream()
            .filter(
                mapping -> running.containsKey(mapping.id()) || counts.containsKey(mapping.id()))
            .map(mapping ->
                reading(
                    mapping,
                    running.getOrDefault(mapping.id(), ReaderStats.getDefaultInstance()),
                    counts.getOrDefault(mapping.id(), Map.of())))
            .toList());
  }

  private Map<Connector, QueueName> queueSources() {
    Map<Connector, QueueName> sources = new HashMap<>();
    directory
        .all()
        .forEach(each -> each.queue().ifPresent(queue -> sources.put(each.connector(), queue)));
    return sources;
  }

  private static Reading reading(Mapping mapping, ReaderStats stats, Map<Metric, Long> counts) {
    boolean isFailing = stats.getFailing() && mapping.isEnabled();
    List<Value> values = new ArrayList<>();
    values.add(MappingMetric.FAILING.max(isFailing ? 1 : 0));
    for (Metric metric : MappingMetric.COUNTERS) {
      values.add(metric.count(counts.getOrDefault(metric, 0L)));
    }
    if (mapping.stream().isPresent()) {
      values.add(MappingMetric.DROPPED.count(stats.getExpiredRecords()));
      values.add(MappingMetric.RECORDS_BEHIND.sum(stats.getRecordsBehind()));
      values.add(MappingMetric.ITERATOR_AGE.max(stats.getMillisBehind() / 1_000.0));
    }
    return new Reading(
        List.of(mapping.region(), mapping.account(), mapping.uuid()),
        isFailing ? Integer.MAX_VALUE : counts.getOrDefault(MappingMetric.CALLS, 0L),
        values);
  }

  @Override
  public void close() {
    client.close();
  }
}
