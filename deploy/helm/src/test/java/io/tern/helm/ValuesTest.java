package io.tern.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes in values are refused before anything reaches a cluster. */
class ValuesTest {
  /** Below these everything is the user's, or Kubernetes' own. */
  private static final Set<String> FREE =
      Set.of(
          "patches.",
          "declared.",
          "deliveryStreams",
          "mappings",
          "webhooks",
          "extraObjects",
          "annotations",
          "labels",
          "tags",
          "attributes",
          "matchLabels",
          "nodeSelector");

  @TempDir private Path scratch = Path.of("");

  static List<Path> refused() {
    return Chart.filesIn(Path.of("src", "test", "resources", "refused"));
  }

  static List<Path> accepted() {
    List<Path> accepted = new ArrayList<>(Chart.examples());
    accepted.add(Chart.FOLDER.resolve("values.yaml"));
    return accepted;
  }

  @ParameterizedTest
  @MethodSource("refused")
  void mistakesAreRefused(Path values) throws IOException {
    String reason = Files.readAllLines(values).getFirst().substring(2);
    Throwable refusal =
        assertThatThrownBy(() -> Chart.text(values, Chart.KUBERNETES))
            .hasMessageContaining(reason)
            .actual();
    // What templates refuse, Helm's lint only mentions.
    boolean bySchema = String.valueOf(refusal.getMessage()).contains("schema");
    assertThat(Chart.lint(Chart.read(values), scratch).isFailed()).isEqualTo(bySchema);
  }

  /** Each map of each values file gets a key that nobody knows, one after the other. */
  @ParameterizedTest
  @MethodSource("accepted")
  void anUnknownKeyIsRefusedAtAnyDepth(Path file) {
    Map<String, Object> values = Chart.read(file);
    List<String> places = new ArrayList<>();
    List<String> missed = new ArrayList<>();
    eachMap(
        "",
        values,
        (place, map) -> {
          places.add(place);
          map.put("unheard-of", Map.of("x", 1));
          try {
            Chart.text(Chart.write(values, scratch.resolve("values.yaml")), Chart.KUBERNETES);
            missed.add(place);
          } catch (IllegalStateException refused) {
            assertThat(refused).hasMessageContaining("unheard-of");
          }
          map.remove("unheard-of");
        });
    assertThat(missed).isEmpty();
    assertThat(places).hasSizeGreaterThan(2);
  }

  private static void eachMap(
      String place, Object value, BiConsumer<String, Map<String, Object>> seen) {
    if (FREE.stream().anyMatch(place::contains)) {
      return;
    }
    switch (value) {
      case Map<?, ?> map -> {
        seen.accept(place, Chart.map(map));
        List.copyOf(map.entrySet())
            .forEach(entry -> eachMap(place + "." + entry.getKey(), entry.getValue(), seen));
      }
      case List<?> list -> list.forEach(item -> eachMap(place + "[]", item, seen));
      default -> {}
    }
  }
}
