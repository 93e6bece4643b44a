package io.tern.node.lambda;

import static io.tern.node.mappings.LambdaError.require;

import com.google.protobuf.Message;
import io.tern.node.api.Caller;
import io.tern.node.api.ConnectorNeeds;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.QueueDirectory;
import io.tern.node.config.RandomIds;
import io.tern.node.kinesis.ConsumerName;
import io.tern.node.mappings.EventFilter;
import io.tern.node.mappings.LambdaError;
import io.tern.node.mappings.Mapping;
import io.tern.node.mappings.MappingDirectory;
import io.tern.node.mappings.MappingLimits;
import io.tern.node.mappings.Mappings;
import io.tern.node.service.NodeContext;
import io.tern.node.streams.KinesisStream;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.lambda.CreateEventSourceMappingRequest;
import io.tern.proto.lambda.DeleteEventSourceMappingRequest;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.lambda.GetEventSourceMappingRequest;
import io.tern.proto.lambda.ListEventSourceMappingsRequest;
import io.tern.proto.lambda.ListEventSourceMappingsResult;
import io.tern.proto.lambda.UpdateEventSourceMappingRequest;
import io.tern.proto.mappings.MappingDefinition;
import io.tern.proto.readers.ReaderStart;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The five operations on mappings. A change is in force when it is answered. The answer names AWS's
 * state of transition all the same, and every later read has the final one.
 */
final class MappingApi {
  private static final String NO_RECORDS = "No records processed";

  private final NodeContext node;
  private final Mappings mappings;
  private final MappingDirectory directory;

  MappingApi(NodeContext node, Mappings mappings) {
    this.node = node;
    this.mappings = mappings;
    this.directory = mappings.directory();
  }

  void addTo(OperationHandlers handlers) {
    handlers.add("CreateEventSourceMapping", CreateEventSourceMappingRequest.class, this::create);
    handlers.add("GetEventSourceMapping", GetEventSourceMappingRequest.class, this::get);
    handlers.add("UpdateEventSourceMapping", UpdateEventSourceMappingRequest.class, this::update);
    handlers.add("DeleteEventSourceMapping", DeleteEventSourceMappingRequest.class, this::delete);
    handlers.add("ListEventSourceMappings", ListEventSourceMappingsRequest.class, this::list);
  }

  private CompletableFuture<EventSourceMappingConfiguration> create(
      Caller caller, CreateEventSourceMappingRequest request) {
    String source = request.getEventSourceArn();
    checkSourceArn(caller, source);
    UUID uuid = RandomIds.next();
    EventSourceMappingConfiguration.Builder settings =
        MappingSettings.defaults(Arn.queue(source).isPresent())
            .setUuid(uuid.toString())
            .setEventSourceMappingArn(MappingDirectory.arn(caller, uuid.toString()))
            .setState(state(!request.hasEnabled() || request.getEnabled()))
            .setLastModified(node.clock().wallMillis());
    MappingSettings.apply(request, settings);
    checkFilters(settings);
    Map<String, String> tags = MappingSettings.tags(Map.of(), request);
    settings.setFunctionArn(function(caller, request.getFunctionName()));
    MappingDefinition.Builder definition =
        MappingDefinition.newBuilder()
            .setId(uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits())
            .setConfiguration(settings)
            .putAllTags(tags)
            .setCreatedMillis(settings.getLastModified());
    Mapping draft = new Mapping(definition.build());
    return directory
        .upToDate(caller.home())
        .thenRun(() -> authorize(caller, request, definition))
        .thenRun(() -> mappings.destinations().check(draft))
        .thenCompose(_ -> start(caller, draft))
        .thenCompose(
            start -> directory.create(caller, new Mapping(definition.setStart(start).build())))
        .thenCompose(
            made -> answer(caller, made, made.isEnabled() ? "Creating" : Mapping.DISABLED));
  }

  private void authorize(Caller caller, Message request, MappingDefinition.Builder definition) {
    Mapping mapping = new Mapping(definition.build());
    QueueDirectory.requireRegionOfArn(
        node.mirror(),
        caller,
        mapping.failureDestination(),
        why -> new TernException(LambdaError.INVALID_PARAMETER, why));
    ConnectorNeeds connector = mapping.needs();
    definition.setGrant(
        node.connectors().grant(caller, request, connector, LambdaError.INVALID_PARAMETER));
  }

  private static boolean onlyDisables(UpdateEventSourceMappingRequest request) {
    return request.equals(
        UpdateEventSourceMappingRequest.newBuilder()
            .setUuid(request.getUuid())
            .setEnabled(false)
            .build());
  }

  private static void checkSourceArn(Caller caller, String source) {
    require(!source.isEmpty(), "Unrecognized event source.");
    require(
        Arn.queue(source).isPresent() || Mapping.streamOf(source).isPresent(),
        "Unrecognized event source, must be an SQS queue or a Kinesis stream. Unsupported source arn : "
            + source);
    Arn arn = Arn.split(source).orElseThrow();
    require(
        arn.region().equals(caller.region()),
        "Event source region must match Lambda region " + caller.region());
    require(
        arn.account().equals(caller.account()),
        "Tern does not support an event source in another account.");
  }

  /** Compiling the patterns throws if one is not valid. */
  private static void checkFilters(EventSourceMappingConfiguration.Builder settings) {
    var _ = new EventFilter(settings.getFilterCriteria());
  }

  /** Whether an ARN can be called depends on the options of the node that runs the mapping. */
  private String function(Caller caller, String name) {
    String function = MappingSettings.function(caller, name);
    Optional<String> problem =
        Arn.begins(function) ? Optional.empty() : mappings.client().problem(function);
    require(problem.isEmpty(), "The function cannot be called: " + problem.orElse("") + ".");
    return function;
  }

  /** Checks that the source exists, and finds where in a stream the mapping begins. */
  private CompletableFuture<ReaderStart> start(Caller caller, Mapping mapping) {
    if (mapping.queue().isPresent()) {
      require(
          mapping
              .queue()
              .flatMap(node.mirror()::find)
              .filter(queue -> QueueDirectory.isInRegion(caller, queue))
              .isPresent(),
          "Error occurred while ReceiveMessage. SQS Error Code:"
              + " AWS.SimpleQueueService.NonExistentQueue. SQS Error Message: The specified queue"
              + " does not exist.");
      return CompletableFuture.completedFuture(ReaderStart.getDefaultInstance());
    }
    String source = mapping.sourceArn();
    KinesisStream stream =
        mapping.stream()
            .flatMap(mappings.streams().directory()::known)
            .filter(found ->
                source.equals(found.name().arn())
                    || ConsumerName.parse(source).flatMap(name -> name.find(found)).isPresent())
            .orElseThrow(() -> LambdaError.INVALID_PARAMETER.with("Stream not found: " + source));
    EventSourceMappingConfiguration settings = mapping.configuration();
    return settings.getStartingPosition().equals("LATEST")
        ? caller.bringHome(mappings.readers().latest(stream, caller.home()))
        : CompletableFuture.completedFuture(
            ReaderStart.newBuilder()
                .setFromMillis(settings.getStartingPositionTimestamp())
                .build());
  }

  private CompletableFuture<EventSourceMappingConfiguration> get(
      Caller caller, GetEventSourceMappingRequest request) {
    return directory
        .fresh(caller, MappingDirectory.arn(caller, request.getUuid()))
        .thenCompose(mapping -> described(caller, List.of(mapping)))
        .thenApply(List::getFirst);
  }

  private CompletableFuture<EventSourceMappingConfiguration> update(
      Caller caller, UpdateEventSourceMappingRequest request) {
    AtomicBoolean wasEnabled = new AtomicBoolean();
    return directory
        .edit(
            caller,
            MappingDirectory.arn(caller, request.getUuid()),
            definition -> {
              EventSourceMappingConfiguration.Builder settings =
                  definition.getConfigurationBuilder();
              wasEnabled.set(settings.getState().equals(Mapping.ENABLED));
              MappingSettings.apply(request, settings);
              checkFilters(settings);
              if (request.hasFunctionName()) {
                settings.setFunctionArn(function(caller, request.getFunctionName()));
              }
              if (request.hasEnabled()) {
                settings.setState(state(request.getEnabled()));
              }
              settings.setLastModified(node.clock().wallMillis());
              if (!onlyDisables(request)) {
                authorize(caller, request, definition);
              }
              if (request.hasDestinationConfig()) {
                mappings.destinations().check(new Mapping(definition.build()));
              }
            })
        .thenCompose(mapping -> {
          String switching = mapping.isEnabled() ? "Enabling" : "Disabling";
          return answer(
              caller, mapping, wasEnabled.get() == mapping.isEnabled() ? "Updating" : switching);
        });
  }

  private CompletableFuture<EventSourceMappingConfiguration> delete(
      Caller caller, DeleteEventSourceMappingRequest request) {
    return directory
        .delete(caller, MappingDirectory.arn(caller, request.getUuid()))
        .thenCompose(mapping -> answer(caller, mapping, "Deleting"));
  }

  private CompletableFuture<ListEventSourceMappingsResult> list(
      Caller caller, ListEventSourceMappingsRequest request) {
    String source = request.getEventSourceArn();
    String name = request.getFunctionName();
    String function = name.isEmpty() ? "" : MappingSettings.function(caller, name);
    int size =
        Math.min(
            MappingLimits.PAGE_MAPPINGS,
            request.hasMaxItems() ? request.getMaxItems() : Integer.MAX_VALUE);
    return directory
        .upToDate(caller.home())
        .thenCompose(_ -> {
          List<Mapping> found =
              directory.list(caller).stream()
                  .filter(each -> each.uuid().compareTo(request.getMarker()) > 0)
                  .filter(each -> source.isEmpty() || each.sourceArn().equals(source))
                  .filter(each -> function.isEmpty() || each.function().equals(function))
                  .toList();
          return described(caller, found.subList(0, Math.min(size, found.size())))
              .thenApply(page ->
                  ListEventSourceMappingsResult.newBuilder()
                      .addAllEventSourceMappings(page)
                      .setNextMarker(found.size() > size ? page.getLast().getUuid() : "")
                      .build());
        });
  }

  /** The answer to a change. */
  private CompletableFuture<EventSourceMappingConfiguration> answer(
      Caller caller, Mapping mapping, String state) {
    return caller
        .bringHome(mappings.awaitLeaders(mapping))
        .thenCompose(_ -> described(caller, List.of(mapping)))
        .thenApply(described -> {
          EventSourceMappingConfiguration.Builder answer = described.getFirst().toBuilder();
          if (state.equals("Creating") && mapping.stream().isPresent()) {
            answer.setLastProcessingResult(NO_RECORDS);
          }
          return answer.setState(state).build();
        });
  }

  /** As on AWS, only the mapping of a stream has a LastProcessingResult. */
  private CompletableFuture<List<EventSourceMappingConfiguration>> described(
      Caller caller, List<Mapping> all) {
    return mappings
        .stats(all.stream().filter(each -> each.stream().isPresent()).toList(), caller.home())
        .thenApply(stats ->
            all.stream()
                .map(each -> {
                  ReaderStats found = stats.get(each.id());
                  return each.configuration().toBuilder()
                      .setLastProcessingResult(found == null ? "" : result(each, found))
                      .build();
                })
                .toList());
  }

  private String result(Mapping mapping, ReaderStats stats) {
    Optional<String> refusal = node.connectors().refusal(mapping::needs);
    if (refusal.isPresent()) {
      return "PROBLEM: " + refusal.get();
    }
    if (stats.getFailing()) {
      return "PROBLEM: Function call failed";
    }
    return stats.getLastDeliveryMillis() == 0 ? NO_RECORDS : "OK";
  }

  private static String state(boolean isEnabled) {
    return isEnabled ? Mapping.ENABLED : Mapping.DISABLED;
  }
}
