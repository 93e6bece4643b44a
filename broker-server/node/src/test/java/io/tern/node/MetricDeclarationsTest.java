package io.tern.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.node.firehose.FirehoseMetrics;
import io.tern.node.mappings.Mapping;
import io.tern.node.metrics.AwsMetric;
import io.tern.node.metrics.FunctionMetrics;
import io.tern.node.metrics.SnsMetrics;
import io.tern.node.queues.SqsMetrics;
import io.tern.node.service.BackgroundWork;
import io.tern.node.service.MetricSet;
import io.tern.node.service.ResourceType;
import io.tern.node.streams.KinesisMetrics;
import io.tern.proto.console.ConnectorStatus;
import io.tern.proto.console.ResourceRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What services declare for CloudWatch. Every start of a node checks them for metrics of failure.
 */
class MetricDeclarationsTest {
  @Test
  void theStoredNumbersOfTheFirstVersionMeanTheSame() throws IOException {
    assertThat(
            Stream.of(SqsMetrics.ALL, SnsMetrics.ALL, KinesisMetrics.ALL, FirehoseMetrics.ALL)
                .flatMap(List::stream))
        .map(each -> each.kind().getNumber() + " " + each.number() + " " + each.text())
        .containsAll(
            Files.readAllLines(Path.of("../services/cloudwatch/src/test/golden/logic-25.txt"))
                .stream()
                .filter(line -> line.matches("[0-9] .*"))
                .toList());
  }

  @Test
  void aTypeThatSendsNeedsAMetricOfFailure() {
    List<ResourceType<?>> types =
        List.of(new ResourceType<Mapping>(Mapping.TYPE, _ -> List.of(), new Idle()));
    MetricSet.requireFailureMetrics(types, only(FunctionMetrics.ERRORS));
    assertThatThrownBy(
            () -> MetricSet.requireFailureMetrics(types, only(FunctionMetrics.INVOCATIONS)))
        .hasMessageContaining("no metric of failure");
  }

  private static List<MetricSet> only(AwsMetric metric) {
    return List.of(
        new MetricSet(
            "AWS/Lambda",
            List.of("Name"),
            Mapping.TYPE,
            List.of(metric),
            (_, _, _, _) -> List.of()));
  }

  private record Idle() implements BackgroundWork<Mapping> {
    @Override
    public List<Mapping> all() {
      return List.of();
    }

    @Override
    public List<ResourceRoute> routes(Mapping mapping) {
      return List.of();
    }

    @Override
    public CompletableFuture<Function<Mapping, ConnectorStatus>> status(List<Mapping> resources) {
      return new CompletableFuture<>();
    }
  }
}
