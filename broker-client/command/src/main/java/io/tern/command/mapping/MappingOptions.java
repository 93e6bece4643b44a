package io.tern.command.mapping;

import static io.tern.definitions.setup.MappingSettings.ifGiven;

import io.tern.command.values.Seconds;
import io.tern.definitions.setup.MappingSettings;
import io.tern.definitions.setup.Named;
import io.tern.proto.lambda.UpdateEventSourceMappingRequest;
import io.tern.support.CommandFailure;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options that {@code tern mapping create} and {@code update} share. */
final class MappingOptions {
  @CommandLine.Option(
      names = "--enabled",
      arity = "1",
      paramLabel = "BOOLEAN",
      description = "Whether the mapping calls its function. A new one does.")
  private @Nullable Boolean enabled;

  @CommandLine.Option(
      names = "--batch-size",
      paramLabel = "N",
      description =
          "The most messages or records in one call. A new mapping has 10 for a queue and 100 for a stream.")
  private @Nullable Integer batchSize;

  @CommandLine.Option(
      names = "--window",
      paramLabel = "DURATION",
      converter = Seconds.Converter.class,
      description = "How long a batch waits to become full, up to 5m.")
  private @Nullable Seconds window;

  @CommandLine.Option(
      names = "--filter",
      paramLabel = "PATTERN",
      description =
          "An EventBridge pattern; up to five. What matches none is discarded. An empty one removes all filters.")
  private @Nullable List<String> filters;

  @CommandLine.Option(
      names = "--report-failures",
      arity = "1",
      paramLabel = "BOOLEAN",
      description =
          "Whether the function's response lists the items that failed, as batchItemFailures.")
  private @Nullable Boolean reportFailures;

  @CommandLine.Option(
      names = "--call-timeout",
      paramLabel = "DURATION",
      converter = Seconds.Converter.class,
      description =
          "How long a call may take, up to 15m. Without it, the queue's visibility timeout, or 15m for a stream.")
  private @Nullable Seconds timeout;

  @CommandLine.Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "For a queue: the most calls at once.")
  private @Nullable Integer concurrency;

  @CommandLine.Option(
      names = "--parallelization",
      paramLabel = "N",
      description = "For a stream: the calls at once for each shard, from 1 to 10.")
  private @Nullable Integer parallelization;

  @CommandLine.Option(
      names = "--retries",
      paramLabel = "N",
      description =
          "For a stream: how often a failed batch is retried before it is given up; -1 for no limit.")
  private @Nullable Integer retries;

  @CommandLine.Option(
      names = "--max-record-age",
      paramLabel = "DURATION",
      converter = Seconds.Converter.class,
      description =
          "For a stream: the age at which a record is given up, from 1m to 7d; 0 for no limit.")
  private @Nullable Seconds maxRecordAge;

  @CommandLine.Option(
      names = "--bisect",
      arity = "1",
      paramLabel = "BOOLEAN",
      description = "For a stream: whether a failed batch is split in halves.")
  private @Nullable Boolean bisect;

  @CommandLine.Option(
      names = "--on-failure-queue",
      paramLabel = "NAME",
      description = "For a stream: the queue that is told about records that are given up.")
  private String failureQueue = "";

  @CommandLine.Option(
      names = "--on-failure-topic",
      paramLabel = "NAME",
      description = "For a stream: the topic that is told instead.")
  private String failureTopic = "";

  @CommandLine.Option(
      names = "--on-failure-bucket",
      paramLabel = "NAME",
      description = "For a stream: the bucket that gets those records instead.")
  private String failureBucket = "";

  MappingSettings settings() {
    MappingSettings settings = new MappingSettings();
    UpdateEventSourceMappingRequest.Builder values = settings.values();
    ifGiven(enabled, values::setEnabled);
    ifGiven(batchSize, values::setBatchSize);
    ifGiven(window, given -> values.setMaximumBatchingWindowInSeconds(given.count()));
    ifGiven(
        filters,
        given -> settings.filters(given.stream().filter(each -> !each.isEmpty()).toList()));
    ifGiven(reportFailures, settings::reportFailures);
    ifGiven(timeout, given -> settings.timeoutSeconds(given.count()));
    ifGiven(concurrency, settings::concurrency);
    ifGiven(parallelization, values::setParallelizationFactor);
    ifGiven(retries, values::setMaximumRetryAttempts);
    ifGiven(
        maxRecordAge,
        given -> values.setMaximumRecordAgeInSeconds(given.count() == 0 ? -1 : given.count()));
    ifGiven(bisect, values::setBisectBatchOnFunctionError);
    List<Named> destinations =
        Stream.of(
                new Named(Named.Kind.QUEUE, failureQueue),
                new Named(Named.Kind.TOPIC, failureTopic),
                new Named(Named.Kind.BUCKET, failureBucket))
            .filter(each -> !each.name().isEmpty())
            .toList();
    if (destinations.size() > 1) {
      throw CommandFailure.usage("a mapping has only one failure destination");
    }
    destinations.forEach(settings::onFailure);
    return settings;
  }
}
