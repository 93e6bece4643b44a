package io.tern.command.mapping;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.output.Table;
import io.tern.command.output.Value;
import io.tern.command.rpc.ClientOptions;
import io.tern.proto.console.ListMappingStatsRequest;
import io.tern.proto.console.MappingStats;
import io.tern.proto.lambda.EventSourceMappingConfiguration;
import io.tern.proto.lambda.Filter;
import io.tern.proto.lambda.GetEventSourceMappingRequest;
import io.tern.proto.lambda.ListTagsRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** {@code tern mapping describe}. */
@CommandLine.Command(
    name = "describe",
    description = {"Shows the settings of a mapping, how much waits for it, and its last error."},
    footer = {"  tern mapping describe UUID"})
public final class DescribeMapping implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(
      index = "0",
      paramLabel = "UUID",
      description = "The UUID of the mapping.")
  private String uuid = "";

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public DescribeMapping(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::describe);
  }

  private Answer describe(Session session) {
    EventSourceMappingConfiguration mapping =
        session
            .lambda()
            .getEventSourceMapping(GetEventSourceMappingRequest.newBuilder().setUuid(uuid).build());
    MappingStats stats =
        session
            .console()
            .listMappingStats(ListMappingStatsRequest.newBuilder().setUuid(uuid).build())
            .getMappingsList()
            .stream()
            .findFirst()
            .orElseThrow(() -> CommandFailure.refused("mapping " + uuid + " does not exist"));
    ListTagsRequest tags = ListTagsRequest.newBuilder().setResource(stats.getArn()).build();
    Value.Fields fields =
        withSettings(new ShownMapping(stats).value(), mapping)
            .with("tags", Value.sorted(session.lambda().listTags(tags).getTagsMap()));
    List<List<String>> pairs =
        fields.fields().stream()
            .map(field -> List.of(field.name(), text(field.value())))
            .filter(pair -> !pair.getLast().isEmpty())
            .toList();
    return new Answer(Table.pairs(pairs), fields);
  }

  /** Under the names that definitions files use. */
  private static Value.Fields withSettings(
      Value.Fields shown, EventSourceMappingConfiguration mapping) {
    List<String> filters =
        mapping.getFilterCriteria().getFiltersList().stream().map(Filter::getPattern).toList();
    Value.Fields fields =
        shown
            .with("batchSize", mapping.getBatchSize())
            .with("windowSeconds", mapping.getMaximumBatchingWindowInSeconds())
            .with("filters", Value.texts(filters))
            .with("reportFailures", mapping.getFunctionResponseTypes().getValuesCount() > 0);
    if (mapping.hasScalingConfig()) {
      return fields.with("concurrency", mapping.getScalingConfig().getMaximumConcurrency());
    }
    return mapping.hasStartingPosition()
        ? fields
            .with("parallelization", mapping.getParallelizationFactor())
            .with("retries", mapping.getMaximumRetryAttempts())
            .with("maxRecordAgeSeconds", mapping.getMaximumRecordAgeInSeconds())
            .with("bisect", mapping.getBisectBatchOnFunctionError())
        : fields;
  }

  private static String text(Value value) {
    return switch (value) {
      case Value.Text(String text) -> text;
      case Value.Whole(long number) -> Long.toString(number);
      case Value.Truth(boolean holds) -> Boolean.toString(holds);
      case Value.Sequence(List<Value> values) ->
          String.join(" or ", values.stream().map(DescribeMapping::text).toList());
      case Value.Fields(List<Value.Field> fields) ->
          String.join(
              ", ", fields.stream().map(each -> each.name() + "=" + text(each.value())).toList());
    };
  }
}
