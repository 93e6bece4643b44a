package io.tern.node.cluster;

import io.tern.node.metrics.MeterName;
import io.tern.node.metrics.NodeMetrics;
import io.tern.node.partition.CommandSender;
import io.tern.proto.cluster.LogReader;
import io.tern.proto.cluster.RecordLogReaderRequest;
import io.tern.proto.cluster.RecordLogReaderResult;
import io.tern.proto.cluster.RemoveLogReaderRequest;
import io.tern.proto.cluster.RemoveLogReaderResult;
import io.tern.protocols.TernException;
import io.tern.state.Command;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand.PutResource;
import io.tern.state.TopicDefinitionCommand.RemoveResource;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ResourceKind;
import io.tern.state.limits.ClusterLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.LogFeedLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Those who follow the logs from outside, such as a log archive, and how far each has come. The
 * catalogue keeps them, so that every replica retains the same entries for them, and every node
 * reports one that has stopped.
 */
public final class LogReaders {
  private static final String CURSOR = "cursor";
  private static final String NEXT = "nextIndexes";
  private static final String MARK = "markMillis";
  private static final String ADDED = "addedMillis";
  private static final String GAP = "gapMillis";

  private final CommandSender sender;
  private final Supplier<Stream<ResourceDefinition>> stored;
  private final Supplier<CompletableFuture<Void>> caughtUp;
  private final LongSupplier wallMillis;

  /**
   * @param stored the resources of the kind {@link ResourceKind#LOG_READER}
   * @param caughtUp ends when this node knows all that the catalogue took before the call
   */
  public LogReaders(
      CommandSender sender,
      Supplier<Stream<ResourceDefinition>> stored,
      Supplier<CompletableFuture<Void>> caughtUp,
      LongSupplier wallMillis) {
    this.sender = sender;
    this.stored = stored;
    this.caughtUp = caughtUp;
    this.wallMillis = wallMillis;
  }

  /** By name. */
  public List<LogReader> all() {
    return stored.get().map(this::reader).toList();
  }

  /** The next index that each reader needs. It needs all of a partition that is new to it. */
  public List<Long> needs(PartitionId partition) {
    int number = partition.number();
    return all().stream()
        .map(reader -> number < reader.getNextIndexesCount() ? reader.getNextIndexes(number) : 0)
        .toList();
  }

  /** Fails unless the cluster has that reader. A restored cluster has none. */
  public CompletableFuture<Void> require(String name) {
    return caughtUp.get().thenRun(() -> requireKnown(name));
  }

  /** Adds a reader, or replaces its position. */
  public CompletableFuture<RecordLogReaderResult> record(RecordLogReaderRequest request) {
    requireText("name", request.getName());
    if (!request.getCursor().isEmpty()) {
      requireText("cursor", request.getCursor());
    }
    if (request.getNextIndexesCount() > ClusterLimits.PARTITIONS + 1
        || request.getNextIndexesList().stream().anyMatch(index -> index < 0)
        || request.getMarkMillis() < 0) {
      throw invalid("A log reader has at most one index for each partition, each below 2^63.");
    }
    return send(() -> put(request)).thenApply(_ -> RecordLogReaderResult.getDefaultInstance());
  }

  public CompletableFuture<RemoveLogReaderResult> remove(RemoveLogReaderRequest request) {
    return send(
            () -> {
              requireKnown(request.getName());
              return new RemoveResource(key(request.getName()));
            })
        .thenApply(_ -> RemoveLogReaderResult.getDefaultInstance());
  }

  private PutResource put(RecordLogReaderRequest request) {
    if (!request.getBegins()) {
      requireKnown(request.getName());
    }
    Optional<ResourceDefinition> known = find(request.getName());
    if (known.isEmpty() && stored.get().count() >= LogFeedLimits.READERS) {
      throw new TernException(
          ErrorCode.OVER_LIMIT,
          "A cluster has at most %d log readers. Remove one with \"tern cluster log-readers --remove\"."
              .formatted(LogFeedLimits.READERS));
    }
    long now = wallMillis.getAsLong();
    TreeMap<String, String> next = new TreeMap<>();
    known.ifPresent(resource -> next.putAll(resource.attributes()));
    next.putIfAbsent(ADDED, Long.toString(now));
    if (request.getBegins() && next.containsKey(MARK)) {
      next.put(GAP, Long.toString(now));
    }
    if (request.getMarkMillis() > 0) {
      // A mark in the future would keep the alert silent.
      next.put(MARK, Long.toString(Math.min(request.getMarkMillis(), now)));
    }
    next.put(CURSOR, request.getCursor());
    next.put(
        NEXT,
        request.getNextIndexesList().stream()
            .map(String::valueOf)
            .collect(Collectors.joining(",")));
    long revision = known.map(ResourceDefinition::revision).orElse(0L);
    return new PutResource(key(request.getName()), revision, next);
  }

  private CompletableFuture<Void> send(Supplier<Command> command) {
    return caughtUp
        .get()
        .thenCompose(_ -> sender.send(PartitionId.CATALOGUE, command.get()))
        .thenAccept(reply -> {
          if (reply instanceof Reply.Rejected rejected) {
            throw new TernException(rejected.code(), rejected.detail());
          }
          if (reply instanceof Reply.Outdated) {
            throw new TernException(
                ErrorCode.SERVICE_UNAVAILABLE,
                "Another process has changed this log reader at the same time. Please try again.");
          }
        });
  }

  private LogReader reader(ResourceDefinition resource) {
    Map<String, String> attributes = resource.attributes();
    long mark = Long.parseLong(attributes.getOrDefault(MARK, "0"));
    long since = mark > 0 ? mark : Long.parseLong(attributes.getOrDefault(ADDED, "0"));
    return LogReader.newBuilder()
        .setName(resource.key().name())
        .setCursor(attributes.getOrDefault(CURSOR, ""))
        .addAllNextIndexes(
            Stream.of(attributes.getOrDefault(NEXT, "").split(",", -1))
                .filter(index -> !index.isEmpty())
                .map(Long::valueOf)
                .toList())
        .setMarkMillis(mark)
        .setBehindMillis(Math.max(0, wallMillis.getAsLong() - since))
        .setGapMillis(Long.parseLong(attributes.getOrDefault(GAP, "0")))
        .build();
  }

  public void show(NodeMetrics metrics) {
    metrics.gauge(MeterName.LOG_READERS, () -> stored.get().count());
    metrics.gauge(MeterName.LOG_READER_BEHIND, this::behindSeconds);
    metrics.gauge(MeterName.LOG_READER_GAPS, this::recentGaps);
  }

  double behindSeconds() {
    return all().stream().mapToLong(LogReader::getBehindMillis).max().orElse(0) / 1_000.0;
  }

  long recentGaps() {
    long since = wallMillis.getAsLong() - LogFeedLimits.GAP_REPORT_MILLIS;
    return all().stream().filter(reader -> reader.getGapMillis() > Math.max(0, since)).count();
  }

  private Optional<ResourceDefinition> find(String name) {
    return stored.get().filter(resource -> resource.key().name().equals(name)).findFirst();
  }

  private void requireKnown(String name) {
    if (find(name).isEmpty()) {
      throw new TernException(
          ErrorCode.RESOURCE_NOT_FOUND, "The cluster has no log reader \"" + name + "\".");
    }
  }

  private static ResourceKey key(String name) {
    return new ResourceKey(ResourceKind.LOG_READER, "", "", name);
  }

  private static void requireText(String what, String text) {
    if (text.isEmpty()
        || text.length() > LogFeedLimits.READER_TEXT_CHARACTERS
        || text.chars().anyMatch(Character::isISOControl)) {
      throw invalid(
          "The %s of a log reader must have 1 to %d characters, and no control characters."
              .formatted(what, LogFeedLimits.READER_TEXT_CHARACTERS));
    }
  }

  private static TernException invalid(String why) {
    return new TernException(ErrorCode.INVALID_PARAMETER_VALUE, why);
  }
}
