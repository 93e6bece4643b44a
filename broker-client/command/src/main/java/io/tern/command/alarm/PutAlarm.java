package io.tern.command.alarm;

import io.tern.command.output.Answer;
import io.tern.command.output.Console;
import io.tern.command.rpc.ClientOptions;
import io.tern.command.schedule.Replacement;
import io.tern.command.schedule.TargetCheck;
import io.tern.command.values.Seconds;
import io.tern.definitions.setup.AlarmSetup;
import io.tern.definitions.setup.Unlisted;
import io.tern.proto.cloudwatch.Dimension;
import io.tern.proto.cloudwatch.PutMetricAlarmRequest;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** {@code tern alarm put}. */
@CommandLine.Command(
    name = "put",
    description = "Creates or replaces an alarm on one metric.",
    footer = {
      "  tern alarm put dead-letters queue:failed --notify topic:alerts",
      "  tern alarm put backlog queue:jobs --above 1000 --periods 5"
    })
public final class PutAlarm implements Callable<Integer> {
  private final Console console;

  @CommandLine.Parameters(index = "0", paramLabel = "ALARM", description = "The name of the alarm.")
  private String name = "";

  @CommandLine.Parameters(
      index = "1",
      paramLabel = "SOURCE",
      description =
          "A name after queue:, topic:, stream: or firehose:, or the namespace of a custom metric.")
  private String source = "";

  @CommandLine.Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "METRIC",
      description =
          "Its name in CloudWatch. For a queue, the default is ApproximateNumberOfMessagesVisible.")
  private String metric = "";

  @CommandLine.Option(
      names = "--above",
      paramLabel = "NUMBER",
      description = "The alarm is raised above this value. Default: 0.")
  private @Nullable Double above;

  @CommandLine.Option(
      names = "--below",
      paramLabel = "NUMBER",
      description = "The alarm is raised below this value instead.")
  private @Nullable Double below;

  @CommandLine.Option(
      names = "--statistic",
      paramLabel = "NAME",
      description =
          "Sum, Average, Minimum, Maximum or SampleCount. Default: Maximum for ages and queue depths, otherwise Sum.")
  private String statistic = "";

  @CommandLine.Option(
      names = "--period",
      paramLabel = "DURATION",
      converter = Seconds.Converter.class,
      description = "The time that one value covers. Default: 1m.")
  private Seconds period = new Seconds(60);

  @CommandLine.Option(
      names = "--periods",
      paramLabel = "COUNT",
      description = "How many periods in a row must cross the threshold. Default: 1.")
  private int periods = 1;

  @CommandLine.Option(
      names = "--missing",
      paramLabel = "TREATMENT",
      description =
          "How missing data counts: missing (the default), ignore, breaching or notBreaching.")
  private String missing = "missing";

  @CommandLine.Option(
      names = "--dimension",
      paramLabel = "NAME=VALUE",
      description = "A dimension of a custom metric. Can be repeated.")
  private Map<String, String> dimensions = new LinkedHashMap<>();

  @CommandLine.Option(
      names = "--notify",
      paramLabel = "TARGET",
      description =
          "Who is told of ALARM and OK: an ARN, or a name after topic: or function:. Can be repeated.")
  private List<String> actions = new ArrayList<>();

  @CommandLine.Mixin private ClientOptions client = new ClientOptions();

  public PutAlarm(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    return client.ask(console, this::run);
  }

  private Answer run(Session session) {
    if (above != null && below != null) {
      throw CommandFailure.refused("give either --above or --below");
    }
    if (!source.matches(".*[:/].*")
        && dimensions.isEmpty()
        && metric.matches("|Approximate(NumberOfMessages|AgeOfOldestMessage).*")) {
      throw CommandFailure.refused(
          "write queue:"
              + source
              + " for a queue, or name a custom metric of the namespace "
              + source);
    }
    for (String action : actions) {
      if (!action.matches("(arn|topic|function):.*")) {
        throw CommandFailure.refused(
            "--notify takes topic:NAME, function:NAME or an ARN, not \"" + action + "\"");
      }
    }
    if (metric.isEmpty() && !source.startsWith("queue:")) {
      throw CommandFailure.refused("name the metric of " + source);
    }
    String metricName = metric.isEmpty() ? "ApproximateNumberOfMessagesVisible" : metric;
    String usual =
        metricName.matches("Approximate.*|.*(IteratorAge|Freshness).*") ? "Maximum" : "Sum";
    PutMetricAlarmRequest.Builder alarm =
        withSource()
            .setAlarmName(name)
            .setMetricName(metricName)
            .setStatistic(statistic.isEmpty() ? usual : statistic)
            .setPeriod(period.count())
            .setEvaluationPeriods(periods)
            .setComparisonOperator(below == null ? "GreaterThanThreshold" : "LessThanThreshold")
            .setThreshold(below == null ? Objects.requireNonNullElse(above, 0.0) : below)
            .setTreatMissingData(missing)
            .addAllAlarmActions(actions)
            .addAllOkActions(actions);
    dimensions.forEach((key, value) -> alarm.addDimensionsBuilder().setName(key).setValue(value));
    return Replacement.apply(
            session,
            new AlarmSetup(alarm.build(), Unlisted.RESET),
            () ->
                AlarmSetup.find(session, name)
                    .map(found -> AlarmSetup.settings(found, arn -> arn).build()))
        .addTo(Answer.stored("alarm", name, problem(session)));
  }

  /** The node reports only its first problem, so the command looks for all mistyped names. */
  private String problem(Session session) {
    String missing =
        TargetCheck.missing(session, Stream.concat(Stream.of(source), actions.stream()).toList());
    return (missing + " " + DescribeAlarm.problem(session, AlarmSetup.require(session, name)))
        .strip();
  }

  private PutMetricAlarmRequest.Builder withSource() {
    return switch (source.substring(0, source.indexOf(':') + 1)) {
      case "queue:" -> ofResource("AWS/SQS", "QueueName");
      case "topic:" -> ofResource("AWS/SNS", "TopicName");
      case "stream:" -> ofResource("AWS/Kinesis", "StreamName");
      case "firehose:" -> ofResource("AWS/Firehose", "DeliveryStreamName");
      default -> PutMetricAlarmRequest.newBuilder().setNamespace(source);
    };
  }

  private PutMetricAlarmRequest.Builder ofResource(String namespace, String dimension) {
    return PutMetricAlarmRequest.newBuilder()
        .setNamespace(namespace)
        .addDimensions(
            Dimension.newBuilder()
                .setName(dimension)
                .setValue(source.substring(source.indexOf(':') + 1)));
  }
}
