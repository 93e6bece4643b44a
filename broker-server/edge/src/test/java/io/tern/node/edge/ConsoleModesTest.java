package io.tern.node.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.tern.node.config.ConsoleMode;
import io.tern.proto.console.DeliveryStreamStats;
import io.tern.proto.console.GetOverviewResult;
import io.tern.proto.console.ListDeliveryStreamStatsResult;
import io.tern.proto.console.ListMappingStatsResult;
import io.tern.proto.console.ListResourcesResult;
import io.tern.proto.console.ListSubscriptionFiguresResult;
import io.tern.proto.console.MappingStats;
import io.tern.proto.console.Place;
import io.tern.proto.console.ReaderStats;
import io.tern.proto.console.SubscriptionFigures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the lesser modes of the console keep back. */
class ConsoleModesTest {
  @Test
  void figuresOnlyReadsAndLookAddsMessages() {
    String reads = "\\w+:(Get|List|Describe)\\w+";
    assertThat(ConsoleOperations.actions(ConsoleMode.METRICS))
        .isNotEmpty()
        .allMatch(action -> action.matches(reads));
    assertThat(ConsoleOperations.actions(ConsoleMode.READ_ONLY))
        .filteredOn(action -> !action.matches(reads))
        .containsExactlyInAnyOrder("sqs:ReceiveMessage", "sns:ReadArchive");
    assertThat(ConsoleOperations.named("ReceiveMessage")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "https://ann:se@same@shop.example:8443/hook, https://shop.example:8443/(hidden)",
    "http://shop.example?token=sesame, http://shop.example/(hidden)",
    "ann@shop.example, (hidden)",
    "+15550100, (hidden)",
    "arn:aws:sqs:us-east-1:000000000000:orders, arn:aws:sqs:us-east-1:000000000000:orders"
  })
  void figuresHasNoSecretOfAnEndpoint(String endpoint, String shown) {
    ListSubscriptionFiguresResult.Builder whole = listOf(endpoint).toBuilder();
    whole.getSubscriptionsBuilder(0).setLastFailureDetail("cannot read: one tea, please");
    assertThat(MetricsModeFilter.of(whole.build())).isEqualTo(listOf(shown));
  }

  @ParameterizedTest
  @CsvSource({
    "http://shop.example/sesame, http://shop.example/(hidden), It answered 500: tea, It answered 500: (hidden)",
    "https://a?sesame, https://a/(hidden), Lost https://a/sesame: tea, Lost https://a/(hidden)",
    "arn:aws:s3:::archive, arn:aws:s3:::archive, The store is down., The store is down."
  })
  void figuresHasNoSecretOfAConnector(
      String address, String shownAddress, String error, String shownError) {
    assertThat(MetricsModeFilter.of(deliveryStream(address, error)))
        .isEqualTo(deliveryStream(shownAddress, shownError));
    assertThat(MetricsModeFilter.of(mapping(address, error)))
        .isEqualTo(mapping(shownAddress, shownError));
    assertThat(MetricsModeFilter.of(resource(address, error)))
        .isEqualTo(resource(shownAddress, shownError));
    assertThat(MetricsModeFilter.of(problem(address, error)))
        .isEqualTo(problem(shownAddress, shownError));
  }

  private static ListResourcesResult resource(String address, String error) {
    ListResourcesResult.Builder list = ListResourcesResult.newBuilder();
    list.addResourcesBuilder()
        .setName(address)
        .addTargets(address)
        .putDetails("Function", address)
        .getStatusBuilder()
        .setLastError(error);
    return list.build();
  }

  private static GetOverviewResult problem(String address, String error) {
    return GetOverviewResult.newBuilder()
        .addProblems(
            Place.newBuilder().setKind(Place.Kind.CONNECTOR).setName(address).setNote(error))
        .build();
  }

  private static ListDeliveryStreamStatsResult deliveryStream(String address, String error) {
    return ListDeliveryStreamStatsResult.newBuilder()
        .addDeliveryStreams(
            DeliveryStreamStats.newBuilder()
                .setDestination(address)
                .setFunctionArn(address)
                .setReader(ReaderStats.newBuilder().setLastError(error)))
        .build();
  }

  private static ListMappingStatsResult mapping(String function, String error) {
    return ListMappingStatsResult.newBuilder()
        .addMappings(
            MappingStats.newBuilder()
                .setFunction(function)
                .setReader(ReaderStats.newBuilder().setLastError(error)))
        .build();
  }

  private static ListSubscriptionFiguresResult listOf(String endpoint) {
    return ListSubscriptionFiguresResult.newBuilder()
        .addSubscriptions(SubscriptionFigures.newBuilder().setEndpoint(endpoint))
        .build();
  }
}
