package io.tern.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tern.node.metrics.ResourceMeters.Reading;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Labels stay bounded, and nothing is lost from the sums. */
class ResourceMetersTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final ResourceMeters meters = new ResourceMeters(registry, List.of("account", "name"), 1);

  @Test
  void theHeaviestHasItsOwnSeriesAndTheOthersAreCombined() {
    List<Reading> readings = List.of(reading("a", 1), reading("b", 9), reading("c", 2));
    meters.show(readings);
    meters.show(readings);
    assertThat(values(MeterName.SENT)).isEqualTo(Map.of("b", 18.0, "(others)", 6.0));
    assertThat(values(MeterName.VISIBLE)).isEqualTo(Map.of("b", 9.0, "(others)", 3.0));
    assertThat(values(MeterName.OLDEST_AGE)).isEqualTo(Map.of("b", 9.0, "(others)", 2.0));
  }

  @Test
  void theSeriesOfADeletedResourceAreRemoved() {
    meters.show(List.of(reading("a", 1), reading("b", 9)));
    meters.show(List.of(reading("a", 1)));
    assertThat(values(MeterName.VISIBLE)).isEqualTo(Map.of("a", 1.0));
    meters.show(List.of());
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void aGaugeWithoutAValueIsRemoved() {
    meters.show(List.of(reading("a", 1)));
    meters.show(List.of(new Reading(List.of("0", "a"), 1, List.of(MeterName.VISIBLE.sum(2)))));

    assertThat(values(MeterName.VISIBLE)).isEqualTo(Map.of("a", 2.0));
    assertThat(values(MeterName.OLDEST_AGE)).isEmpty();
    assertThat(values(MeterName.SENT)).isEqualTo(Map.of("a", 1.0));
  }

  private static Reading reading(String name, int number) {
    return new Reading(
        List.of("0", name),
        number,
        List.of(
            new ResourceMeters.Value(MeterName.SENT, ResourceMeters.Kind.COUNT, number),
            new ResourceMeters.Value(MeterName.VISIBLE, ResourceMeters.Kind.SUM, number),
            new ResourceMeters.Value(MeterName.OLDEST_AGE, ResourceMeters.Kind.MAX, number)));
  }

  private Map<String, Double> values(MeterName name) {
    return registry.find(name.text()).meters().stream()
        .collect(
            Collectors.toMap(
                meter -> String.valueOf(meter.getId().getTag("name")),
                meter -> meter.measure().iterator().next().getValue()));
  }
}
